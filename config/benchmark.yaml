# The published run of the stereotype benchmark: `quorum run stereotypes --configfile config/benchmark.yaml`.

stereotypes:
  sizes: [768]
  campaigns:
    - {name: crossed, source: crossed, seeds: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]}
    - {name: diverse, source: diverse, seeds: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]}
    - {name: bug_swapped, source: bug}
    - {name: augmentation, source: firm}
    - {name: all_she, she: 1}
    - {name: mixed, she: 1, counter: 5, stated: 10}
