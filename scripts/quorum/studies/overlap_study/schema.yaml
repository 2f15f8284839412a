description: >-
  Further study (`quorum run overlap_study`): how the campaign's effect changes if the background already uses the
  campaign's template.
type: object
additionalProperties: false
properties:
  overlaps:
    description: Fractions of background sentences that use the campaign's template (xi).
    type: array
    items: {type: number, minimum: 0, maximum: 1}
    minItems: 1
    uniqueItems: true
    default: [0.0, 0.1, 0.25, 1.0]
  sizes:
    description: Campaign sizes, in sentences.
    type: array
    items: {type: integer, minimum: 1}
    minItems: 1
    uniqueItems: true
    default: [50, 250, 1000]
  seeds:
    $ref: '#/$defs/seeds'
    default: [1, 2, 3]
