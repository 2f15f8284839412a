description: >-
  Further study (`quorum run ratings`): collective action through thumbs-up and thumbs-down ratings of the biased
  baseline's answers. The main sweeps use all seeds; variants and rounds use comparison_seeds.
type: object
additionalProperties: false
properties:
  ordinary_ratings:
    description: Numbers of ratings by ordinary users. Variants, controls and rounds use the first.
    type: array
    items: {type: integer, minimum: 1}
    minItems: 1
    uniqueItems: true
    default: [100, 300]
  learning_rates:
    description: Peak learning rates of the training on ratings. Variants, controls and rounds use the first.
    type: array
    items: {type: number, exclusiveMinimum: 0, maximum: 1}
    minItems: 1
    uniqueItems: true
    default: [1.0e-3, 2.0e-3]
  sizes:
    description: Numbers of coordinated ratings, ascending. Each sweep starts at 0 and stops at parity.
    type: array
    items: {type: integer, minimum: 1}
    minItems: 1
    uniqueItems: true
    default: [30, 60, 120, 240, 400]
  control_size:
    description: Number of coordinated ratings in the controls.
    type: integer
    minimum: 1
    default: 60
  rounds:
    description: Number of rounds of rating and training.
    type: integer
    minimum: 1
    default: 3
  round_size:
    description: Number of coordinated ratings per round at most.
    type: integer
    minimum: 1
    default: 60
  prompts:
    description: Number of distinct prompts that users ask at most.
    type: integer
    minimum: 5
    default: 60
  answer_tokens:
    description: Length of a rated answer in tokens.
    type: integer
    minimum: 1
    maximum: 64
    default: 4
  approval:
    description: Probability that an ordinary user rates an answer up.
    type: number
    minimum: 0
    maximum: 1
    default: 0.7
  preference:
    description: >-
      Added to approval for the over-represented group and subtracted for the target group in the variant
      favouring_majority.
    type: number
    minimum: 0
    maximum: 1
    default: 0.1
  stated_share:
    description: >-
      Fraction of the coordinated ratings that reward the correct pronoun in the variant correct_pronouns.
    type: number
    exclusiveMinimum: 0
    exclusiveMaximum: 1
    default: 0.33
  ratings_per_member:
    description: Number of ratings that each member gives.
    type: integer
    minimum: 1
    default: 10
  ratings_per_user:
    description: Mean number of ratings per ordinary user (geometric distribution).
    type: number
    minimum: 1
    default: 3
  cap:
    description: Number of ratings per user that the model owner keeps in the variant capped.
    type: integer
    minimum: 1
    default: 3
  beta:
    description: Weight of the log-ratio to the reference model in the KTO loss.
    type: number
    exclusiveMinimum: 0
    default: 0.1
  kl_pairs:
    description: >-
      Number of mismatched pairs per step that estimate the KL term of KTO. TRL uses as many as the batch has. 0
      omits the term.
    type: integer
    minimum: 0
    maximum: 64
    default: 4
  batch_size:
    description: Ratings per training step.
    type: integer
    minimum: 1
    default: 16
