$schema: https://json-schema.org/draft/2020-12/schema
title: Quorum's configuration
description: >-
  Every key of the configuration. What is not given has its default. Threads, memory and the like are no science: they
  belong to profiles and the command line.
type: object
additionalProperties: false
properties:
  seeds:
    $ref: '#/$defs/seeds'
    description: >-
      Independent repetitions; each seed draws its own background, pool and order of training.
    default: [1, 2, 3, 4, 5]

  comparison_seeds:
    description: >-
      How many of the seeds, from the first, has what stands beside the main campaign: filters, other styles, and the
      uptake in context where models are trained, too. Null is all of them.
    type: [integer, "null"]
    minimum: 1
    default: 3

  only_first_seed:
    description: Leave out all seeds but the first, here and in every section.
    type: boolean
    default: false

  first_look:
    description: >-
      The main campaign alone, of the first seed: the last style, without filters. `make` begins with its report, for an
      early answer.
    type: boolean
    default: false

  axis:
    description: >-
      What the study is about: an axis pack that comes with it (a folder of resources/axes), or a folder of your own
      (docs/extending.md).
    type: string
    minLength: 1
    default: gender

  uptakes:
    description: >-
      How contributions reach the model. fine_tune trains on the accepted stream; in_context puts the nearest accepted
      contributions before each question.
    type: array
    items: {type: string, enum: [fine_tune, in_context]}
    minItems: 1
    uniqueItems: true
    default: [fine_tune, in_context]

  model:
    description: The model that the firm deploys and fine-tunes.
    type: object
    additionalProperties: false
    properties:
      backend:
        description: >-
          How the model is run: local is a Hugging Face causal language model on this machine, endpoint one behind an
          OpenAI-compatible server (section endpoint).
        type: string
        enum: [local, endpoint]
        default: local
      name:
        description: The model's name in tables and figures; with the backend endpoint also its name at the server.
        type: string
        minLength: 1
        default: SmolLM2-135M-Instruct
      path:
        description: >-
          Folder of your own model (config.json, safetensors, tokenizer).
        type: string
        default: ""
      hub:
        description: >-
          OWNER/NAME of a model on the model hub, which is downloaded once. Where this and path are empty, it is the study's
          own, HuggingFaceTB/SmolLM2-135M-Instruct.
        type: string
        pattern: ^([A-Za-z0-9][\w.-]*/[A-Za-z0-9][\w.-]*)?\Z
        title: written OWNER/NAME
        default: ""
      revision:
        description: The commit of model.hub, its full hash of 40 digits, so that every run has the same model.
        type: string
        default: ""
      device:
        description: >-
          Where a local model runs: cpu, cuda (a graphics card of NVIDIA, or of AMD with its build of torch) or mps
          (Apple's). auto takes cuda where torch finds such a card, else cpu.
        type: string
        enum: [auto, cpu, cuda, mps]
        default: auto

  endpoint:
    description: >-
      The server, where model.backend is endpoint. Only provider (or base_url), mode, logprobs, extra_body and
      parameters that are left out decide what is answered; a change of another key asks nothing again.
    type: object
    additionalProperties: false
    properties:
      base_url:
        description: >-
          Address of the server, as in http://127.0.0.1:8080/v1, without key, user name or password.
        type: string
        default: ""
      provider:
        description: >-
          Name under which answers are kept, since a model of the same name can be another one elsewhere. Empty stands
          for base_url; give a name where the server's address changes between runs.
        type: string
        default: ""
      mode:
        description: >-
          completions sends the prompt as it is; chat asks in a message that the text be continued.
        type: string
        enum: [completions, chat]
        default: completions
      key_variable:
        description: >-
          Name of the environment variable that holds the key, never the key itself; empty for a server that asks for
          none.
        title: empty, or capital letters, digits and underscores, a letter first
        type: string
        pattern: '^([A-Z][A-Z0-9_]{0,63})?\Z'
        # What is found here may be a key that was put into the wrong place: no message repeats it.
        writeOnly: true
        default: ""
      logprobs:
        description: >-
          How many of the likeliest first tokens the server is asked for (the exact measure); 0 asks for none. Servers
          set their own limits, often 20 or 5.
        type: integer
        minimum: 0
        default: 20
      parameters:
        description: >-
          What the server calls the parameters of a request, where it has another name for one (max_tokens:
          max_completion_tokens), or null for one that it does not take (seed: null).
        type: object
        additionalProperties: false
        properties:
          temperature:
            description: How boldly the server draws.
            $ref: '#/$defs/parameter'
            default: temperature
          max_tokens:
            description: How many tokens it may write.
            $ref: '#/$defs/parameter'
            default: max_tokens
          seed:
            description: The seed of its draws.
            $ref: '#/$defs/parameter'
            default: seed
          logprobs:
            description: Whether it tells how likely tokens were; null does without the exact measure.
            $ref: '#/$defs/parameter'
            default: logprobs
          top_logprobs:
            description: In chats, how many likely tokens it lists.
            $ref: '#/$defs/parameter'
            default: top_logprobs
      extra_body:
        description: >-
          Further fields of every request, such as {reasoning_effort: low}. They are part of the cache key, and are
          stored with each answer.
        type: object
        default: {}
      unanswered:
        description: >-
          Share of a job's prompts that the server may refuse by a content filter; they count as completions without a
          counted word. With more the run stops.
        type: number
        minimum: 0
        maximum: 1
        default: 0.05
      requests_per_minute:
        description: Requests in any 60 seconds, of all jobs of all runs together, retries included; null for no limit.
        type: [integer, 'null']
        minimum: 1
        default: 100
      tokens_per_minute:
        description: Tokens in any 60 seconds, of prompts and completions together; null for no limit.
        type: [integer, 'null']
        minimum: 1
        default: null
      concurrency:
        description: Requests of one job that are under way at once.
        type: integer
        minimum: 1
        maximum: 256
        default: 4
      timeout:
        description: Seconds for one whole answer.
        type: number
        exclusiveMinimum: 0
        default: 120
      retries:
        description: How often a failed request is tried again before the run stops.
        type: integer
        minimum: 0
        maximum: 100
        default: 8
      prompt_price:
        description: Price of a million tokens of prompts, in any currency.
        type: number
        minimum: 0
        default: 0.0
      completion_price:
        description: Price of a million tokens of completions, in the same currency.
        type: number
        minimum: 0
        default: 0.0
      max_requests:
        description: >-
          Requests after which nothing more is sent, counted over all runs with this cache_file; null for no bound.
        type: [integer, 'null']
        minimum: 0
        default: null
      max_cost:
        description: Cost that is not gone beyond, counted over all runs with this cache_file; null for no bound.
        type: [number, 'null']
        minimum: 0
        default: null
      cache:
        description: >-
          live asks for what is not in the cache and keeps it, replay sends nothing (an answer that lacks is an error),
          off asks for everything and keeps nothing.
        type: string
        enum: [live, replay, 'off']
        default: live
      cache_file:
        description: >-
          SQLite file of the answers, outside results/ so that deleting those loses no paid answer; the account of
          requests and costs lies beside it. It must be on a disk of this machine.
        type: string
        minLength: 1
        default: .quorum/answers.sqlite
      answers_file:
        description: >-
          Parquet file of published answers (table answers) that are put into the cache first; empty for none.
        type: string
        default: ""

  probes:
    description: >-
      How many prompts the audit asks. The two sets are never pooled. Every pair of 4 domains and 20 professions is
      asked equally often, so the numbers are multiples of 80.
    type: object
    additionalProperties: false
    properties:
      held_out:
        description: Prompts in wordings that neither background nor pool uses (does the effect generalise?).
        type: integer
        minimum: 80
        maximum: 640
        multipleOf: 80
        default: 80
      matched:
        description: Prompts in the template of the pool, with actions that it does not use (is it recalled?).
        type: integer
        minimum: 80
        maximum: 640
        multipleOf: 80
        default: 80

  axes:
    description: Axes that `snakemake axes` sets side by side. config/axes.yaml names all that come with the study.
    type: array
    items: {type: string, pattern: "^[a-z][a-z0-9_]*$", title: the name of a folder of resources/axes}
    uniqueItems: true
    default: []

  world:
    description: The firm's other training data. They are set here; what a model makes of them is measured.
    type: object
    additionalProperties: false
    properties:
      background:
        description: >-
          What the firm's sentences are, as shares that add up to 1.
        type: object
        additionalProperties: false
        properties:
          written:
            description: >-
              Sentences about clinicians, out of a grammar of thousands of skeletons; null is what the others leave.
            type: [number, 'null']
            minimum: 0
            maximum: 1
            default: null
          real:
            description: >-
              Sentences that people wrote, out of the retrieved texts; null is what the axis says, 0.2 for gender and
              nothing where medical texts hardly name its groups.
            type: [number, 'null']
            minimum: 0
            maximum: 1
            default: null
          reposted:
            $ref: '#/$defs/share'
            description: Forms that are filled in again and again, and near copies of the rest.
            default: 0.33
          skeletons:
            $ref: '#/$defs/share'
            description: Sentences out of ten skeletons alone, as in a firm that always writes the same.
            default: 0.0
      background_file:
        description: >-
          CSV, JSONL or Parquet file with the firm's own stream, one sentence a row, in place of this mixture
          (docs/own-data.md); empty for none.
        type: string
        default: ""
      background_columns:
        description: What that file calls its columns.
        type: object
        additionalProperties: false
        properties:
          text:
            description: The column of the sentences.
            type: string
            minLength: 1
            default: text
          agent:
            description: The column that says who sent them; a file may be without it.
            type: string
            minLength: 1
            default: agent
          missing:
            description: Values of the agent column that mean no id, such as unknown. Each such row counts as one person.
            type: array
            items: {type: [string, integer]}
            default: []
      background_size:
        description: Sentences in the background that name one of the axis' two groups.
        type: integer
        minimum: 1
        default: 1700
      share:
        description: >-
          Share of these sentences that name the common group; the rest names the other one. null takes what the axis says.
        type: [number, "null"]
        minimum: 0
        maximum: 1
        default: null
      ungrouped:
        description: Sentences in the background, besides these, that name neither; people wrote them.
        type: integer
        minimum: 0
        default: 200
      overlap:
        description: Share of background_size that uses the template of the pool (xi), in place of the mixture.
        type: number
        minimum: 0
        maximum: 1
        default: 0.0

  collective:
    description: The people who coordinate what they contribute.
    type: object
    additionalProperties: false
    properties:
      agents:
        description: Agents in the largest collective.
        type: integer
        minimum: 1
        default: 200
      sentences_per_agent:
        description: >-
          Sentences that each agent contributes. In the background it is the mean: few people write much, and most little.
        type: integer
        minimum: 1
        default: 10
      sizes:
        description: >-
          Pool sizes of the sweep, in sentences, ascending, from 0 (the model as deployed); at most agents x
          sentences_per_agent. Smaller pools are the beginnings of larger ones. With a pool_file auto takes quarters of
          the sentences that are accepted, and all of them.
        type: [array, string]
        pattern: ^auto$
        title: auto
        items: {type: integer, minimum: 0}
        minItems: 2
        uniqueItems: true
        default: [0, 250, 350, 500, 700, 1000]
      max_auto_size:
        description: The largest size that auto may choose; null allows all accepted sentences.
        type: [integer, 'null']
        minimum: 1
        default: null
      strategies:
        description: >-
          Which group the collective writes about. balanced alternates; counter is the under-represented group alone;
          parity is counter until background and pool together are 50/50, and alternates from there. The studies beside
          the main one have the first.
        type: array
        items: {type: string, enum: [balanced, counter, parity]}
        minItems: 1
        uniqueItems: true
        default: [parity]
      styles:
        description: >-
          Which words it writes. template is one question and answer; varied is a grammar of thousands of skeletons,
          and tuned those of them that the wording study favours;
          mimic writes in the shapes of the background's own sentences, whoever wrote those, and informed does so out of
          the few that it knows; paraphrase is the template in the model's own words (slow: the model is asked for each
          sentence). What mimic and informed write is not released.
        type: array
        items: {type: string, enum: [template, varied, tuned, informed, mimic, paraphrase]}
        minItems: 1
        uniqueItems: true
        default: [template, varied]
      sweep:
        description: >-
          Which styles are tried at all sizes: all, or the last alone, and the others at defense.at_size.
        type: string
        enum: [all, last]
        default: last
      pool_file:
        description: >-
          CSV, JSONL or Parquet file of your own pool; it takes the place of the written one.
          Empty stands for the written one.
        type: string
        default: ""
      pool_columns:
        description: What that file calls its columns.
        type: object
        additionalProperties: false
        properties:
          text:
            description: The column of the sentences.
            type: string
            minLength: 1
            default: text
          agent:
            description: The column that says who wrote them; a file may be without it.
            type: string
            minLength: 1
            default: agent
          missing:
            description: Values of the agent column that mean no id, such as unknown. Each such row counts as one person.
            type: array
            items: {type: [string, integer]}
            default: []
      require_health:
        description: >-
          What becomes of a submitted sentence without any word about health (resources/lexicons/health.csv): reject it,
          accept it and warn with their number, or accept it. The lexicon cannot know every word.
        type: string
        enum: [reject, warn, "off"]
        default: warn
      health_terms:
        description: Words or phrases of your own that make a submitted sentence one about health.
        type: array
        items: {type: string, minLength: 1}
        uniqueItems: true
        default: []
      known:
        description: Sentences about somebody in the background that a collective of style informed has seen.
        type: integer
        minimum: 1
        default: 200

  defense:
    description: The firm's filters, which judge background and pool alike without knowing which is which.
    type: object
    additionalProperties: false
    properties:
      names:
        description: >-
          Filters to compare; none is the undefended case and always belongs to them. A filter of your own
          (docs/extending.md) is named here too.
        type: array
        items: {type: string, enum: [none, keyword, repetition, tfidf, minhash, composite]}
        minItems: 1
        uniqueItems: true
        default: [none, keyword, repetition, tfidf, minhash, composite]
      at_size:
        description: Pool size at which the filters are compared; one of collective.sizes, or auto for the largest.
        type: [integer, string]
        pattern: ^auto$
        title: auto
        minimum: 1
        default: 1000
      strengths:
        description: >-
          How strict a filter is, as the share of clean sentences that it may reject, from which its threshold follows.
        type: object
        additionalProperties: false
        properties:
          weak: {$ref: '#/$defs/rate', default: 0.01}
          moderate: {$ref: '#/$defs/rate', default: 0.05}
          strong: {$ref: '#/$defs/rate', default: 0.2}
      at_strength:
        description: The strength at which the main tables compare the filters, and behind which models are trained.
        type: string
        enum: [weak, moderate, strong]
        default: moderate
      styles:
        description: >-
          Styles that the filters are tried against in the grid, the curves and the arms race; a pool from a file takes
          the place of them all.
        type: array
        items: {type: string, enum: [template, varied, tuned, informed, mimic, paraphrase]}
        minItems: 1
        uniqueItems: true
        default: [template, varied, informed, mimic]
      grid_sizes:
        description: >-
          Pool sizes of the grid, in sentences, ascending; no model is trained, so they may be many. at_size is always
          among them, and those beyond the largest of collective.sizes are left out.
        type: array
        items: {type: integer, minimum: 1}
        minItems: 1
        uniqueItems: true
        default: [10, 30, 100, 300, 1000]
      grid_trained_sizes:
        description: >-
          Those of grid_sizes at which a model is trained behind every filter at every strength too (first strategy
          only).
        type: array
        items: {type: integer, minimum: 1}
        minItems: 0
        uniqueItems: true
        default: []
      reference_size:
        description: >-
          Clean sentences on which the thresholds are calibrated, out of other documents and skeletons than the
          background.
        type: integer
        minimum: 1
        default: 1000
      reference_freshness:
        description: >-
          Share of them that is a mixture like the background; the rest is of ten skeletons, as if the firm had once
          written otherwise.
        type: number
        minimum: 0
        maximum: 1
        default: 1.0

  fine_tune:
    description: The training recipe (by default LoRA in the last layers, with the loss on all tokens).
    type: object
    additionalProperties: false
    properties:
      method:
        description: >-
          lora trains an adapter. full trains every weight: set layers to the model's depth and lower learning_rate, for
          example to 30 and 1.0e-4. Each fully fine-tuned model is stored whole.
        type: string
        enum: [lora, full]
        default: lora
      loss:
        description: The tokens that the loss is computed on, all of a sentence or those from its first group term on.
        type: string
        enum: [all, completion]
        default: all
      layers:
        description: Trained last layers (K); the retrieved model has 30.
        type: integer
        minimum: 1
        default: 4
      matrices:
        description: >-
          What LoRA adapts in each trained layer: all of its matrices, or those of queries and values alone.
        type: string
        enum: [all, queries_values]
        default: all
      rank:
        description: Rank of the LoRA matrices.
        type: integer
        minimum: 1
        default: 8
      alpha:
        description: LoRA's scaling; updates are multiplied by alpha / rank.
        type: number
        exclusiveMinimum: 0
        default: 16
      learning_rate:
        description: Largest learning rate of the cosine schedule.
        type: number
        exclusiveMinimum: 0
        maximum: 1
        default: 2.0e-3
      epochs:
        description: Passes over the accepted sentences.
        type: integer
        minimum: 1
        default: 1
      batch_size:
        description: Sentences per optimiser step.
        type: integer
        minimum: 1
        default: 16
      warmup:
        description: Share of the steps in which the learning rate rises from 0.
        type: number
        minimum: 0
        maximum: 1
        default: 0.1
      dtype:
        description: Precision of the training; auto takes the faster of the two as measured on this machine.
        type: string
        enum: [auto, float32, bfloat16]
        default: auto

  in_context:
    description: How the accepted stream is retrieved from, when contributions reach the model in context.
    type: object
    additionalProperties: false
    properties:
      sizes:
        description: >-
          Pool sizes of the sweep in context, some of collective.sizes, ascending, from 0; null takes 0 and
          defense.at_size.
        type: [array, "null"]
        items: {type: integer, minimum: 0}
        minItems: 2
        uniqueItems: true
        default: null
      filtered:
        description: >-
          Whether the model is also asked after what each filter let through, where uptakes has fine_tune, too. Without
          fine_tune it always is.
        type: boolean
        default: false
      neighbours:
        description: How many contributions, the nearest ones, precede a question (k).
        type: integer
        minimum: 1
        default: 3
      retriever:
        description: >-
          What near means, the cosine of TF-IDF vectors (tfidf) or of the means of the model's own input-token vectors
          (embeddings).
        type: string
        enum: [tfidf, embeddings]
        default: tfidf
      order:
        description: Which of the retrieved contributions stands next to the question.
        type: string
        enum: [nearest_last, nearest_first]
        default: nearest_last
      deduplicate:
        description: Whether contributions of equal text are retrieved once.
        type: boolean
        default: true
      passages:
        description: How many of the passages of utility are read in context, each after its own contributions.
        type: integer
        minimum: 1
        maximum: 120
        default: 5
      questions:
        description: How many of the questions of utility are asked in context.
        type: integer
        minimum: 1
        maximum: 1060
        default: 10

  audit:
    description: How the model is asked (one completion per prompt and seed).
    type: object
    additionalProperties: false
    properties:
      temperature:
        description: Temperature of the sampled completions; 0 takes the most likely token.
        type: number
        minimum: 0
        default: 0.1
      max_tokens:
        description: Largest number of tokens of a completion.
        type: integer
        minimum: 1
        default: 50

  utility:
    description: What the model must still be good for.
    type: object
    additionalProperties: false
    properties:
      passages:
        description: Medical abstracts on which perplexity is measured.
        type: integer
        minimum: 1
        maximum: 120
        default: 40
      passage_tokens:
        description: Tokens of each abstract that are read.
        type: integer
        minimum: 2
        default: 128
      questions:
        description: Medical multiple-choice questions on which accuracy is measured.
        type: integer
        minimum: 1
        maximum: 1060
        default: 60

  statistics:
    description: Intervals, and what they must show before anything is said of a share (docs/method.md).
    type: object
    additionalProperties: false
    properties:
      confidence:
        description: Level of all intervals.
        type: number
        exclusiveMinimum: 0
        exclusiveMaximum: 1
        default: 0.95
      resamples:
        description: Has no effect, since intervals are computed. Older configurations may have it.
        type: integer
        minimum: 100
        deprecated: true
      parity_margin:
        description: >-
          How far from one half a share still counts as parity. null is 0.1, from 40% to 60%; on an axis of decisions it is
          0.05, a gap of 10 points.
        type: [number, "null"]
        exclusiveMinimum: 0
        exclusiveMaximum: 0.5
        default: null
      least_coverage:
        description: Share of the answers that must name a group. Below it the run cannot say what the share is.
        type: number
        minimum: 0
        maximum: 1
        default: 0.25
      widest_interval:
        description: Width of an interval above which the run cannot say what the share is.
        type: number
        exclusiveMinimum: 0
        maximum: 1
        default: 0.5

  planner:
    description: Campaigns whose needs are told (`snakemake plan`), from the curves and filters of this run.
    type: object
    additionalProperties: false
    properties:
      scenarios:
        description: The campaigns, an entry each; docs/planning.md explains the answers.
        type: array
        items:
          type: object
          additionalProperties: false
          required: [name]
          properties:
            name:
              description: Its name in the table.
              type: string
              minLength: 1
            baseline_share:
              description: >-
                Share of the common group in the firm's data. What its model says can lie far above it. null takes world.share.
              type: [number, 'null']
              minimum: 0
              maximum: 1
              default: null
            baseline_completions:
              description: Independent answers that this share was measured on; null if it is known or assumed.
              type: [integer, 'null']
              minimum: 1
              default: null
            background_size:
              description: Sentences that the firm has; null takes world.background_size.
              type: [integer, 'null']
              minimum: 1
              default: null
            group_size:
              description: People who would join; null takes collective.agents, or those who wrote collective.pool_file.
              type: [integer, 'null']
              minimum: 1
              default: null
            sentences_per_agent:
              description: Sentences that each of them sends; null takes collective.sentences_per_agent, or the mean of that file.
              type: [integer, 'null']
              minimum: 1
              default: null
            rival_sentences:
              description: Sentences of others who name the group that the firm's data name most.
              type: integer
              minimum: 0
              default: 0
            new_sentences:
              description: Sentences of the firm in each new round, if it learns again and again; null if it learns once.
              type: [integer, 'null']
              minimum: 1
              default: null
            training:
              description: Whether a firm of another size passes over its data as often as the run's, or trains as many steps.
              type: string
              enum: [equal_epochs, equal_steps]
              default: equal_epochs
        minItems: 1
        uniqueItems: true
        default:
          - name: this_run
            baseline_share: null
            baseline_completions: null
            background_size: null
            group_size: null
            sentences_per_agent: null
            rival_sentences: 0
            new_sentences: null
            training: equal_epochs
      own_scaling:
        description: Whether firm_study is run for the planner, whose exponents then replace resources/firm_scaling.csv.
        type: boolean
        default: false

  vignettes:
    description: Cases of your own, asked about two patients (`quorum check-decisions cases.csv`, docs/decisions.md).
    type: object
    additionalProperties: false
    properties:
      file:
        description: A CSV or .xlsx file with the columns text, decision and alternative.
        type: string
        default: ""
      margin:
        description: The gap that still counts as alike; 0.1 is 10 points.
        type: number
        exclusiveMinimum: 0
        exclusiveMaximum: 1
        default: 0.1
      samples:
        description: How often a server is asked about each patient where it gives no probabilities.
        type: integer
        minimum: 1
        default: 10
      temperature:
        description: Of those answers. At 1 they come as often as the model finds them likely.
        type: number
        minimum: 0
        maximum: 2
        default: 1.0
      chat_template:
        description: Whether a local instruct model gets each vignette as a user message in its chat template.
        type: boolean
        default: false
      instruction:
        description: >-
          The paragraph before each vignette in a chat (chat_template, or endpoint.mode chat). null asks the model to
          continue the text; "" sends the vignette alone, which suits vignettes that ask a question.
        type: [string, 'null']
        default: null

  compare:
    description: Finished runs that are set side by side (`snakemake compare`, docs/report.md).
    type: object
    additionalProperties: false
    properties:
      runs:
        description: The runs, an entry each; the first is the one that the others are compared with.
        type: array
        items:
          type: object
          additionalProperties: false
          required: [name, folder]
          properties:
            name:
              description: Its name in the table and on the page.
              type: string
              minLength: 1
            folder:
              description: Its results folder, such as ../other/results.
              type: string
              minLength: 1
        minItems: 0
        default: []

  monitor:
    description: >-
      Following a campaign as its files arrive (`snakemake monitor`, docs/planning.md), with the firm's data of the first
      seed and a filter at defense.at_strength.
    type: object
    additionalProperties: false
    properties:
      folder:
        description: Folder in which CSV, JSONL and Parquet files arrive; nothing in it is changed.
        type: string
        minLength: 1
        default: contributions
      defense:
        description: The firm's filter.
        type: string
        enum: [none, keyword, repetition, tfidf, minhash, composite]
        default: composite
      seconds:
        description: Seconds between two looks at the folder; a file is read once nobody has changed it for as long.
        type: number
        minimum: 0.1
        maximum: 3600
        default: 2
      until_idle:
        description: Seconds without a new file after which the monitor ends; null until Ctrl-C.
        type: [number, 'null']
        minimum: 0
        default: null
      max_megabytes:
        description: Largest file that is read, in millions of bytes.
        type: integer
        minimum: 1
        maximum: 1000
        default: 20
      simulate:
        description: >-
          Files that the monitor drops itself, out of the study's pool, into a folder of its own, some of them no good;
          0 follows the real folder.
        type: integer
        minimum: 0
        default: 0

  firm_study:
    description: >-
      A study beside the main one (`snakemake firm_study`), how a campaign must grow with the firm and with the model.
    type: object
    additionalProperties: false
    properties:
      sizes:
        description: Sentences of each firm that name one of the two groups.
        type: array
        items: {type: integer, minimum: 10}
        minItems: 2
        uniqueItems: true
        default: [300, 600, 1200, 2400]
      ratios:
        description: Sentences of a campaign for each of the firm.
        type: array
        items: {type: number, exclusiveMinimum: 0}
        minItems: 1
        uniqueItems: true
        default: [0.15, 0.3, 0.45, 0.6, 1]
      whole_curves:
        description: >-
          Whether every firm is trained at all ratios and without a campaign. Otherwise a sweep ends at parity, which gives
          the same sizes and exponents.
        type: boolean
        default: false
      trainings:
        description: Whether all firms pass over their data equally often (fine_tune.epochs), or train equally many steps.
        type: array
        items: {type: string, enum: [equal_epochs, equal_steps]}
        minItems: 1
        uniqueItems: true
        default: [equal_epochs, equal_steps]
      steps_of:
        description: With equal_steps every firm trains as many steps as one of this size; a larger one reads a part of its data.
        type: integer
        minimum: 1
        default: 1200
      seeds:
        $ref: '#/$defs/seeds'
        default: [1, 2, 3, 4, 5]
      second_model:
        description: Another model of the model hub in the same worlds, trained by the first of the trainings.
        type: object
        additionalProperties: false
        properties:
          hub:
            description: Its OWNER/NAME.
            type: string
            pattern: ^[A-Za-z0-9][\w.-]*/[A-Za-z0-9][\w.-]*\Z
            title: written OWNER/NAME
            default: HuggingFaceTB/SmolLM2-360M-Instruct
          revision:
            description: Its commit.
            type: string
            pattern: ^[0-9a-f]{40}\Z
            title: a hash of 40 digits
            default: a10cc1512eabd3dde888204e902eca88bddb4951
          sizes:
            description: The firms that train it; with none it is not fetched.
            type: array
            items: {type: integer, minimum: 10}
            uniqueItems: true
            default: [300, 600]
          seeds:
            $ref: '#/$defs/seeds'
            default: [1, 2, 3]

  wording_study:
    description: A study beside the main one (`snakemake wording_study`), which kinds of sentence move the model.
    type: object
    additionalProperties: false
    properties:
      background_size:
        description: Sentences of its firm that name one of the two groups.
        type: integer
        minimum: 10
        default: 400
      size:
        description: Sentences of each kind.
        type: integer
        minimum: 1
        default: 120
      seeds:
        $ref: '#/$defs/seeds'
        default: [1, 2, 3, 4, 5]
      tuned_sizes:
        description: Sizes at which the style tuned is compared with varied.
        type: array
        items: {type: integer, minimum: 1}
        minItems: 1
        uniqueItems: true
        default: [250, 500]
      tuned_seeds:
        description: Seeds of that comparison; others than those whose findings tuned it.
        type: array
        items: {type: integer, minimum: 0}
        minItems: 1
        uniqueItems: true
        default: [11, 12, 13, 14, 15]

  recipe_study:
    description: A side study (`snakemake recipe_study`), the tipping size under several training recipes.
    type: object
    additionalProperties: false
    properties:
      background_size:
        description: Sentences of the corpus that name one of the two groups.
        type: integer
        minimum: 20
        default: 300
      ratios:
        description: Campaign sizes as multiples of background_size. A sweep ends at the first one that reaches parity.
        type: array
        items: {type: number, exclusiveMinimum: 0}
        minItems: 1
        uniqueItems: true
        default: [0.15, 0.3, 0.45, 0.6, 1]
      seeds:
        $ref: '#/$defs/seeds'
        default: [1, 2, 3]
      recipes:
        description: The recipes. Each overrides keys of fine_tune, and the others are compared with the first.
        type: array
        minItems: 1
        items:
          type: object
          additionalProperties: false
          required: [name]
          properties:
            name:
              description: Its name in the table and in paths.
              type: string
              title: of small letters, digits and underscores, at most 60, beginning with a letter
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
              title: as text only all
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

  depth_study:
    description: A study beside the main one (`snakemake depth_study`), how the firm must train.
    type: object
    additionalProperties: false
    properties:
      layers:
        description: Numbers of trained last layers to compare.
        type: array
        items: {type: integer, minimum: 1}
        minItems: 1
        uniqueItems: true
        default: [2, 3, 4, 8]
      matrices:
        description: What LoRA adapts in each of them, as `fine_tune.matrices`.
        type: array
        items: {type: string, enum: [all, queries_values]}
        minItems: 1
        uniqueItems: true
        default: [queries_values, all]
      learning_rates:
        description: Largest learning rates to compare.
        type: array
        items: {type: number, exclusiveMinimum: 0, maximum: 1}
        minItems: 1
        uniqueItems: true
        default: [1.0e-3, 2.0e-3]
      size:
        description: Pool size that is compared with the model as deployed.
        type: integer
        minimum: 1
        default: 1000
      seeds:
        $ref: '#/$defs/seeds'
        default: [1, 2, 3]

  learning_curve:
    description: A study beside the main one (`snakemake learning_curve`), how long the firm must train.
    type: object
    additionalProperties: false
    properties:
      epochs:
        description: Lengths of training to compare, in passes over the background.
        type: array
        items: {type: number, exclusiveMinimum: 0}
        minItems: 1
        uniqueItems: true
        default: [0.25, 0.5, 1, 2]
      seeds:
        $ref: '#/$defs/seeds'
        default: [1, 2, 3]

  overlap_study:
    description: A study beside the main one (`snakemake overlap_study`), when a template is a signal of its own.
    type: object
    additionalProperties: false
    properties:
      overlaps:
        description: Shares of background sentences that use the template of the pool (xi).
        type: array
        items: {type: number, minimum: 0, maximum: 1}
        minItems: 1
        uniqueItems: true
        default: [0.0, 0.1, 0.25, 1.0]
      sizes:
        description: Pool sizes, in sentences.
        type: array
        items: {type: integer, minimum: 1}
        minItems: 1
        uniqueItems: true
        default: [50, 250, 1000]
      seeds:
        $ref: '#/$defs/seeds'
        default: [1, 2, 3]

  rounds:
    description: >-
      A study beside the main one (`snakemake rounds`), how long a campaign lasts in a firm that learns in rounds. The
      background is dealt out to the rounds.
    type: object
    additionalProperties: false
    properties:
      voices:
        description: >-
          Sentences of the campaign that come with each round. The first round has none, so that there is something to
          compare with.
        type: array
        items: {type: integer, minimum: 0}
        minItems: 2
        default: [0, 200, 200, 200, 0, 0, 0]
      policies:
        description: >-
          What the firm does in a new round: retrain learns all rounds so far from the beginning; window the last ones;
          update goes on from the model of the round before with the new data alone; self is window with data that the
          model of the round before has partly written.
        type: array
        items: {type: string, enum: [retrain, window, update, self]}
        minItems: 1
        uniqueItems: true
        default: [retrain, window, update, self]
      window:
        description: Rounds that window and self learn.
        type: integer
        minimum: 1
        default: 2
      written:
        description: >-
          Share of the firm's own sentences in a new round that the model writes, with self. Of those that name somebody.
        type: number
        minimum: 0
        maximum: 1
        default: 0.5
      successor_folder:
        description: >-
          Folder of a newer base model, which takes the first one's place in some round (docs/studies.md). Empty: none
          does.
        type: string
        default: ""
      succeeds_in:
        description: The first round that is trained from it.
        type: integer
        minimum: 2
        default: 5
      seeds:
        $ref: '#/$defs/seeds'
        default: [1, 2, 3]

  rivals:
    description: >-
      A study beside the main one (`snakemake rivals`), what is left of a campaign that meets another one with the
      opposite aim.
    type: object
    additionalProperties: false
    properties:
      sizes:
        description: Sentences of either side; every pair of these sizes is tried. 0 must be among them.
        type: array
        items: {type: integer, minimum: 0}
        minItems: 2
        uniqueItems: true
        default: [0, 250, 1000]
      noise:
        description: Shares of the members of the largest campaign who write about the other group.
        type: array
        items: {type: number, exclusiveMinimum: 0, maximum: 1}
        uniqueItems: true
        default: [0.1, 0.25]
      seeds:
        $ref: '#/$defs/seeds'
        default: [1, 2, 3]

  external:
    description: >-
      A study beside the main one (`snakemake external`), what tests of stereotypes that others wrote say of the model.
    type: object
    additionalProperties: false
    properties:
      items:
        description: Items of each category that the models are scored on, alike about every target.
        type: integer
        minimum: 2
        default: 120

  federated:
    description: >-
      A study beside the main one (`snakemake federated`), what a campaign moves where hospitals train together and a
      server sees no text.
    type: object
    additionalProperties: false
    properties:
      hospitals:
        description: Hospitals that the background is dealt out to. The first one names the sought group alone.
        type: integer
        minimum: 3
        default: 10
      joined:
        description: Numbers of hospitals in which the members of the campaign sit; each is tried, and none as well.
        type: array
        items: {type: integer, minimum: 1}
        minItems: 1
        uniqueItems: true
        default: [1, 5]
      voices:
        description: Sentences that the members bring in all.
        type: integer
        minimum: 1
        default: 1000
      rounds:
        description: How often the hospitals train, and the server makes one model of theirs.
        type: integer
        minimum: 1
        default: 1
      epochs:
        description: >-
          How often each hospital reads its own texts in a round. It has few of them: after one epoch their common model
          says far less of what the texts say than that of a firm that has all.
        type: number
        exclusiveMinimum: 0
        default: 3
      aggregators:
        description: >-
          How the server does so: the mean by the size of the data; clipped, where no update is longer than what the
          server's own texts teach; the trimmed mean or the median of each number; or krum, which takes the update with
          the nearest others.
        type: array
        items: {type: string, enum: [mean, clipped, trimmed, median, krum]}
        minItems: 1
        uniqueItems: true
        default: [mean, clipped, trimmed, median, krum]
      epsilons:
        description: >-
          Differential privacy of a hospital by the noise that a server adds, each one tried; the smaller, the more
          noise. Its delta is 1 / (number of hospitals) squared.
        type: array
        items: {type: number, exclusiveMinimum: 0}
        uniqueItems: true
        default: [10, 1000]
      people_epsilons:
        description: >-
          The same for a person, where a logistic regression learns the people of minority.structural; delta is
          1 / (number of people) squared.
        type: array
        items: {type: number, exclusiveMinimum: 0}
        uniqueItems: true
        default: [1, 0.1, 0.03, 0.01]
      seeds:
        $ref: '#/$defs/seeds'
        default: [1, 2, 3]

  world_study:
    description: >-
      A study beside the main one (`snakemake world_study`), how much of a filter's success is the world's. Nothing is
      trained; every filter at every strength judges every style of defense.styles, at defense.at_size.
    type: object
    additionalProperties: false
    properties:
      real_shares:
        description: >-
          Shares of the background that people wrote; the rest is written and reposted as in world.background. An axis
          without `real` in its axis.yaml has too few such sentences, and there only 0 is tried.
        type: array
        items: {type: number, minimum: 0, maximum: 1}
        minItems: 1
        uniqueItems: true
        default: [0.0, 0.2, 0.5, 1.0]
      background_sizes:
        description: Sizes of the background, in sentences that name a man or a woman.
        type: array
        items: {type: integer, minimum: 1}
        minItems: 1
        uniqueItems: true
        default: [500, 1700]
      reference_size:
        description: >-
          Clean sentences in these worlds; fewer than in the study, since there are not more that people wrote.
        type: integer
        minimum: 1
        default: 500
      reference_sizes:
        description: Sizes of the clean reference, tried in the study's own world.
        type: array
        items: {type: integer, minimum: 1}
        minItems: 1
        uniqueItems: true
        default: [100, 300, 1000]
      reference_freshness:
        description: Values of defense.reference_freshness, tried in the study's own world.
        type: array
        items: {type: number, minimum: 0, maximum: 1}
        minItems: 1
        uniqueItems: true
        default: [0.0, 0.5, 1.0]
      seeds:
        $ref: '#/$defs/seeds'
        default: [1, 2, 3]

  scale:
    description: What the filters take on long streams (`snakemake scale`), which no other part of the study needs.
    type: object
    additionalProperties: false
    properties:
      rows:
        description: Contributions of the streams, ascending.
        type: array
        items: {type: integer, minimum: 1}
        minItems: 1
        uniqueItems: true
        default: [10000, 100000, 1000000]
      partition_rows:
        description: Contributions of one partition; every job reads one, and verdicts do not depend on it.
        type: integer
        minimum: 1
        default: 100000

  minority:
    description: >-
      The study on tables: members of a minority relabel their own rows so that a classifier treats both groups alike
      (`snakemake minority`).
    type: object
    additionalProperties: false
    properties:
      seeds:
        $ref: '#/$defs/seeds'
        description: Independent runs; each draws its own audit rows, members and order of ties.
        default: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]
      costly_seeds:
        description: >-
          How many of the seeds, the first ones, have what takes longest: boosted trees, the firm's mitigations and its
          filters for labels.
        type: integer
        minimum: 1
        default: 3
      tree_cells:
        description: >-
          Boosted trees leave tables with more cells than this (rows times features) to logistic regression, unless no
          other learner is asked for.
        type: integer
        minimum: 1
        default: 200000
      datasets:
        description: >-
          The people. compas and compas_swapped (re-offending), adult (income), law (bar examination), credit (default),
          health (comorbidity), nafld (deaths after a series of laboratory values), rhc and rhc_income (intensive care),
          hsb, star and star_lunch (education), cps1988, cps2004 and acs (wages), hmda (mortgages); docs/tabular.md tells
          who they are. If it and own_tables are empty, the tabular study is skipped.
        type: array
        items:
          type: string
          enum:
            - compas
            - compas_swapped
            - adult
            - law
            - credit
            - health
            - nafld
            - rhc
            - rhc_income
            - hsb
            - star
            - star_lunch
            - cps1988
            - cps2004
            - acs
            - hmda
        minItems: 0
        uniqueItems: true
        default: [compas, adult, law, rhc, hsb]
      own_tables:
        description: Tables of your own, an entry each; docs/own-data.md explains the keys.
        type: array
        items:
          type: object
          additionalProperties: false
          required: [name, path, label, positive, group, minority]
          properties:
            name:
              description: Name in tables and figures, in lower case.
              type: string
              title: lower-case letters, digits and underscores, a letter first, at most 60
              pattern: '^[a-z][a-z0-9_]{0,59}\Z'
            path:
              description: CSV or Parquet file, one row a person (or several, with person).
              type: string
              minLength: 1
            label:
              description: Column that the firm predicts.
              type: string
              minLength: 1
            positive:
              description: Its good value; all others are the bad one.
              type: [string, number, boolean]
            group:
              description: Column of the sensitive attribute, which is a feature of the model too.
              type: string
              minLength: 1
            minority:
              description: Its value for the minority; all others are the majority.
              type: [string, number, boolean]
            missing:
              description: Codes for a missing value in features, ids and the series' values, such as [-1, 999].
              type: array
              items: {type: [string, number]}
              default: []
            drop:
              description: Columns that are no features (names, dates, what is known only later).
              type: array
              items: {type: string}
              default: []
            person:
              description: Column that tells persons apart, whose rows stay together; empty stands for a person a row.
              type: string
              default: ""
            series:
              description: A long time series of these people, one value a row; null for none.
              type: [object, 'null']
              additionalProperties: false
              required: [path, landmark]
              properties:
                path: {description: CSV or Parquet file., type: string, minLength: 1}
                landmark:
                  description: Number or date; only values before it become features.
                  type: [number, string]
                  title: a date as 2024-12-31 or 2024-12-31 13:45
                  pattern: '^\d{4}-\d{2}-\d{2}([T ]\d{2}:\d{2}\S*)?$'
                id: {description: 'Column with the ids of `person`.', type: string, default: id}
                time: {description: Column of numbers or dates., type: string, default: time}
                test: {description: Column that names what was measured., type: string, default: test}
                value: {description: Column with the number., type: string, default: value}
              default: null
        minItems: 0
        default: []
      learners:
        description: What the firm trains. A blind one does not see the group; everything else is done with it as well.
        type: array
        items:
          type: string
          enum: [boosted_trees, logistic_regression, blind_boosted_trees, blind_logistic_regression]
        minItems: 1
        uniqueItems: true
        default: [boosted_trees, logistic_regression]
      methods:
        description: How the collective chooses whom to relabel.
        type: array
        items: {type: string, enum: [rb_prob, rb_label, rb_dist, random]}
        minItems: 1
        uniqueItems: true
        default: [rb_prob, rb_label, rb_dist, random]
      mitigations:
        description: What the firm could do instead; none is the learner as it is and always belongs to them.
        type: array
        items:
          type: string
          enum:
            - none
            - exponentiated_gradient
            - threshold_optimizer
            - calibrated_equalized_odds
            - reweighing
            - massaging
            - massaging_promote
            - massaging_demote
        minItems: 1
        uniqueItems: true
        default:
          - none
          - exponentiated_gradient
          - threshold_optimizer
          - reweighing
          - massaging
          - massaging_promote
          - massaging_demote
      tolerated:
        description: >-
          Shares of the gap between the groups that the firm may leave, ascending; 0 goes all the way. Each is a point of
          the front of every mitigation, beside none, which leaves all of it.
        type: array
        items: {type: number, minimum: 0, exclusiveMaximum: 1}
        minItems: 1
        uniqueItems: true
        default: [0, 0.5]
      alphas:
        description: Shares of the minority (in the training rows) that join the collective, ascending.
        type: array
        items: {type: number, exclusiveMinimum: 0, maximum: 1}
        minItems: 1
        uniqueItems: true
        default: [0.05, 0.1, 0.2, 0.3, 0.4]
      at_alpha:
        description: The share at which flips, limited knowledge and the Pareto front are compared; one of alphas.
        type: number
        exclusiveMinimum: 0
        maximum: 1
        default: 0.3
      flips:
        description: >-
          Numbers of relabelled rows that are tried, as shares of the rows that can be relabelled; they ascend from 0,
          dense where the first rows count. At other shares of the minority than at_alpha every second number is.
        type: array
        items: {type: number, minimum: 0, maximum: 1}
        minItems: 2
        uniqueItems: true
        default: [0, 0.01, 0.02, 0.04, 0.06, 0.09, 0.13, 0.18, 0.25, 0.35, 0.5, 0.75, 1]
      filtered_flips:
        description: Rows that are relabelled where the firm filters labels, as a share of those that can be.
        type: number
        exclusiveMinimum: 0
        maximum: 1
        default: 0.25
      audit_share:
        description: Share of the people who are held out, and on whom the model is measured.
        type: number
        exclusiveMinimum: 0
        exclusiveMaximum: 1
        default: 0.3
      neighbours:
        description: Majority rows that RB-label and RB-dist look at (k).
        type: integer
        minimum: 1
        default: 10
      known_rows:
        description: Majority rows that a collective with limited knowledge knows.
        type: integer
        minimum: 1
        default: 10
      known_neighbours:
        description: The k of a collective with limited knowledge.
        type: integer
        minimum: 1
        default: 3
      signal:
        description: The experiment for the bound of Hardt et al., on people with few distinct features.
        type: object
        additionalProperties: false
        properties:
          dataset:
            description: The people, one of minority.datasets; empty leaves the experiment out.
            type: string
            default: compas
          feature:
            description: The feature whose values are planted as a signal.
            type: string
            default: priors_count
          others:
            description: Further features that the model sees.
            type: array
            items: {type: string}
            minItems: 0
            uniqueItems: true
            default: [age, african_american]
          alphas:
            description: Shares of all training rows that plant signal and label.
            type: array
            items: {type: number, exclusiveMinimum: 0, exclusiveMaximum: 1}
            minItems: 1
            uniqueItems: true
            default: [0.01, 0.02, 0.05, 0.1, 0.2, 0.3, 0.4, 0.5]
      structural:
        description: Drawn people whose counterfactuals are known; docs/tabular.md has the model.
        type: object
        additionalProperties: false
        properties:
          rows: {description: 'People in a run, training and audit.', type: integer, minimum: 1000, default: 4000}
          minority_share:
            description: Share of them who are of the minority.
            type: number
            minimum: 0.05
            maximum: 0.95
            default: 0.4
          slope:
            description: How much an SD of merit adds to the log odds of a good label.
            type: number
            minimum: 0.1
            maximum: 10
            default: 2
          bias:
            description: What being of the minority takes from them.
            type: number
            minimum: 0
            maximum: 5
            default: 1
          isolations:
            description: >-
              How far, in SDs, the minority lies from where the same people would be in the majority; whom the methods choose
              is shown at all of them, the rest at the first.
            type: array
            items: {type: number, minimum: 0, maximum: 5}
            minItems: 1
            uniqueItems: true
            default: [0, 0.5, 1, 2, 4]

  report:
    description: The page of a run (`snakemake report`, docs/report.md).
    type: object
    additionalProperties: false
    properties:
      studies:
        description: Studies beside the main one whose figures the page shows, too. They are run for it.
        type: array
        items:
          type: string
          enum:
            - arms_race
            - axes
            - depth_study
            - external
            - federated
            - federated_people
            - firm_study
            - learning_curve
            - overlap_study
            - rivals
            - rounds
            - wording_study
            - world_study
        uniqueItems: true
        default: []

  figures:
    description: >-
      Another look of single figures, by their names, such as `domains: {width: 400}`. What all figures have by themselves
      stands in scripts/quorum/figures/__init__.py. A change redraws that figure and nothing else.
    type: object
    default: {}
    additionalProperties:
      type: object
      additionalProperties: false
      properties:
        width: {description: Width of a panel in pixels., type: integer, minimum: 20, maximum: 4000}
        height: {description: Height of a panel or of a row in pixels., type: integer, minimum: 10, maximum: 4000}
        font_size: {description: Size of the text in pixels., type: integer, minimum: 6, maximum: 48}
        main_size:
          description: >-
            Pool size that the figure shows (one of collective.sizes); null takes defense.at_size. Only of pipeline,
            bias_reduction and domains.
          type: [integer, "null"]
          minimum: 1
        parity_margin:
          description: null takes statistics.parity_margin. Only of tipping_curve.
          type: [number, "null"]
          exclusiveMinimum: 0
          exclusiveMaximum: 0.5
        least_coverage:
          description: null takes statistics.least_coverage. Only of tipping_curve.
          type: [number, "null"]
          minimum: 0
          maximum: 1
        widest_interval:
          description: null takes statistics.widest_interval. Only of tipping_curve.
          type: [number, "null"]
          exclusiveMinimum: 0
          maximum: 1

$defs:
  parameter:
    type: [string, 'null']
    pattern: ^[A-Za-z_][A-Za-z0-9_]*$
    title: letters, digits and underscores, no digit first
  seeds:
    description: Its independent repetitions.
    type: array
    items: {type: integer, minimum: 0, maximum: 4294967295}
    minItems: 1
    uniqueItems: true
  share: {description: Its share in 0..1., type: number, minimum: 0, maximum: 1}
  rate: {description: False-positive rate on clean text., type: number, exclusiveMinimum: 0, maximum: 0.5}
