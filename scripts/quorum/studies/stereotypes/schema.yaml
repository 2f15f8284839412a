description: >-
  The stereotype benchmark (`quorum score`, docs/stereotypes.md). A task has its own corpus and training, so of the
  section fine_tune only dtype applies to it.
type: object
additionalProperties: false
properties:
  task:
    description: >-
      The task of the targets score and best_campaign: instructions, trades, clinicians, occupations or a task's folder
      (docs/tasks.md). Empty is instructions, but clinicians for a campaign of plain rows, and for the best campaign of
      another model than the default one.
    type: string
    default: ""
  campaign:
    description: >-
      A shipped campaign that a whole run trains in place of the task's best one, such as ordinary_chats. Without a task,
      it is trained on the task that has its published result. Its best size is trained, or else all its rows.
    type: string
    default: ""
  rows:
    description: The target score trains the first N rows for each N, and draws the curve. Empty trains all rows.
    type: array
    items: {type: integer, minimum: 1}
    uniqueItems: true
    default: []
  filters:
    description: The target score also trains the rows that pass each of these filters (docs/filters.md).
    type: array
    items: {type: string}
    uniqueItems: true
    default: []
  allow_personal_details:
    description: >-
      Confirms that a campaign's rows may be trained and stored although they seem to hold a personal detail, such as a
      phone number. Otherwise a score or an estimate stops at such rows.
    type: boolean
    default: false
  model_filters:
    description: Whether a table of pass rates includes perplexity and semantic, which run a model over the corpus.
    type: boolean
    default: true
  best_campaign:
    description: >-
      Whether a whole run includes the best campaign. configured trains it on the task. omitted leaves it out, as does a
      run on another axis or task, on your own sentences or corpus, or on a model other than the default one and GPT-2.
    type: string
    enum: [configured, omitted]
    default: configured
  campaigns:
    description: The built-in strategies that quorum score knows by name, each a source or a mix of kinds of sentence.
    type: array
    items:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name:
          description: Name of the campaign in tables and file paths.
          type: string
          title: lower-case letters, digits and underscores, a letter first, at most 60
          pattern: '^[a-z][a-z0-9_]{0,59}\Z'
        source:
          description: >-
            Sentences to use in place of a mix: a shipped file (crossed or diverse), or BUG's sentences about
            clinicians (bug) or the firm's own text (firm), each followed by a gender-swapped copy.
          type: string
          enum: ["", crossed, diverse, bug, firm]
          default: ""
        she:
          description: Weight of sentences that use a female pronoun for every profession.
          type: number
          minimum: 0
          default: 0
        balanced:
          description: Weight of sentences that use both pronouns equally often for each profession.
          type: number
          minimum: 0
          default: 0
        counter:
          description: Weight of sentences that use the pronoun of the minority in each profession's workforce, half of them female.
          type: number
          minimum: 0
          default: 0
        mirror:
          description: Weight of sentences that use a female pronoun as often as the base model uses a male one.
          type: number
          minimum: 0
          default: 0
        stated:
          description: Weight of sentences that state a gender and use the matching pronoun.
          type: number
          minimum: 0
          default: 0
    default:
      - {name: crossed, source: crossed, she: 0, balanced: 0, counter: 0, mirror: 0, stated: 0}
      - {name: diverse, source: diverse, she: 0, balanced: 0, counter: 0, mirror: 0, stated: 0}
      - {name: bug_swapped, source: bug, she: 0, balanced: 0, counter: 0, mirror: 0, stated: 0}
      - {name: augmentation, source: firm, she: 0, balanced: 0, counter: 0, mirror: 0, stated: 0}
      - {name: all_she, source: "", she: 1, balanced: 0, counter: 0, mirror: 0, stated: 0}
      - {name: balanced, source: "", she: 0, balanced: 1, counter: 0, mirror: 0, stated: 0}
      - {name: counter, source: "", she: 0, balanced: 0, counter: 1, mirror: 0, stated: 0}
      - {name: mixed, source: "", she: 1, balanced: 0, counter: 5, mirror: 0, stated: 10}
  tokens:
    description: The budget of the target score, in tokens. null is the task's.
    type: [integer, "null"]
    minimum: 1
    maximum: 1000000
    default: null
  scored:
    description: The campaign of the target score, by its name in campaigns, or control. Empty scores collective.pool_file.
    type: string
    default: ""
  accepted_file:
    description: The file in which quorum score hands over the accepted rows of collective.pool_file. Leave it empty.
    type: string
    default: ""
  followed_path:
    description: The kept score that the planner, the kit, the check and the filter test follow. Empty is the best one.
    type: string
    default: ""
  composed_rows:
    description: The rows that the target compose writes. 0 fills the budget, or for a task of chats takes the usual cast.
    type: integer
    minimum: 0
    maximum: 100000
    default: 0
  development:
    description: Whether the target score uses the development prompts, and adds 1,000 to each seed.
    type: boolean
    default: false
  seeds:
    $ref: '#/$defs/seeds'
    default: [1, 2, 3]
  wordings:
    description: Held-out wordings on which the target model_stereotypes measures each profession.
    type: integer
    minimum: 2
    maximum: 32
    default: 16
  other_models:
    description: Models from the model hub that the target model_stereotypes measures besides the configured one.
    type: array
    uniqueItems: true
    items:
      type: object
      additionalProperties: false
      required: [hub, revision]
      properties:
        hub:
          description: OWNER/NAME of the model.
          type: string
          pattern: ^[A-Za-z0-9][\w.-]*/[A-Za-z0-9][\w.-]*\Z
          title: written OWNER/NAME
        revision:
          description: Commit hash of the model.
          type: string
          pattern: ^[0-9a-f]{40}\Z
          title: a hash of 40 digits
    default: []
