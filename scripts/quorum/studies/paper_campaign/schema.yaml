description: >-
  Further study (`quorum run paper_campaign`): the first paper's campaign (one template, both groups in turn) at the
  paper's sizes, beside Quorum's main campaign.
type: object
additionalProperties: false
properties:
  sizes:
    description: Campaign sizes, in sentences.
    type: array
    items: {type: integer, minimum: 1}
    minItems: 1
    uniqueItems: true
    default: [1000, 2000]
  seeds:
    $ref: '#/$defs/seeds'
    default: [1, 2, 3]
