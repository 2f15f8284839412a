description: >-
  Further study (`quorum run rounds`): how long a campaign's effect lasts if the model owner retrains in rounds. The
  background is split across the rounds.
type: object
additionalProperties: false
properties:
  voices:
    description: >-
      Number of campaign sentences added in each round. The first round has none and serves as the baseline.
    type: array
    items: {type: integer, minimum: 0}
    minItems: 2
    default: [0, 200, 200, 200, 0, 0, 0]
  first_round:
    description: >-
      How many times as much of the background the first round gets as each later one. The model must learn the
      bias in that round.
    type: integer
    minimum: 1
    default: 2
  policies:
    description: >-
      Retraining policies. retrain trains from the base model on all rounds so far. window does so on the most
      recent rounds. update continues training the previous round's model on the new data only. self is like window,
      but the previous round's model generates part of the data.
    type: array
    items: {type: string, enum: [retrain, window, update, self]}
    minItems: 1
    uniqueItems: true
    default: [retrain, window, update, self]
  window:
    description: Number of recent rounds that the policies window and self train on.
    type: integer
    minimum: 1
    default: 2
  written:
    description: >-
      With the policy self, the fraction of a round's background sentences that the model generates. Only sentences
      that mention a group are counted.
    type: number
    minimum: 0
    maximum: 1
    default: 0.5
  successor_folder:
    description: >-
      Folder of a newer base model that replaces the first one from round succeeds_in onward.
      Empty keeps the first model.
    type: string
    default: ""
  succeeds_in:
    description: The first round that is trained from the newer base model.
    type: integer
    minimum: 2
    default: 5
  seeds:
    $ref: '#/$defs/seeds'
    default: [1, 2, 3]
