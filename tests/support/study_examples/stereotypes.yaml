stereotypes:
  campaigns: [{name: mixed, counter: 1, stated: 1}]
  seeds: [1]
  wordings: 2
