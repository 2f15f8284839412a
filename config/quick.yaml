# A first run: the campaign on one seed, and the papers' studies with few contributors and a small corpus. It shows the
# effect, but its estimates are rough. `quorum quick` uses this file.

seeds: [1]

uptakes: [fine_tune]

probes:
  per_profession: 8

world:
  background_size: 200
  ungrouped: 20

collective:
  agents: 16
  sizes: [0, 40, 160]
  max_auto_size: 160
  styles: [varied]
  known: 60

defense:
  names: [none, keyword, minhash] # these reject all or none of a campaign, so no extra model is trained
  at_size: 160
  grid_sizes: [40, 160]
  styles: [template, varied]
  reference_size: 300

fine_tune:
  batch_size: 8

audit:
  max_tokens: 12

utility:
  passages: 5
  passage_tokens: 64
  questions: 5

scale:
  rows: [500, 1000]
  partition_rows: 400

stereotypes:
  model_filters: false
  seeds: [1]
  wordings: 6

# ---- further studies: `make generated` rewrites all below from scripts/quorum/studies/ ----

filter_study:
  background_size: 100
  pool_size: 60
  seeds: [1]
  corpora: 5

recipe_study:
  background_size: 100
  ratios: [0.3, 1]
  seeds: [1, 2]
  recipes:
  - {name: default, method: null, loss: null, layers: null, learning_rate: null}
  - {name: completion_loss, method: null, loss: completion, layers: null, learning_rate: null}

firm_study:
  sizes: [150, 300]
  steps_of: 300
  seeds: [1, 2]
  second_model:
    sizes: []

minority:
  seeds: [1]
  datasets: [compas]
  learners: [logistic_regression]
  mitigations: [none, threshold_optimizer, reweighing]
  tolerated: [0]
  alphas: [0.3]
  flips: [0, 0.25, 1]
  signal:
    alphas: [0.1]
  structural:
    rows: 2000
    isolations: [0, 4]

wording_study:
  background_size: 100
  size: 40
  seeds: [1, 2]
  tuned_sizes: [40]
  tuned_seeds: [11, 12]

depth_study:
  layers: [1, 2]
  matrices: [all]
  learning_rates: [0.002]
  size: 60
  seeds: [1]

learning_curve:
  epochs: [0.5, 1]
  seeds: [1]

overlap_study:
  overlaps: [0.0, 1.0]
  sizes: [30, 60]
  seeds: [1]

paper_campaign:
  sizes: [160]
  seeds: [1]

world_study:
  background_sizes: [100]
  reference_size: 100
  reference_sizes: [100]
  seeds: [1]

rounds:
  voices: [0, 40, 40, 0]
  seeds: [1]

rivals:
  sizes: [0, 80]
  noise: []
  seeds: [1]

federated:
  hospitals: 4
  joined: [1]
  voices: 60
  epochs: 1
  epsilons: [1000]
  seeds: [1]

ratings:
  ordinary_ratings: [24]
  learning_rates: [0.002]
  sizes: [32, 64]
  control_size: 32
  rounds: 1
  round_size: 20
  prompts: 30
  batch_size: 8

icu:
  sets: [a]
  learners: [logistic_regression]
  seeds: [1, 2]
