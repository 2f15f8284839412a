rounds:
  voices: [0, 10, 10, 0]
  seeds: [1]
