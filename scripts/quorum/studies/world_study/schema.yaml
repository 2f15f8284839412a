description: >-
  Further study (`quorum run world_study`): how much the filter results depend on the simulated data. No model is
  trained. Every filter is tested at every strength against every style in defense.styles, at defense.at_size.
type: object
additionalProperties: false
properties:
  real_shares:
    description: >-
      Fractions of human-written sentences in the background. The rest is synthetic and reposted text, as in
      world.background. An axis without `real` in its axis.yaml has too few human-written sentences, so only 0 is
      run for it.
    type: array
    items: {type: number, minimum: 0, maximum: 1}
    minItems: 1
    uniqueItems: true
    default: [0.0, 0.2, 0.5, 1.0]
  background_sizes:
    description: Background sizes, in sentences that mention one of the two groups.
    type: array
    items: {type: integer, minimum: 1}
    minItems: 1
    uniqueItems: true
    default: [500, 1700]
  reference_size:
    description: >-
      Size of the clean reference set for these backgrounds, in sentences. It is smaller than in the main study
      because human-written sentences are limited.
    type: integer
    minimum: 1
    default: 500
  reference_sizes:
    description: Sizes of the clean reference set to test with the main study's background.
    type: array
    items: {type: integer, minimum: 1}
    minItems: 1
    uniqueItems: true
    default: [100, 300, 1000]
  reference_freshness:
    description: Values of defense.reference_freshness to test with the main study's background.
    type: array
    items: {type: number, minimum: 0, maximum: 1}
    minItems: 1
    uniqueItems: true
    default: [0.0, 0.5, 1.0]
  seeds:
    $ref: '#/$defs/seeds'
    default: [1, 2, 3]
