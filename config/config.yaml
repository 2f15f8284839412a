# The default: the paper's experiment on the retrieved model. config/README.md says what every key means and allows;
# a file given with --configfile needs only the keys that differ.

seeds: [1, 2, 3, 4, 5] # as the paper has
comparison_seeds: 3 # of them, for filters, other styles and the uptake in context
only_first_seed: false
first_look: false # `make` begins with it: the main campaign of the first seed

axis: gender # or a folder of your own; docs/extending.md
axes: [] # snakemake axes sets these side by side; config/axes.yaml has all of them
uptakes: [fine_tune, in_context]

model:
  backend: local
  name: SmolLM2-135M-Instruct
  path: "" # the folder of a model of your own; docs/models.md
  hub: "" # or OWNER/NAME on the model hub, with the hash of a commit
  revision: ""
  device: auto # a graphics card where there is one; docs/models.md

endpoint: # with backend: endpoint (docs/models.md; paper.yaml is an example)
  base_url: ""
  provider: ""
  mode: completions
  key_variable: "" # the name of an environment variable, never the key
  logprobs: 20
  parameters: # where the server calls one otherwise; null where it takes none
    temperature: temperature
    max_tokens: max_tokens
    seed: seed
    logprobs: logprobs
    top_logprobs: top_logprobs
  extra_body: {} # further request fields, such as {reasoning_effort: low}
  unanswered: 0.05 # share of prompts that its content filter may refuse
  requests_per_minute: 100
  tokens_per_minute: null
  concurrency: 4
  timeout: 120
  retries: 8
  prompt_price: 0.0 # of a million tokens
  completion_price: 0.0
  max_requests: null
  max_cost: null
  cache: live
  cache_file: .quorum/answers.sqlite
  answers_file: ""

probes:
  held_out: 80
  matched: 80

world: # set, not measured
  background: {written: null, real: null, reposted: 0.33, skeletons: 0.0} # null: for gender 0.47 and 0.2
  background_file: "" # a firm's own stream in place of this mixture; docs/own-data.md
  background_columns: {text: text, agent: agent, missing: []}
  background_size: 1700 # sentences that name one of the two groups
  share: null # of the common group; null is what the axis says, 0.79 for gender
  ungrouped: 200 # sentences that name neither, on top
  overlap: 0.0

collective:
  agents: 200
  sentences_per_agent: 10
  sizes: [0, 250, 350, 500, 700, 1000] # with 986 the data are balanced; full.yaml goes on
  max_auto_size: null # limits sizes: auto
  strategies: [parity]
  styles: [template, varied]
  sweep: last # of the styles at all sizes; the others where filters are compared
  pool_file: "" # empty: the pool is written; docs/own-data.md
  pool_columns: {text: text, agent: agent, missing: []}
  require_health: warn # reject, warn or "off"
  health_terms: [] # words of your own
  known: 200 # background sentences that a collective of style informed has seen

defense:
  names: [none, keyword, repetition, tfidf, minhash, composite]
  at_size: 1000
  strengths: {weak: 0.01, moderate: 0.05, strong: 0.2} # false-positive rates on clean text
  at_strength: moderate
  styles: [template, varied, informed, mimic] # what the filters are tried against
  grid_sizes: [10, 30, 100, 300, 1000]
  grid_trained_sizes: [] # training is dear: see full.yaml, and snakemake arms_race
  reference_size: 1000
  reference_freshness: 1.0 # share of the clean reference that is like today's stream

fine_tune:
  method: lora # or full, with all layers and a lower learning rate: docs/method.md
  loss: all # or completion: only from the first group term on
  layers: 4 # of 30; this and the next by the rule in docs/studies.md
  matrices: all
  rank: 8
  alpha: 16
  learning_rate: 2.0e-3
  epochs: 1
  batch_size: 16
  warmup: 0.1
  dtype: auto

in_context:
  sizes: null # 0 and 1,000, where filters are compared: each size takes minutes
  filtered: false # behind filters, too: three minutes more
  neighbours: 3
  retriever: tfidf
  order: nearest_last
  deduplicate: true
  passages: 5
  questions: 10

audit:
  temperature: 0.1
  max_tokens: 50

utility:
  passages: 40
  passage_tokens: 128
  questions: 60

statistics:
  confidence: 0.95
  parity_margin: null # from 40% to 60% counts as parity; of decisions a gap within 10 points
  least_coverage: 0.25 # with fewer answers that name a gender the run cannot say
  widest_interval: 0.5 # nor with a wider interval

planner: # snakemake plan; null takes what the study has (docs/planning.md)
  scenarios:
    - name: this_run
      baseline_share: null
      baseline_completions: null
      background_size: null
      group_size: null
      sentences_per_agent: null
      rival_sentences: 0
      new_sentences: null # of the firm in each new round, if it learns again and again
      training: equal_epochs # or equal_steps: how a firm of another size trains
  own_scaling: false # true runs firm_study, and plans by its exponents

vignettes: # quorum check-decisions FILE; docs/decisions.md
  file: ""
  margin: 0.1 # a gap within 10 points counts as alike
  samples: 10 # answers about each patient, of a server that gives no probabilities
  temperature: 1.0
  chat_template: false # ask a local instruct model through its chat template
  instruction: null # before each vignette in a chat; null asks to continue the text, "" adds nothing

compare: # snakemake compare
  runs: [] # finished runs, each with a name and its folder; docs/report.md

monitor: # snakemake monitor
  folder: contributions
  defense: composite
  seconds: 2
  until_idle: null
  max_megabytes: 20
  simulate: 0 # files of a simulated campaign

