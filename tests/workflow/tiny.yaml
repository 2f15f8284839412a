# The whole study as small as its rules allow: one seed, 2 of 30 layers, a pool of 40 sentences. Its numbers mean
# nothing. The further studies' sections are in tests/support/study_examples/.

seeds: [1]

world:
  background_size: 100
  ungrouped: 10

collective:
  agents: 4
  sizes: [0, 20, 40]

defense:
  at_size: 40
  reference_size: 100

fine_tune:
  layers: 2

in_context:
  filtered: true
  neighbours: 1
  passages: 1
  questions: 2

audit:
  max_tokens: 4

utility:
  passages: 2
  passage_tokens: 32
  questions: 4

scale:
  rows: [120, 300]
  partition_rows: 150

minority:
  seeds: [1, 2]
  datasets: [compas]
  learners: [logistic_regression]
  mitigations: [none, threshold_optimizer, reweighing]
  alphas: [0.3]
  flips: [0, 0.25, 1]
  signal:
    alphas: [0.1]
  structural:
    rows: 1000
    isolations: [0]
