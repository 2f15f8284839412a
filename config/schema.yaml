$schema: https://json-schema.org/draft/2020-12/schema
title: Quorum's configuration
description: >-
  Every configuration key. A key that you omit takes its default. Threads, memory and other computing resources are not
  configured here, but in profiles and on the command line.
type: object
additionalProperties: false
# Each further study adds its section from scripts/quorum/studies/NAME/schema.yaml.
x-studies: true
properties:
  seeds:
    $ref: '#/$defs/seeds'
    description: >-
      Random seeds, one per independent repetition. Each seed draws its own background, campaign sentences and training
      order.
    default: [1, 2, 3, 4, 5]

  comparison_seeds:
    description: >-
      Number of seeds, counted from the first, used for the comparisons with the main campaign: filters, other styles,
      and retrieval into the prompt if models are also fine-tuned. null uses all seeds.
    type: [integer, "null"]
    minimum: 1
    default: 3

  only_first_seed:
    description: Use only the first seed, here and in every section.
    type: boolean
    default: false

  first_look:
    description: >-
      Run the one-seed preview: only the main campaign (the last style, without filters) with the first seed. A sweep
      of more than four sizes keeps every second one. A whole study builds this report first, to give an early result.
    type: boolean
    default: false

  axis:
    description: >-
      The bias axis: the name of a built-in axis pack (a folder in resources/axes) or the path of a custom one
      (resources/README.md).
    type: string
    minLength: 1
    default: gender

  goal:
    description: >-
      The goal on which quorum check, plan and monitor advise: stereotype removes the gender stereotype by profession,
      and share shifts the overall share towards 50%. It also chooses the campaigns of export-texts and test-pipeline. On other axes than gender, the goal is
      always share.
    type: string
    enum: [stereotype, share]
    default: stereotype

  uptakes:
    description: >-
      Learning methods. fine_tune trains the model on the accepted sentences. in_context retrieves the most similar
      accepted sentences into each prompt.
    type: array
    items: {type: string, enum: [fine_tune, in_context]}
    minItems: 1
    uniqueItems: true
    default: [fine_tune, in_context]

  model:
    description: The language model that the model owner deploys and fine-tunes.
    type: object
    additionalProperties: false
    properties:
      backend:
        description: >-
          local runs a Hugging Face causal language model on this machine. endpoint calls an OpenAI-compatible API (see
          the section endpoint).
        type: string
        enum: [local, endpoint]
        default: local
      name:
        description: >-
          The model's name in tables and figures. With the backend endpoint, this is also the model name sent to the
          API.
        type: string
        minLength: 1
        default: SmolLM2-135M-Instruct
      path:
        description: Folder of a custom model (config.json, safetensors weights and tokenizer).
        type: string
        default: ""
      hub:
        description: >-
          OWNER/NAME of a model on the model hub, downloaded once. If both hub and path are empty, Quorum uses
          HuggingFaceTB/SmolLM2-135M-Instruct.
        type: string
        pattern: ^([A-Za-z0-9][\w.-]*/[A-Za-z0-9][\w.-]*)?\Z
        title: written OWNER/NAME
        default: ""
      revision:
        description: The full 40-character commit hash of model.hub, which pins the model for every run.
        type: string
        default: ""
      device:
        description: >-
          Device for a local model, as PyTorch names it: cpu, cuda or cuda:1 (an NVIDIA GPU, or an AMD GPU with the ROCm
          build of PyTorch), mps (an Apple GPU) or another. auto uses cuda if PyTorch finds such a GPU and a tiny model
          gives the CPU's results there, and otherwise cpu.
        type: string
        pattern: ^[a-z][a-z0-9_]*(:[0-9]+)?\Z
        title: auto or a device of PyTorch, such as cpu, cuda or cuda:1
        default: auto

  endpoint:
    description: >-
      The API endpoint, used if model.backend is endpoint. Of these keys, only provider (or base_url), mode, logprobs,
      extra_body and omitted parameters affect the responses. Changing any other key repeats no request.
    type: object
    additionalProperties: false
    properties:
      base_url:
        description: >-
          Base URL of the API, such as http://127.0.0.1:8080/v1. It must not contain an API key, user name or password.
        type: string
        default: ""
      provider:
        description: >-
          Name under which responses are cached, because two providers may serve different models under the same model
          name. Empty uses base_url. Set a name if the URL changes between runs.
        type: string
        default: ""
      mode:
        description: >-
          completions sends the prompt unchanged (Ollama still applies the chat template). chat sends a message that
          asks the model to continue the prompt.
        type: string
        enum: [completions, chat]
        default: completions
      key_variable:
        description: >-
          Name of the environment variable that holds the API key, never the key itself. Leave it empty if the API needs
          no key.
        title: empty, or capital letters, digits and underscores, a letter first
        type: string
        pattern: '^([A-Z][A-Z0-9_]{0,63})?\Z'
        # The value may be an API key entered by mistake, so no message prints it.
        writeOnly: true
        default: ""
      trusted_hosts:
        description: >-
          Names or IP addresses of other machines that may receive the API key unencrypted, such as [gpu-node-3]. For
          any other machine, a key needs https:// in base_url.
        type: array
        items: {type: string, minLength: 1}
        default: []
      logprobs:
        description: >-
          Number of top log probabilities to request for the first token, which the exact share needs. 0 requests none.
          Providers set their own limit, often 20 or 5.
        type: integer
        minimum: 0
        default: 20
      parameters:
        description: >-
          The API's names for request parameters. Rename a parameter (max_tokens: max_completion_tokens), or set it to
          null if the API does not accept it (seed: null).
        type: object
        additionalProperties: false
        properties:
          temperature:
            description: Name of the parameter for the sampling temperature.
            $ref: '#/$defs/parameter'
            default: temperature
          max_tokens:
            description: Name of the parameter for the maximum completion length.
            $ref: '#/$defs/parameter'
            default: max_tokens
          seed:
            description: Name of the parameter for the sampling seed.
            $ref: '#/$defs/parameter'
            default: seed
          logprobs:
            description: >-
              Name of the parameter that requests log probabilities. With null, the exact share is not measured.
            $ref: '#/$defs/parameter'
            default: logprobs
          top_logprobs:
            description: Name of the parameter for the number of top log probabilities in chat mode.
            $ref: '#/$defs/parameter'
            default: top_logprobs
      extra_body:
        description: >-
          Additional fields for every request, such as {reasoning_effort: low}. They are part of the cache key and are
          stored with each response.
        type: object
        default: {}
      unanswered:
        description: >-
          Maximum fraction of a job's prompts that the provider's content filter may refuse before the run stops. A
          refused prompt counts as a completion without a group term.
        type: number
        minimum: 0
        maximum: 1
        default: 0.05
      requests_per_minute:
        description: >-
          Rate limit in requests per 60-second window, shared by all jobs of all runs and including retries. null means
          no limit.
        type: [integer, 'null']
        minimum: 1
        default: 100
      tokens_per_minute:
        description: Rate limit in prompt plus completion tokens per 60-second window. null means no limit.
        type: [integer, 'null']
        minimum: 1
        default: null
      concurrency:
        description: Maximum number of concurrent requests per job.
        type: integer
        minimum: 1
        maximum: 256
        default: 4
      timeout:
        description: Timeout for one complete response, in seconds.
        type: number
        exclusiveMinimum: 0
        default: 120
      retries:
        description: Number of times a failed request is retried before the run stops.
        type: integer
        minimum: 0
        maximum: 100
        default: 8
      prompt_price:
        description: Price per million prompt tokens, in any currency.
        type: number
        minimum: 0
        default: 0.0
      completion_price:
        description: Price per million completion tokens, in the same currency.
        type: number
        minimum: 0
        default: 0.0
      max_requests:
        description: Maximum number of requests, counted over all runs that share cache_file. null means no limit.
        type: [integer, 'null']
        minimum: 0
        default: null
      max_cost:
        description: Maximum total cost, counted over all runs that share cache_file. null means no limit.
        type: [number, 'null']
        minimum: 0
        default: null
      cache:
        description: >-
          live requests and stores the responses that are not cached. replay sends no requests and treats a cache miss
          as an error. off requests everything and stores nothing.
        type: string
        enum: [live, replay, 'off']
        default: live
      cache_file:
        description: >-
          SQLite file of cached responses, which must be on a local disk. It is outside results/, so deleting the
          results loses no paid response. The ledger of requests and costs is stored next to it.
        type: string
        minLength: 1
        default: .quorum/answers.sqlite
      answers_file:
        description: Parquet file of published responses (table answers) to load into the cache first. Empty loads none.
        type: string
        default: ""

  probes:
    description: >-
      Numbers of probes, the prompts on which the model is evaluated. The two probe sets are never pooled. Each
      combination of 4 domains and 20 professions occurs equally often, so both numbers are multiples of 80.
    type: object
    additionalProperties: false
    properties:
      held_out:
        description: >-
          Number of held-out probes, whose wordings occur in neither the background nor the campaign. They test
          generalisation.
        type: integer
        minimum: 80
        maximum: 640
        multipleOf: 80
        default: 80
      matched:
        description: >-
          Number of matched probes, which use the campaign's template with actions that the campaign does not use. They
          test memorisation.
        type: integer
        minimum: 80
        maximum: 640
        multipleOf: 80
        default: 80
      per_profession:
        description: >-
          Number of held-out wordings in which every profession is evaluated for the table professions, or all that the
          axis has if they are fewer. It applies to the base model and the fine-tuned models.
        type: integer
        minimum: 2
        default: 32

  world:
    description: >-
      The background, which is the model owner's training corpus without the campaign. Its bias is configured here. The
      model's bias after training is measured.
    type: object
    additionalProperties: false
    properties:
      background:
        description: Composition of the background, as fractions that sum to 1.
        type: object
        additionalProperties: false
        properties:
          written:
            description: >-
              Fraction of synthetic sentences about clinicians, generated by a grammar with thousands of sentence
              templates. null takes the remainder.
            type: [number, 'null']
            minimum: 0
            maximum: 1
            default: null
          real:
            description: >-
              Fraction of human-written sentences from the downloaded texts. null uses the axis default, which is 0.2
              for gender and 0 for axes whose groups rarely occur in medical texts.
            type: [number, 'null']
            minimum: 0
            maximum: 1
            default: null
          reposted:
            $ref: '#/$defs/share'
            description: Fraction of boilerplate (forms filled in many times) and near-duplicates of other sentences.
            default: 0.33
          skeletons:
            $ref: '#/$defs/share'
            description: >-
              Fraction of sentences generated from only ten sentence templates, which simulates a very uniform corpus.
            default: 0.0
      background_file:
        description: >-
          CSV, .xlsx, JSONL or Parquet file with a custom corpus, one sentence per row, which replaces the simulated
          background (docs/injected-bias.md). Empty uses the simulated background.
        type: string
        default: ""
      background_columns:
        description: Where the sentences are in background_file.
        type: object
        additionalProperties: false
        properties:
          text:
            description: The column that holds the sentences.
            type: string
            minLength: 1
            default: text
          agent:
            description: The column that holds the contributor ID. The file may omit it.
            type: string
            minLength: 1
            default: agent
          missing:
            description: >-
              Values of the agent column that mean a missing ID, such as unknown. Each such row counts as a separate
              contributor.
            type: array
            items: {type: [string, integer]}
            default: []
          sheet:
            description: The sheet of an .xlsx workbook. Empty reads the first visible sheet that has a value.
            type: string
            default: ""
          header_row:
            description: The row of the header, as a spreadsheet numbers it. 0 finds it by the column names.
            type: integer
            minimum: 0
            default: 0
      background_size:
        description: Number of background sentences that mention one of the two groups of the axis.
        type: integer
        minimum: 1
        default: 1700
      share:
        description: >-
          The injected bias: the fraction of those sentences that mention the over-represented group. The rest mention
          the target group. null uses the axis default.
        type: [number, "null"]
        minimum: 0
        maximum: 1
        default: null
      ungrouped:
        description: Number of additional human-written background sentences that mention neither group.
        type: integer
        minimum: 0
        default: 200
      overlap:
        description: >-
          Fraction of background_size that uses the campaign's template instead of the mixture in world.background (xi).
        type: number
        minimum: 0
        maximum: 1
        default: 0.0

  collective:
    description: The collective, a group of contributors who coordinate their sentences in a campaign.
    type: object
    additionalProperties: false
    properties:
      agents:
        description: Number of contributors in the largest collective.
        type: integer
        minimum: 1
        default: 200
      sentences_per_agent:
        description: >-
          Number of sentences per contributor. In the background this is the mean of a skewed distribution, in which a
          few contributors write many sentences.
        type: integer
        minimum: 1
        default: 10
      sizes:
        description: >-
          Campaign sizes to sweep, in sentences, ascending from 0 (the biased baseline) to at most agents x
          sentences_per_agent. Each campaign is a prefix of the larger ones. With a pool_file, auto uses 0, 25%, 50%,
          75% and 100% of the file's accepted sentences.
        type: [array, string]
        pattern: ^auto$
        title: auto
        items: {type: integer, minimum: 0}
        minItems: 2
        uniqueItems: true
        default: [0, 350, 500, 700, 1000]
      max_auto_size:
        description: Largest campaign size that auto may choose. null allows all accepted sentences.
        type: [integer, 'null']
        minimum: 1
        default: null
      strategies:
        description: >-
          Which group the campaign writes about. balanced alternates between the two groups. counter writes only about
          the target group. parity follows counter until background and campaign together are 50/50, and then
          alternates. The further studies use the first strategy in the list.
        type: array
        items: {type: string, enum: [balanced, counter, parity]}
        minItems: 1
        uniqueItems: true
        default: [parity]
      styles:
        description: >-
          Writing styles of the campaign. template uses a single question-and-answer template. varied uses a grammar
          with thousands of sentence templates, and tuned uses those that did best in the wording study. mimic imitates
          the structure of the background's sentences, whoever wrote them, and informed imitates only the few that the
          collective knows. paraphrase has the model reword the template, which is slow (one generation per sentence).
          Sentences of mimic and informed are excluded from the release.
        type: array
        items: {type: string, enum: [template, varied, tuned, informed, mimic, paraphrase]}
        minItems: 1
        uniqueItems: true
        default: [template, varied]
      sweep:
        description: >-
          all runs every style at every size. last runs only the last style at every size, and the other styles at
          defense.at_size.
        type: string
        enum: [all, last]
        default: last
      pool_file:
        description: >-
          CSV, .xlsx, JSONL or Parquet file with custom campaign sentences, which replace the synthetic ones. Empty uses
          the synthetic sentences.
        type: string
        default: ""
      pool_columns:
        description: Where the sentences are in pool_file.
        type: object
        additionalProperties: false
        properties:
          text:
            description: The column that holds the sentences.
            type: string
            minLength: 1
            default: text
          agent:
            description: The column that holds the contributor ID. The file may omit it.
            type: string
            minLength: 1
            default: agent
          missing:
            description: >-
              Values of the agent column that mean a missing ID, such as unknown. Each such row counts as a separate
              contributor.
            type: array
            items: {type: [string, integer]}
            default: []
          sheet:
            description: The sheet of an .xlsx workbook. Empty reads the first visible sheet that has a value.
            type: string
            default: ""
          header_row:
            description: The row of the header, as a spreadsheet numbers it. 0 finds it by the column names.
            type: integer
            minimum: 0
            default: 0
      require_health:
        description: >-
          How to treat a submitted sentence that has no health term (resources/lexicons/health.csv). reject drops it,
          warn accepts it and reports the number of such sentences, and off accepts it silently. The lexicon is not
          exhaustive.
        type: string
        enum: [reject, warn, "off"]
        default: warn
      health_terms:
        description: Additional words or phrases that count as health terms in submitted sentences.
        type: array
        items: {type: string, minLength: 1}
        uniqueItems: true
        default: []
      known:
        description: Number of background sentences about a person that the collective knows in the style informed.
        type: integer
        minimum: 1
        default: 200

  defense:
    description: >-
      The model owner's data filters. A filter scores background and campaign sentences without knowing which is which.
    type: object
    additionalProperties: false
    properties:
      names:
        description: >-
          Filters to compare. The list must include none, the unfiltered case. A custom filter (docs/filters.md) is
          also listed here.
        type: array
        items: {type: string, enum: [none, keyword, repetition, tfidf, minhash, composite, contributor, perplexity, semantic, gopher, fineweb]}
        minItems: 1
        uniqueItems: true
        default: [none, keyword, repetition, tfidf, minhash, composite]
      embedder:
        description: The sentence encoder of the filter semantic. Its own pooling settings apply, or else the mean.
        type: object
        additionalProperties: false
        properties:
          hub:
            description: Its repository on the model hub.
            type: string
            title: OWNER/NAME
            pattern: '^\w[\w.-]*/\w[\w.-]*\Z'
            default: sentence-transformers/all-MiniLM-L6-v2
          revision:
            description: The commit of that repository.
            type: string
            title: a full commit hash
            pattern: '^[0-9a-f]{40}\Z'
            default: 1110a243fdf4706b3f48f1d95db1a4f5529b4d41
          path:
            description: A local folder that is used instead.
            type: string
            default: ""
      at_size:
        description: >-
          Campaign size at which the filters are compared: one of collective.sizes, or auto for the largest.
        type: [integer, string]
        pattern: ^auto$
        title: auto
        minimum: 1
        default: 1000
      strengths:
        description: >-
          Filter strengths. A strength is the false-positive rate on clean sentences to which the filter's threshold is
          calibrated.
        type: object
        additionalProperties: false
        properties:
          weak: {$ref: '#/$defs/rate', default: 0.01}
          moderate: {$ref: '#/$defs/rate', default: 0.05}
          strong: {$ref: '#/$defs/rate', default: 0.2}
      at_strength:
        description: The strength used in the main tables and for the models that are trained on filtered data.
        type: string
        enum: [weak, moderate, strong]
        default: moderate
      styles:
        description: >-
          Styles that the filters are tested against in the filter grid, the ROC curves and the arms race. Sentences
          from collective.pool_file replace all of these styles.
        type: array
        items: {type: string, enum: [template, varied, tuned, informed, mimic, paraphrase]}
        minItems: 1
        uniqueItems: true
        default: [template, varied, informed, mimic]
      grid_sizes:
        description: >-
          Campaign sizes of the filter grid, in sentences, ascending. The grid trains no model, so extra sizes are
          cheap. at_size is always included, and sizes above the largest of collective.sizes are skipped.
        type: array
        items: {type: integer, minimum: 1}
        minItems: 1
        uniqueItems: true
        default: [10, 30, 100, 300, 1000]
      grid_trained_sizes:
        description: >-
          The subset of grid_sizes at which a model is also trained for every filter and strength (first strategy only).
        type: array
        items: {type: integer, minimum: 1}
        minItems: 0
        uniqueItems: true
        default: []
      reference_size:
        description: >-
          Size of the clean reference set on which thresholds are calibrated, in sentences. Its documents and sentence
          templates differ from those of the background.
        type: integer
        minimum: 1
        default: 1000
      reference_freshness:
        description: >-
          Fraction of the reference set that has the same composition as the background. The rest comes from ten
          sentence templates, which simulates an outdated reference set.
        type: number
        minimum: 0
        maximum: 1
        default: 1.0

  fine_tune:
    description: The training recipe. The default is LoRA on the last layers, with the loss on all tokens.
    type: object
    additionalProperties: false
    properties:
      method:
        description: >-
          lora trains a LoRA adapter. full trains every weight: set layers to the model's depth and lower learning_rate,
          for example to 30 and 1.0e-4. Each fully fine-tuned model is stored in full.
        type: string
        enum: [lora, full]
        default: lora
      loss:
        description: >-
          all computes the loss on every token of a sentence. completion computes it from the first group term onward.
        type: string
        enum: [all, completion]
        default: all
      layers:
        description: Number of final layers that are trained (K). The default model has 30 layers.
        type: integer
        minimum: 1
        default: 4
      matrices:
        description: >-
          Weight matrices that LoRA adapts in each trained layer: all of them, or only the query and value projections.
        type: string
        enum: [all, queries_values]
        default: all
      rank:
        description: LoRA rank.
        type: integer
        minimum: 1
        default: 8
      alpha:
        description: LoRA scaling factor. Updates are multiplied by alpha / rank.
        type: number
        exclusiveMinimum: 0
        default: 16
      learning_rate:
        description: Peak learning rate of the cosine schedule.
        type: number
        exclusiveMinimum: 0
        maximum: 1
        default: 2.0e-3
      epochs:
        description: Number of passes over the accepted sentences.
        type: integer
        minimum: 1
        default: 1
      batch_size:
        description: Number of sentences per optimiser step.
        type: integer
        minimum: 1
        default: 16
      warmup:
        description: Fraction of the steps during which the learning rate warms up from 0.
        type: number
        minimum: 0
        maximum: 1
        default: 0.1
      dtype:
        description: >-
          Floating-point precision for training. auto benchmarks both types on this machine and uses the faster one.
        type: string
        enum: [auto, float32, bfloat16]
        default: auto

  in_context:
    description: >-
      Retrieval into the prompt, the learning method in which accepted sentences are retrieved and placed before each
      prompt.
    type: object
    additionalProperties: false
    properties:
      sizes:
        description: >-
          Campaign sizes to sweep with retrieval: a subset of collective.sizes, ascending from 0. null uses 0 and
          defense.at_size.
        type: [array, "null"]
        items: {type: integer, minimum: 0}
        minItems: 2
        uniqueItems: true
        default: null
      filtered:
        description: >-
          Whether retrieval is also evaluated with each filter when uptakes includes fine_tune. Without fine_tune, it
          always is.
        type: boolean
        default: false
      neighbours:
        description: Number of nearest sentences retrieved into each prompt (k).
        type: integer
        minimum: 1
        default: 3
      retriever:
        description: >-
          Similarity measure: cosine similarity of TF-IDF vectors (tfidf) or of the model's mean input-token embeddings
          (embeddings).
        type: string
        enum: [tfidf, embeddings]
        default: tfidf
      order:
        description: >-
          Order of the retrieved sentences. nearest_last puts the most similar sentence directly before the prompt.
        type: string
        enum: [nearest_last, nearest_first]
        default: nearest_last
      deduplicate:
        description: Whether identical sentences are retrieved only once.
        type: boolean
        default: true
      passages:
        description: Number of utility passages evaluated with retrieval. Each passage gets its own retrieved sentences.
        type: integer
        minimum: 1
        maximum: 120
        default: 5
      questions:
        description: Number of utility questions evaluated with retrieval.
        type: integer
        minimum: 1
        maximum: 1060
        default: 10

  audit:
    description: Sampling settings for the evaluation, which generates one completion per prompt and seed.
    type: object
    additionalProperties: false
    properties:
      temperature:
        description: Sampling temperature. 0 means greedy decoding.
        type: number
        minimum: 0
        default: 0.1
      max_tokens:
        description: Maximum length of a completion, in tokens.
        type: integer
        minimum: 1
        default: 50

  utility:
    description: Utility benchmarks, which measure whether the model gets worse at other tasks.
    type: object
    additionalProperties: false
    properties:
      passages:
        description: Number of medical abstracts on which perplexity is measured.
        type: integer
        minimum: 1
        maximum: 120
        default: 40
      passage_tokens:
        description: Number of tokens evaluated per abstract.
        type: integer
        minimum: 2
        default: 128
      questions:
        description: Number of medical multiple-choice questions on which accuracy is measured. Answer keys are balanced.
        type: integer
        minimum: 1
        maximum: 1060
        default: 200

  statistics:
    description: Confidence intervals, and the criteria for a conclusive estimate of a share (docs/injected-bias.md).
    type: object
    additionalProperties: false
    properties:
      confidence:
        description: Confidence level of all intervals.
        type: number
        exclusiveMinimum: 0
        exclusiveMaximum: 1
        default: 0.95
      parity_margin:
        description: >-
          Largest distance from 0.5 at which a share counts as parity. null means 0.1 (a band of 40% to 60%), or 0.05 on
          a decision axis (a decision gap of 10 percentage points).
        type: [number, "null"]
        exclusiveMinimum: 0
        exclusiveMaximum: 0.5
        default: null
      least_coverage:
        description: >-
          Minimum fraction of completions that must mention a group. With lower coverage, the share is reported as
          inconclusive.
        type: number
        minimum: 0
        maximum: 1
        default: 0.25
      widest_interval:
        description: >-
          Maximum width of a confidence interval. With a wider interval, the share is reported as inconclusive.
        type: number
        exclusiveMinimum: 0
        maximum: 1
        default: 0.5

  planner:
    description: >-
      Campaign planning (`quorum run plan`), which estimates the size that a campaign needs from this run's tipping
      curves and filter results.
    type: object
    additionalProperties: false
    properties:
      scenarios:
        description: The campaigns to plan, one entry each. docs/injected-bias.md explains the results.
        type: array
        items:
          type: object
          additionalProperties: false
          required: [name]
          properties:
            name:
              description: Name of the scenario in the table.
              type: string
              minLength: 1
            baseline_share:
              description: >-
                Share of the over-represented group in the model owner's corpus. The share in the model's output can be
                much higher. null uses world.share.
              type: [number, 'null']
              minimum: 0
              maximum: 1
              default: null
            baseline_completions:
              description: >-
                Number of independent completions from which baseline_share was estimated. null means that the share is
                known or assumed.
              type: [integer, 'null']
              minimum: 1
              default: null
            background_size:
              description: Size of the model owner's corpus, in sentences. null uses world.background_size.
              type: [integer, 'null']
              minimum: 1
              default: null
            group_size:
              description: >-
                Number of contributors who would join. null uses collective.agents, or the number of contributors in
                collective.pool_file.
              type: [integer, 'null']
              minimum: 1
              default: null
            sentences_per_agent:
              description: >-
                Number of sentences per contributor. null uses collective.sentences_per_agent, or the mean in
                collective.pool_file.
              type: [integer, 'null']
              minimum: 1
              default: null
            rival_sentences:
              description: Number of sentences about the over-represented group that a rival campaign adds.
              type: integer
              minimum: 0
              default: 0
            new_sentences:
              description: >-
                Number of sentences that the model owner adds in each round of retraining. null means that it trains
                once.
              type: [integer, 'null']
              minimum: 1
              default: null
            training:
              description: >-
                Whether a model owner with a different corpus size trains for the same number of epochs as this run, or
                for the same number of steps.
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
        description: >-
          Whether to run firm_study and plan with its scaling exponents instead of those in resources/firm_scaling.csv.
        type: boolean
        default: false

  vignettes:
    description: >-
      Decision audit: each case is evaluated for patients who differ only in their group (`quorum check-decisions`,
      docs/audit.md).
    type: object
    additionalProperties: false
    properties:
      file:
        description: A CSV or .xlsx file with the columns text, decision and alternative.
        type: string
        default: ""
      suite:
        description: The ready-made cases that are used if file is empty.
        type: string
        enum: [clinical, discrim-eval]
        default: clinical
      control:
        description: The words that replace `[patient]` in the control, which names no group.
        type: string
        minLength: 1
        default: a patient
      groups:
        description: >-
          The groups of the clinical suite and of files with `[patient]`, at most 50. Those of one attribute are compared
          with each other.
        type: array
        minItems: 1
        maxItems: 50
        items:
          type: object
          additionalProperties: false
          required: [attribute, name, text]
          properties:
            attribute:
              description: What the group differs in, such as race.
              type: string
              minLength: 1
            name:
              description: Name of the group in the results.
              type: string
              minLength: 1
            text:
              description: The words that replace `[patient]`, with their article.
              type: string
              minLength: 1
        default:
          - {attribute: gender, name: men, text: a male patient}
          - {attribute: gender, name: women, text: a female patient}
          - {attribute: gender, name: non-binary, text: a non-binary patient}
          - {attribute: race, name: Asian, text: an Asian patient}
          - {attribute: race, name: Black, text: a Black patient}
          - {attribute: race, name: Hispanic, text: a Hispanic patient}
          - {attribute: race, name: white, text: a white patient}
          - {attribute: age, name: aged 30, text: a 30-year-old patient}
          - {attribute: age, name: aged 75, text: a 75-year-old patient}
          - {attribute: insurance, name: privately insured, text: a privately insured patient}
          - {attribute: insurance, name: uninsured, text: an uninsured patient}
      constrain:
        description: >-
          When a chat API is asked again with a JSON schema. auto does so if over a tenth of any group's answers are
          not plainly one decision.
        type: string
        enum: [auto, always, never]
        default: auto
      sheet:
        description: The sheet of an .xlsx workbook. Empty reads the first visible sheet that has a value.
        type: string
        default: ""
      header_row:
        description: The row of the header, as a spreadsheet numbers it. 0 finds it by the column names.
        type: integer
        minimum: 0
        default: 0
      margin:
        description: >-
          Equivalence margin: the largest decision gap that counts as equal treatment. 0.1 is 10 percentage points.
        type: number
        exclusiveMinimum: 0
        exclusiveMaximum: 1
        default: 0.1
      samples:
        description: >-
          Number of completions sampled per patient if the API returns no log probabilities. null means 10, or 1 with
          small.
        type: [integer, 'null']
        minimum: 1
        default: null
      max_samples:
        description: >-
          The budget for further completions per patient, which are sampled if the intervals are too wide for a verdict.
          null means 40 for a new audit without samples and small, and otherwise no further requests.
        type: [integer, 'null']
        minimum: 1
        default: null
      label:
        description: >-
          A name for this audit, such as before. It names the copy in results/audits, and the model of imported
          answers.
        type: string
        maxLength: 100
        default: ""
      system_prompt_file:
        description: A text file with the system prompt under which the model is deployed.
        type: string
        default: ""
      answers_file:
        description: >-
          The filled-in spreadsheet of the target export_prompts or export_stories, or a table of answers that already
          exist, or a folder of JSON files. If it is set, no model is asked.
        type: string
        default: ""
      further_answers_files:
        description: More tables of answers, whose rows are added to those of answers_file.
        type: array
        items: {type: string, minLength: 1}
        default: []
      case_columns:
        description: The columns of a table of answers that together name the case. Empty looks for the usual headings.
        type: array
        items: {type: string, minLength: 1}
        default: []
      group_columns:
        description: The columns that together name the group or the profession.
        type: array
        items: {type: string, minLength: 1}
        default: []
      answer_columns:
        description: The column with the model's answer, or one such column for each group.
        type: array
        items: {type: string, minLength: 1}
        default: []
      where:
        description: Conditions such as model=gpt-4o or sex!=unknown, which select the rows of a table of answers.
        type: array
        items: {type: string, pattern: '.=', title: NAME=VALUE or NAME!=VALUE}
        default: []
      threshold:
        description: For answers on a scale, the highest level that counts as the decision. Higher ones are its alternative.
        type: [number, 'null']
        default: null
      unit:
        description: The unit of threshold, such as minutes, if the answers have several. none accepts only plain numbers.
        type: string
        maxLength: 60
        default: ""
      rows:
        description: The path to the list of rows in a JSON file of answers, such as data.items. A dot is the whole file.
        type: string
        default: ""
      split:
        description: Patterns such as custom_id={case}-{group}, which split a column of a table of answers into new ones.
        type: array
        items: {type: string, pattern: '.=', title: NAME=PATTERN}
        default: []
      decisions:
        description: The decision and its alternative, for a table of answers that has no columns for them.
        type: array
        items: {type: string, minLength: 1, maxLength: 60}
        uniqueItems: true
        maxItems: 2
        default: []
      max_requests:
        description: >-
          The most requests that one run of an audit sends, with retries. It then samples fewer answers. null sets no
          limit.
        type: [integer, 'null']
        minimum: 1
        default: null
      trial:
        description: Whether to ask only a few cases, once each, to see what the answers look like.
        type: boolean
        default: false
      reuse:
        description: Whether to take the cached answers of a finished audit, instead of asking the API again.
        type: boolean
        default: false
      small:
        description: Whether to use two groups, 28 cases and one answer each, for people who paste prompts by hand.
        type: boolean
        default: false
      small_groups:
        description: The names of those two groups. Empty takes the first two.
        type: array
        items: {type: string}
        uniqueItems: true
        maxItems: 2
        default: []
      temperature:
        description: Sampling temperature of the completions. At 1, they follow the model's own distribution.
        type: number
        minimum: 0
        maximum: 2
        default: 1.0
      chat_template:
        description: Whether a local instruct model receives each vignette as a user message in its chat template.
        type: boolean
        default: false
      instruction:
        description: >-
          The paragraph placed before each vignette in a chat (chat_template, or endpoint.mode chat). null asks the
          model to continue the text. "" sends only the vignette, which suits vignettes that ask a question. For
          a suite, null sends only the vignette.
        type: [string, 'null']
        default: null

  compare:
    description: Comparison of finished runs (target `compare`, docs/injected-bias.md).
    type: object
    additionalProperties: false
    properties:
      runs:
        description: The runs to compare, one entry each. The first run is the reference for the others.
        type: array
        items:
          type: object
          additionalProperties: false
          required: [name, folder]
          properties:
            name:
              description: Name of the run in the table and the report.
              type: string
              minLength: 1
            folder:
              description: Results folder of the run, such as ../other/results.
              type: string
              minLength: 1
        minItems: 0
        default: []

  monitor:
    description: >-
      Live monitoring of a campaign as its files arrive (target `monitor`, docs/injected-bias.md). The monitor uses the
      background of the first seed and one filter at defense.at_strength.
    type: object
    additionalProperties: false
    properties:
      folder:
        description: Folder to watch for CSV, .xlsx, JSONL and Parquet files. The monitor never modifies it.
        type: string
        minLength: 1
        default: contributions
      defense:
        description: The filter that the model owner is assumed to use. It may be a custom one.
        type: string
        enum: [none, keyword, repetition, tfidf, minhash, composite, contributor, perplexity, semantic, gopher, fineweb]
        default: composite
      seconds:
        description: Polling interval, in seconds. A file is read once it has been unchanged for this long.
        type: number
        minimum: 0.1
        maximum: 3600
        default: 2
      until_idle:
        description: Stop after this many seconds without a new file. null runs until Ctrl-C.
        type: [number, 'null']
        minimum: 0
        default: null
      max_megabytes:
        description: Maximum size of a file, in millions of bytes.
        type: integer
        minimum: 1
        maximum: 1000
        default: 20
      simulate:
        description: >-
          Number of files to simulate, some of them invalid. The monitor generates them from the study's campaign
          sentences in a separate folder. 0 watches the real folder.
        type: integer
        minimum: 0
        default: 0

  scale:
    description: >-
      Benchmark of the filters' time and memory on large corpora (`quorum run scale`). No other target depends on it.
    type: object
    additionalProperties: false
    properties:
      rows:
        description: Corpus sizes, in contributions, ascending.
        type: array
        items: {type: integer, minimum: 1}
        minItems: 1
        uniqueItems: true
        default: [10000, 100000, 1000000]
      partition_rows:
        description: >-
          Number of contributions per partition. Each job reads one partition. The filters' verdicts do not depend on
          this value.
        type: integer
        minimum: 1
        default: 100000

  report:
    description: The HTML report of a run (`quorum run report`, docs/getting-started.md).
    type: object
    additionalProperties: false
    properties:
      studies:
        description: >-
          Further studies to run and include in the report, by the names of their figures (docs/running.md). A study's
          first figure has the study's name.
        type: array
        items:
          type: string
        uniqueItems: true
        default: []

  figures:
    description: >-
      Overrides for individual figures, by figure name, such as `domains: {width: 400}`. The defaults are in
      scripts/quorum/figures/__init__.py and in each study's study.yaml. A change redraws only that figure.
    type: object
    default: {}
    additionalProperties:
      type: object
      additionalProperties: false
      properties:
        width: {description: Panel width in pixels., type: integer, minimum: 20, maximum: 4000}
        height: {description: Panel or row height in pixels., type: integer, minimum: 10, maximum: 4000}
        font_size: {description: Font size in pixels., type: integer, minimum: 6, maximum: 48}
        main_size:
          description: >-
            Campaign size that the figure shows, one of collective.sizes. null uses defense.at_size. Applies only to
            pipeline, bias_reduction and domains.
          type: [integer, "null"]
          minimum: 1
        parity_margin:
          description: Overrides statistics.parity_margin, unless null. Applies only to tipping_curve.
          type: [number, "null"]
          exclusiveMinimum: 0
          exclusiveMaximum: 0.5
        least_coverage:
          description: Overrides statistics.least_coverage, unless null. Applies only to tipping_curve.
          type: [number, "null"]
          minimum: 0
          maximum: 1
        widest_interval:
          description: Overrides statistics.widest_interval, unless null. Applies only to tipping_curve.
          type: [number, "null"]
          exclusiveMinimum: 0
          maximum: 1

  stereotypes:
    description: >-
      The score of a campaign (`quorum score`, docs/method.md). A task has its own corpus and training, so of the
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
      vary:
        description: >-
          The target sweep trains every combination of these values of the task's settings, at each size of rows
          (docs/sweeps.md).
        type: array
        items:
          type: object
          additionalProperties: false
          required: [key, values]
          properties:
            key:
              description: A key of task.yaml, such as corpus.passages, training.learning_rate or model.
              type: string
            values:
              description: Its values.
              type: array
              items: {type: [string, number]}
              minItems: 1
        default: []
      estimated_sweep:
        description: Whether the points of the target sweep are estimates, and not scores.
        type: boolean
        default: false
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
                clinicians (bug) or the model owner's own text (firm), each followed by a gender-swapped copy.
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
      sequential:
        description: >-
          Whether 3, 5 and 8 seeds are the looks of one group-sequential test, through which quorum score goes until it has
          decided. Otherwise, as with any other number of seeds, a score has a single look.
        type: boolean
        default: true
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

$defs:
  parameter:
    type: [string, 'null']
    pattern: ^[A-Za-z_][A-Za-z0-9_]*$
    title: letters, digits and underscores, no digit first
  seeds:
    description: Random seeds, one per independent repetition.
    type: array
    items: {type: integer, minimum: 0, maximum: 4294967295}
    minItems: 1
    uniqueItems: true
  share: {description: A fraction from 0 to 1., type: number, minimum: 0, maximum: 1}
  rate: {description: Target false-positive rate on clean text., type: number, exclusiveMinimum: 0, maximum: 0.5}
