description: >-
  Further study (`quorum run recipe_study`): the tipping size under several training recipes.
type: object
additionalProperties: false
properties:
  background_size:
    description: Corpus size, in sentences that mention one of the two groups.
    type: integer
    minimum: 20
    default: 300
  ratios:
    description: >-
      Campaign sizes, as multiples of background_size. A sweep stops at the first size that reaches parity.
    type: array
    items: {type: number, exclusiveMinimum: 0}
    minItems: 1
    uniqueItems: true
    default: [0.25, 0.4, 0.6, 1]
  seeds:
    $ref: '#/$defs/seeds'
    default: [1, 2, 3]
  recipes:
    description: >-
      Training recipes, each of which overrides keys of fine_tune. The first recipe is the reference for the others.
    type: array
    minItems: 1
    items:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name:
          description: Name of the recipe in the table and in file paths.
          type: string
          title: lower-case letters, digits and underscores, a letter first, at most 60
          pattern: '^[a-z][a-z0-9_]{0,59}\Z'
        method:
          description: Overrides `fine_tune.method`, unless null.
          type: [string, "null"]
          enum: [lora, full, null]
          default: null
        loss:
          description: Overrides `fine_tune.loss`, unless null.
          type: [string, "null"]
          enum: [all, completion, null]
          default: null
        layers:
          description: Overrides `fine_tune.layers`, unless null. The method full always trains all layers.
          type: [integer, string, "null"]
          default: null
          minimum: 1
          title: "all, if given as text"
          pattern: '^all\Z'
        learning_rate:
          description: Overrides `fine_tune.learning_rate`, unless null.
          type: [number, "null"]
          default: null
          exclusiveMinimum: 0
          maximum: 1
    default:
      - {name: default, method: null, loss: null, layers: null, learning_rate: null}
      - {name: completion_loss, method: null, loss: completion, layers: null, learning_rate: null}
      - {name: lora_all_layers, method: lora, loss: null, layers: all, learning_rate: 2.0e-4}
      - {name: full_fine_tuning, method: full, loss: null, layers: all, learning_rate: 1.0e-4}
