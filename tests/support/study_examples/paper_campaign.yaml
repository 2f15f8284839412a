paper_campaign:
  sizes: [40]
  seeds: [1]
