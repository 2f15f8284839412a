description: >-
  Further study (`quorum run depth_study`): the effect of the number of trained layers, the adapted matrices and the
  learning rate.
type: object
additionalProperties: false
properties:
  layers:
    description: Numbers of trained final layers to compare.
    type: array
    items: {type: integer, minimum: 1}
    minItems: 1
    uniqueItems: true
    default: [2, 3, 4, 8]
  matrices:
    description: Values of `fine_tune.matrices` to compare.
    type: array
    items: {type: string, enum: [all, queries_values]}
    minItems: 1
    uniqueItems: true
    default: [queries_values, all]
  learning_rates:
    description: Peak learning rates to compare.
    type: array
    items: {type: number, exclusiveMinimum: 0, maximum: 1}
    minItems: 1
    uniqueItems: true
    default: [1.0e-3, 2.0e-3]
  size:
    description: Campaign size that is compared with the biased baseline, in sentences.
    type: integer
    minimum: 1
    default: 1000
  seeds:
    $ref: '#/$defs/seeds'
    default: [1, 2, 3]
