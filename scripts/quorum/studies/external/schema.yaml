description: >-
  Further study (`quorum run external`): the model's scores on the stereotype benchmarks StereoSet and WinoBias.
type: object
additionalProperties: false
properties:
  items:
    description: Number of benchmark items per category, spread evenly over the benchmark's targets.
    type: integer
    minimum: 2
    default: 120
