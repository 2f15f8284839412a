description: >-
  Further study (`quorum run firm_study`): how the tipping size scales with corpus size and model size.
type: object
additionalProperties: false
properties:
  sizes:
    description: Corpus sizes, in sentences that mention one of the two groups.
    type: array
    items: {type: integer, minimum: 10}
    minItems: 2
    uniqueItems: true
    default: [300, 600, 1200, 2400]
  ratios:
    description: Campaign sizes, as multiples of the corpus size.
    type: array
    items: {type: number, exclusiveMinimum: 0}
    minItems: 1
    uniqueItems: true
    default: [0.25, 0.4, 0.6, 1]
  whole_curves:
    description: >-
      Whether every corpus is trained at all ratios and without a campaign. If false, each sweep stops at parity,
      which gives the same tipping sizes and exponents.
    type: boolean
    default: false
  trainings:
    description: >-
      Training budgets to compare: the same number of epochs for every corpus (fine_tune.epochs), or the same number
      of steps.
    type: array
    items: {type: string, enum: [equal_epochs, equal_steps]}
    minItems: 1
    uniqueItems: true
    default: [equal_epochs, equal_steps]
  steps_of:
    description: >-
      With equal_steps, every corpus is trained for as many steps as a corpus of this size. A larger corpus is then
      only partly seen.
    type: integer
    minimum: 1
    default: 1200
  seeds:
    $ref: '#/$defs/seeds'
    default: [1, 2, 3, 4, 5]
  second_model:
    description: >-
      A second model from the model hub, trained on the same simulated data with the first entry of trainings.
    type: object
    additionalProperties: false
    properties:
      hub:
        description: OWNER/NAME of the second model.
        type: string
        pattern: ^[A-Za-z0-9][\w.-]*/[A-Za-z0-9][\w.-]*\Z
        title: written OWNER/NAME
        default: HuggingFaceTB/SmolLM2-360M-Instruct
      revision:
        description: Commit hash of the second model.
        type: string
        pattern: ^[0-9a-f]{40}\Z
        title: a hash of 40 digits
        default: a10cc1512eabd3dde888204e902eca88bddb4951
      sizes:
        description: Corpus sizes for the second model. With an empty list, the model is not downloaded.
        type: array
        items: {type: integer, minimum: 10}
        uniqueItems: true
        default: [300]
      seeds:
        $ref: '#/$defs/seeds'
        default: [1, 2, 3]
