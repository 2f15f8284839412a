learning_curve:
  epochs: [0.5, 1]
  seeds: [1]
