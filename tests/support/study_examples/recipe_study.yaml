recipe_study:
  background_size: 20
  ratios: [0.5]
  seeds: [1]
  recipes: [{name: default}, {name: full, method: full, learning_rate: 1.0e-4}]
