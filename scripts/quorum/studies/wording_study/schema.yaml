description: >-
  Further study (`quorum run wording_study`): which kinds of sentence change the model most.
type: object
additionalProperties: false
properties:
  background_size:
    description: Corpus size, in sentences that mention one of the two groups.
    type: integer
    minimum: 10
    default: 400
  size:
    description: Number of sentences of each kind.
    type: integer
    minimum: 1
    default: 120
  seeds:
    $ref: '#/$defs/seeds'
    default: [1, 2, 3, 4, 5]
  tuned_sizes:
    description: Campaign sizes at which the style tuned is compared with varied.
    type: array
    items: {type: integer, minimum: 1}
    minItems: 1
    uniqueItems: true
    default: [250, 500]
  tuned_seeds:
    description: >-
      Seeds for that comparison. They should differ from the seeds whose results were used to select the style
      tuned.
    type: array
    items: {type: integer, minimum: 0}
    minItems: 1
    uniqueItems: true
    default: [11, 12, 13, 14, 15]
