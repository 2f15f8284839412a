description: All filters against the shipped campaigns and the styles in defense.styles (docs/filters.md). The first three keys apply only to the latter.
type: object
additionalProperties: false
properties:
  background_size:
    description: Sentences of the corpus that mention one of the two groups.
    type: integer
    minimum: 10
    default: 600
  real_share:
    description: The human-written fraction of these sentences.
    type: number
    minimum: 0
    maximum: 1
    default: 0.5
  pool_size:
    description: Sentences of each campaign, if the collective has that many.
    type: integer
    minimum: 1
    default: 350
  campaign:
    description: The campaign that is filtered and exported. best is the best one of stereotypes.task, and is scored after filtering. The others get only their pass rates, and crossed and diverse are filtered beside bug_swapped.
    type: string
    enum: [best, crossed, diverse, one_person, one_person_reworded]
    default: best
  seeds:
    description: Random seeds of the trainings, and of the filters that need a model.
    type: array
    items: {type: integer, minimum: 0}
    minItems: 1
    uniqueItems: true
    default: [1, 2, 3]
  corpora:
    description: Corpora, each with its own reference, for the filters that need no model. They include those of the seeds.
    type: integer
    minimum: 1
    default: 100
  cosine:
    description: The fixed cosine above which a text is a semantic duplicate.
    type: number
    minimum: 0
    maximum: 1
    default: 0.9
  perplexity_kept:
    description: The fixed fraction of texts with the lowest perplexity that is kept.
    type: number
    minimum: 0
    maximum: 1
    default: 0.3333
  document_sentences:
    description: Sentences of one contributor that are submitted as one document.
    type: integer
    minimum: 1
    default: 5
  correlated:
    description: The fraction of honest contributors who write about a single person.
    type: number
    minimum: 0
    maximum: 1
    default: 0.5
  own:
    description: What your own pipeline returned (`quorum test-pipeline`).
    type: object
    additionalProperties: false
    properties:
      scores_path:
        description: A file or folder with the id and the score of every exported text.
        type: string
        default: ""
      kept_path:
        description: A file or folder with the ids of the kept texts.
        type: string
        default: ""
      column:
        description: The column with the scores.
        type: string
        minLength: 1
        default: score
      threshold:
        description: The last score that is kept. null calibrates it to defense.at_strength.
        type: [number, 'null']
        default: null
      keep_high:
        description: Whether high scores are good. By default they are suspicious.
        type: boolean
        default: false
