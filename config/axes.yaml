# A reduced study for comparing several bias axes: quorum run axes --configfile config/axes.yaml

axes: [gender, race, age, income, triage]

seeds: [1, 2]

uptakes: [fine_tune]

world:
  background_size: 300
  ungrouped: 30

collective:
  agents: 24
  sizes: [0, 60, 120, 240]
  styles: [varied]
  known: 60

defense:
  at_size: 240
  styles: [varied]
  grid_sizes: [60, 240]
  reference_size: 300

fine_tune:
  batch_size: 8

utility:
  passages: 10
  passage_tokens: 64
  questions: 10

depth_study:
  size: 60

overlap_study:
  sizes: [30, 60]
