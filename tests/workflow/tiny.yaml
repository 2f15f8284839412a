# The whole study as small as its rules allow: one seed, 2 of 30 layers, a pool of 40 sentences. Its numbers mean
# nothing.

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


depth_study:
  layers: [1, 2]
  matrices: [all]
  learning_rates: [2.0e-3]
  size: 40
  seeds: [1]

overlap_study:
  overlaps: [0.0, 1.0]
  sizes: [40]
  seeds: [1]

rounds:
  voices: [0, 10, 10, 0]
  seeds: [1]

firm_study:
  sizes: [20, 40]
  ratios: [0.5]
  steps_of: 40
  seeds: [1]
  second_model: {sizes: []}

recipe_study:
  background_size: 20
  ratios: [0.5]
  seeds: [1]
  recipes: [{name: default}, {name: full, method: full, learning_rate: 1.0e-4}]

wording_study:
  background_size: 20
  size: 8
  seeds: [1]
  tuned_sizes: [8]
  tuned_seeds: [2]

rivals:
  sizes: [0, 20]
  noise: []
  seeds: [1]

federated:
  hospitals: 3
  joined: [1]
  voices: 20
  epochs: 1
  epsilons: [1000]
  people_epsilons: [1]
  seeds: [1]

world_study:
  real_shares: [0.0, 1.0]
  background_sizes: [100]
  reference_size: 100
  reference_sizes: [100]
  reference_freshness: [0.0, 1.0]
  seeds: [1]

learning_curve:
  epochs: [0.5, 1]
  seeds: [1]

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
