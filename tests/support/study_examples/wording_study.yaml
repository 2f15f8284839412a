wording_study:
  background_size: 20
  size: 8
  seeds: [1]
  tuned_sizes: [8]
  tuned_seeds: [2]
