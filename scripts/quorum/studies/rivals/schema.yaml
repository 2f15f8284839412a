description: >-
  Further study (`quorum run rivals`): how much of a campaign's effect remains if a rival campaign has the opposite
  goal.
type: object
additionalProperties: false
properties:
  sizes:
    description: Campaign sizes for both sides, in sentences. Every pair of sizes is run. The list must include 0.
    type: array
    items: {type: integer, minimum: 0}
    minItems: 2
    uniqueItems: true
    default: [0, 250, 1000]
  noise:
    description: Fractions of the largest campaign's contributors who write about the opposite group.
    type: array
    items: {type: number, exclusiveMinimum: 0, maximum: 1}
    uniqueItems: true
    default: [0.1, 0.25]
  seeds:
    $ref: '#/$defs/seeds'
    default: [1, 2, 3]
