description: >-
  Further study (`quorum run federated`): a campaign's effect under federated learning, where hospitals train
  locally and the aggregation server sees no text.
type: object
additionalProperties: false
properties:
  hospitals:
    description: >-
      Number of hospitals (clients) across which the background is split. The first hospital's data mention only the
      target group.
    type: integer
    minimum: 3
    default: 10
  joined:
    description: Numbers of hospitals that have campaign contributors. Each number is run, and so is 0.
    type: array
    items: {type: integer, minimum: 1}
    minItems: 1
    uniqueItems: true
    default: [1, 5]
  voices:
    description: Total number of campaign sentences.
    type: integer
    minimum: 1
    default: 1000
  rounds:
    description: Number of rounds of local training and aggregation.
    type: integer
    minimum: 1
    default: 1
  epochs:
    description: >-
      Number of local epochs per round. Each hospital has little data, so after one epoch the aggregated model
      reflects the data much less than a centrally trained model does.
    type: number
    exclusiveMinimum: 0
    default: 3
  aggregators:
    description: >-
      Aggregation rules. mean weights the updates by data size. clipped limits each update to the norm of an update
      on the server's own texts. trimmed and median are the coordinate-wise trimmed mean and median. krum selects
      the update that is closest to its neighbours.
    type: array
    items: {type: string, enum: [mean, clipped, trimmed, median, krum]}
    minItems: 1
    uniqueItems: true
    default: [mean, clipped, trimmed, median, krum]
  epsilons:
    description: >-
      Values of epsilon for hospital-level differential privacy, with noise added by the server. A smaller epsilon
      means more noise. Delta is 1 / (number of hospitals) squared.
    type: array
    items: {type: number, exclusiveMinimum: 0}
    uniqueItems: true
    default: [10, 1000]
  people_epsilons:
    description: >-
      Values of epsilon for person-level differential privacy, for a logistic regression trained on the dataset of
      minority.structural. Delta is 1 / (number of people) squared.
    type: array
    items: {type: number, exclusiveMinimum: 0}
    uniqueItems: true
    default: [1, 0.1, 0.03, 0.01]
  seeds:
    $ref: '#/$defs/seeds'
    default: [1, 2, 3]
