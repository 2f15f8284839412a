# The side studies on a small corpus, as published in docs/studies.md:
# quorum run rounds --configfile config/studies.yaml

seeds: [1, 2, 3]

uptakes: [fine_tune]

world:
  background_size: 300
  ungrouped: 30

collective:
  agents: 36
  sizes: [0, 180]
  styles: [varied]
  known: 60

defense:
  names: [none, composite]
  at_size: 180 # 174 sentences balance the corpus
  grid_sizes: [180]
  reference_size: 300

fine_tune:
  batch_size: 8

audit:
  max_tokens: 10

utility:
  passages: 10
  passage_tokens: 64
  questions: 10

depth_study:
  layers: [2, 4, 8]
  matrices: [all]
  learning_rates: [2.0e-3]
  size: 180

learning_curve:
  epochs: [0.5, 1, 2]

overlap_study:
  overlaps: [0.0, 0.25]
  sizes: [30, 180]

rounds:
  voices: [0, 60, 60, 0, 0]

rivals:
  sizes: [0, 180]
  noise: [0.25]

federated:
  hospitals: 5
  joined: [1, 3]
  voices: 180
  epochs: 2
  epsilons: [1000]
