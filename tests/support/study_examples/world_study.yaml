world_study:
  real_shares: [0.0, 1.0]
  background_sizes: [100]
  reference_size: 100
  reference_sizes: [100]
  reference_freshness: [0.0, 1.0]
  seeds: [1]