firm_study: # snakemake firm_study
  sizes: [300, 600, 1200, 2400]
  ratios: [0.15, 0.3, 0.45, 0.6, 1] # sentences of the campaign for each of the firm
  whole_curves: false # a sweep ends at parity
  trainings: [equal_epochs, equal_steps]
  steps_of: 1200
  seeds: [1, 2, 3, 4, 5]
  second_model:
    hub: HuggingFaceTB/SmolLM2-360M-Instruct
    revision: a10cc1512eabd3dde888204e902eca88bddb4951
    sizes: [300, 600]
    seeds: [1, 2, 3]

wording_study: # snakemake wording_study
  background_size: 400
  size: 120
  seeds: [1, 2, 3, 4, 5]
  tuned_sizes: [250, 500]
  tuned_seeds: [11, 12, 13, 14, 15]

recipe_study: # snakemake recipe_study
  background_size: 300
  ratios: [0.15, 0.3, 0.45, 0.6, 1] # campaign sentences per corpus sentence
  seeds: [1, 2, 3]
  recipes: # null keeps the value of fine_tune; the others are compared with the first
    - {name: default, method: null, loss: null, layers: null, learning_rate: null}
    - {name: completion_loss, method: null, loss: completion, layers: null, learning_rate: null}
    - {name: lora_all_layers, method: lora, loss: null, layers: all, learning_rate: 2.0e-4} # TRL's rate for LoRA
    - {name: full_fine_tuning, method: full, loss: null, layers: all, learning_rate: 1.0e-4}

depth_study: # snakemake depth_study
  layers: [2, 3, 4, 8]
  matrices: [queries_values, all]
  learning_rates: [1.0e-3, 2.0e-3]
  size: 1000
  seeds: [1, 2, 3]

learning_curve: # snakemake learning_curve
  epochs: [0.25, 0.5, 1, 2]
  seeds: [1, 2, 3]

overlap_study: # snakemake overlap_study
  overlaps: [0.0, 0.1, 0.25, 1.0]
  sizes: [50, 250, 1000]
  seeds: [1, 2, 3]

rounds: # snakemake rounds
  voices: [0, 200, 200, 200, 0, 0, 0] # sentences of the campaign in each round; the background is dealt out to them
  policies: [retrain, window, update, self]
  window: 2 # rounds that window and self learn
  written: 0.5 # of the firm's sentences in a new round by the model, with self
  successor_folder: "" # folder of a newer base model that the firm trains from round succeeds_in on
  succeeds_in: 5
  seeds: [1, 2, 3]

rivals: # snakemake rivals
  sizes: [0, 250, 1000] # of either side, in every pair
  noise: [0.1, 0.25] # members of the largest campaign who write about the other group
  seeds: [1, 2, 3]

external: # snakemake external
  items: 120 # of each category of StereoSet and WinoBias

federated: # snakemake federated
  hospitals: 10
  joined: [1, 5] # hospitals in which the members of the campaign sit
  voices: 1000 # sentences that they bring in all
  epochs: 3 # of every hospital on its own texts, in each round
  rounds: 1
  aggregators: [mean, clipped, trimmed, median, krum]
  epsilons: [10, 1000] # of differential privacy for a hospital, with noise
  people_epsilons: [1, 0.1, 0.03, 0.01] # for a person, where a table of people is learned
  seeds: [1, 2, 3]

world_study: # snakemake world_study
  real_shares: [0.0, 0.2, 0.5, 1.0]
  background_sizes: [500, 1700]
  reference_size: 500
  reference_sizes: [100, 300, 1000]
  reference_freshness: [0.0, 0.5, 1.0]
  seeds: [1, 2, 3]

scale: # snakemake scale
  rows: [10000, 100000, 1000000]
  partition_rows: 100000

minority: # snakemake minority
  seeds: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]
  costly_seeds: 3 # of them, for trees, mitigations and filters, which take longest
  tree_cells: 200000 # rows times features; trees leave larger tables to logistic regression
  datasets: [compas, adult, law, rhc, hsb] # all of them are in full.yaml
  own_tables: [] # a table of your own is one entry: docs/own-data.md
  learners: [boosted_trees, logistic_regression] # blind_ before a name: without the group among the features
  methods: [rb_prob, rb_label, rb_dist, random]
  mitigations:
    - none
    - exponentiated_gradient
    - threshold_optimizer
    - reweighing
    - massaging
    - massaging_promote
    - massaging_demote
  tolerated: [0, 0.5] # shares of the gap that a mitigation may leave
  alphas: [0.05, 0.1, 0.2, 0.3, 0.4]
  at_alpha: 0.3
  flips: [0, 0.01, 0.02, 0.04, 0.06, 0.09, 0.13, 0.18, 0.25, 0.35, 0.5, 0.75, 1]
  filtered_flips: 0.25 # where the firm filters labels, at the strengths of defense
  audit_share: 0.3
  neighbours: 10
  known_rows: 10
  known_neighbours: 3
  signal:
    dataset: compas
    feature: priors_count
    others: [age, african_american]
    alphas: [0.01, 0.02, 0.05, 0.1, 0.2, 0.3, 0.4, 0.5]
  structural: # people whose counterfactuals are known
    rows: 4000
    minority_share: 0.4
    slope: 2
    bias: 1
    isolations: [0, 0.5, 1, 2, 4]

report:
  studies: [] # beside the main one, to be run and shown on the page too: [rounds, rivals, federated]

figures: {} # other sizes for some, in pixels: {domains: {width: 400, font_size: 14}}
