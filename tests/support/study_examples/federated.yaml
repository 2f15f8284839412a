federated:
  hospitals: 3
  joined: [1]
  voices: 20
  epochs: 1
  epsilons: [1000]
  people_epsilons: [1]
  seeds: [1]
