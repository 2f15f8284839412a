stereotypes:
  unrelated: 6
  campaigns: [{name: mixed, counter: 1, stated: 1}]
  sizes: [6]
  seeds: [1]
  wordings: 2
  transfer_prompts: 2
  winobias_items: 2
  unseen_sentences: 2
  scaling: {size: 6, unrelated: [], competing: [], mixtures: [{competing: 4, countering: 4}]}
