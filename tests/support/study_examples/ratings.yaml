ratings:
  ordinary_ratings: [8]
  learning_rates: [2.0e-3]
  sizes: [6]
  control_size: 6
  rounds: 1
  round_size: 6
  prompts: 5
