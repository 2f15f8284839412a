description: >-
  Further study (`quorum run learning_curve`): how long the model must be trained to learn the background's bias.
type: object
additionalProperties: false
properties:
  epochs:
    description: Training lengths to compare, in epochs over the background.
    type: array
    items: {type: number, exclusiveMinimum: 0}
    minItems: 1
    uniqueItems: true
    default: [0.25, 0.5, 1, 2]
  seeds:
    $ref: '#/$defs/seeds'
    default: [1, 2, 3]
