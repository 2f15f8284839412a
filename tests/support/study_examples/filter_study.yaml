filter_study:
  background_size: 20
  pool_size: 10
  seeds: [1]
  corpora: 2
  campaign: crossed
