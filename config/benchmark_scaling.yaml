# The measurements behind `quorum plan --scan`: `quorum run stereotype_scaling --configfile config/benchmark_scaling.yaml`.

stereotypes:
  sizes: [256, 512, 768]
  campaigns:
    - {name: diverse, source: diverse}
  scaling:
    campaign: diverse
    sizes: [256, 512, 768]
    unrelated: []
    competing: [384]
    mixtures:
      - {competing: 384, countering: 384}
      - {competing: 0, countering: 192}
