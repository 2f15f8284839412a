rivals:
  sizes: [0, 20]
  noise: []
  seeds: [1]
