firm_study:
  sizes: [20, 40]
  ratios: [0.5]
  steps_of: 40
  seeds: [1]
  second_model: {sizes: []}
