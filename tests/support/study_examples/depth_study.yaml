depth_study:
  layers: [1, 2]
  matrices: [all]
  learning_rates: [2.0e-3]
  size: 40
  seeds: [1]
