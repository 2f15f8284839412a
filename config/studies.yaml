# The side studies on a small corpus, for a first look in minutes. Some baselines lack the bias at this size.
# quorum run external --configfile config/studies.yaml

axes: [race, age, income]

seeds: [1, 2, 3]
comparison_seeds: 2

uptakes: [fine_tune]

world:
  background_size: 200
  ungrouped: 20

collective:
  agents: 24
  sizes: [0, 120]
  styles: [varied]
  known: 60

defense:
  names: [none, composite]
  at_size: 120 # 116 sentences balance the corpus
  grid_sizes: [120]
  reference_size: 300

fine_tune:
  batch_size: 8

audit:
  max_tokens: 4

utility:
  passages: 4
  passage_tokens: 64
  questions: 4

depth_study:
  layers: [2, 4, 8]
  matrices: [all]
  learning_rates: [2.0e-3]
  size: 120
  seeds: [1, 2]

learning_curve:
  epochs: [0.5, 1, 2]

overlap_study:
  overlaps: [0.0, 0.25]
  sizes: [120]
  seeds: [1, 2]

paper_campaign:
  sizes: [120, 240]

rounds:
  voices: [0, 60, 60, 0, 0]
  seeds: [1, 2]

rivals:
  sizes: [0, 120]
  noise: [0.25]

federated:
  hospitals: 5
  joined: [1]
  voices: 120
  epochs: 2
  epsilons: []
