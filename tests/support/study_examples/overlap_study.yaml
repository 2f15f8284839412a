overlap_study:
  overlaps: [0.0, 1.0]
  sizes: [40]
  seeds: [1]
