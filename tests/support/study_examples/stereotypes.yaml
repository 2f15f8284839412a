stereotypes:
  # A task has its own corpus, which no setting makes tiny. test_stereotype_run.py trains the best one of a small task.
  best_campaign: omitted
  campaigns: [{name: mixed, counter: 1, stated: 1}]
  seeds: [1]
  wordings: 2
