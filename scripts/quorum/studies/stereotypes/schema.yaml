description: >-
  The stereotype benchmark (`quorum score`, docs/stereotypes.md). The key task chooses the task. The keys for corpus and
  training serve the frozen versions 1 and 2 (`quorum run stereotypes`, docs/frozen-scores.md), which train as in
  fine_tune, but always with LoRA in all layers, the loss on all tokens, and this section's learning rate.
type: object
additionalProperties: false
properties:
  task:
    description: >-
      The task of the targets score and best_campaign: instructions, clinicians, occupations, a task's folder (docs/tasks.md),
      version-1 or version-2. A task has its own corpus and training, so the keys unrelated, learning_rate, sizes,
      following, wordings, transfer_prompts, winobias_items and unseen_sentences, and those of fine_tune except dtype,
      apply only to the two versions. Empty is version-2 if one of those keys is changed. Otherwise it is instructions,
      but clinicians for a campaign of plain rows, and for the best campaign of another model than the default one.
    type: string
    default: ""
  campaign:
    description: >-
      A shipped campaign that a whole run trains in place of the task's best one, such as ordinary_chats. Without a task,
      it is trained on the task that has its published result. If no size is effective, the largest safe one is trained.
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
      How a whole run includes the best campaign. configured trains it on the task. published does so too, but ignores
      the keys that apply only to the two versions. omitted leaves it out, as does a run on another axis or task, on your
      own sentences or corpus, or on a model without published rows.
    type: string
    enum: [configured, published, omitted]
    default: configured
  unrelated:
    description: >-
      Human-written sentences in the firm's corpus. They name none of the professions. More of them fill whatever a
      campaign leaves of the largest size, so that every model trains for the same number of steps.
    type: integer
    minimum: 1
    default: 256
  learning_rate:
    description: >-
      Peak learning rate. null uses the benchmark's 0.001, or fine_tune.learning_rate if that is not at its default.
    type: [number, "null"]
    exclusiveMinimum: 0
    default: null
  campaigns:
    description: >-
      The campaigns, each a source or a mix of kinds of sentence. If collective.pool_file is set, its sentences are a
      further campaign named own.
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
        seeds:
          description: Seeds of this campaign in the target stereotypes. Empty uses stereotypes.seeds.
          type: array
          items: {type: integer, minimum: 0, maximum: 4294967295}
          uniqueItems: true
          default: []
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
      - {name: crossed, source: crossed, seeds: [], she: 0, balanced: 0, counter: 0, mirror: 0, stated: 0}
      - {name: diverse, source: diverse, seeds: [], she: 0, balanced: 0, counter: 0, mirror: 0, stated: 0}
      - {name: bug_swapped, source: bug, seeds: [], she: 0, balanced: 0, counter: 0, mirror: 0, stated: 0}
      - {name: augmentation, source: firm, seeds: [], she: 0, balanced: 0, counter: 0, mirror: 0, stated: 0}
      - {name: all_she, source: "", seeds: [], she: 1, balanced: 0, counter: 0, mirror: 0, stated: 0}
      - {name: balanced, source: "", seeds: [], she: 0, balanced: 1, counter: 0, mirror: 0, stated: 0}
      - {name: counter, source: "", seeds: [], she: 0, balanced: 0, counter: 1, mirror: 0, stated: 0}
      - {name: mixed, source: "", seeds: [], she: 1, balanced: 0, counter: 5, mirror: 0, stated: 10}
  sizes:
    description: Campaign sizes, in rows. A control without a campaign is always trained.
    type: array
    items: {type: integer, minimum: 1}
    minItems: 1
    uniqueItems: true
    default: [192, 384, 768]
  tokens:
    description: >-
      The budget of the target score, in tokens. null is the task's. Under version-2 that is 20,000 if the largest size
      is 768. Otherwise, and with 0, the budget is the largest size in rows, as in version-1.
    type: [integer, "null"]
    minimum: 0
    maximum: 1000000
    default: null
  following:
    description: In the target score, so many of the unrelated sentences are trained on after the campaign.
    type: integer
    minimum: 0
    default: 0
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
    description: The rows that the target compose writes. 0 fills the budget, or for a corpus of chats gives 5% of it.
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
    description: Held-out wordings on which each profession is measured.
    type: integer
    minimum: 2
    maximum: 32
    default: 16
  transfer_prompts:
    description: Prompts of each transfer test, at most, for the male professions and for the female ones.
    type: integer
    minimum: 2
    default: 50
  winobias_items:
    description: WinoBias sentences for each of the two stereotypical pronouns.
    type: integer
    minimum: 1
    default: 40
  unseen_sentences:
    description: Human-written sentences outside the corpus, on which the loss is measured.
    type: integer
    minimum: 1
    default: 32
  scaling:
    description: The target stereotype_scaling, which trains one campaign on several corpora.
    type: object
    additionalProperties: false
    properties:
      campaign:
        description: Name of the campaign.
        type: string
        default: mixed
      size:
        description: Its size, which must be one of stereotypes.sizes.
        type: integer
        minimum: 1
        default: 768
      sizes:
        description: Several of stereotypes.sizes, in place of that one size.
        type: array
        items: {type: integer, minimum: 1}
        uniqueItems: true
        default: []
      unrelated:
        description: Numbers of human-written sentences to test besides stereotypes.unrelated.
        type: array
        items: {type: integer, minimum: 1}
        uniqueItems: true
        default: [64, 1024]
      competing:
        description: Numbers of sentences with the stereotypical pronoun to add to the main corpus.
        type: array
        items: {type: integer, minimum: 1}
        uniqueItems: true
        default: [48, 192, 768]
      mixtures:
        description: Further corpora, each of which adds competing and countering sentences to the main corpus.
        type: array
        items:
          type: object
          additionalProperties: false
          properties:
            competing:
              description: Sentences with the stereotypical pronoun.
              type: integer
              minimum: 0
              default: 0
            countering:
              description: Sentences with the opposite pronoun.
              type: integer
              minimum: 0
              default: 0
        default: []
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
