# The full study: more campaign sizes, all strategies and all 30 layers. It takes days on a laptop.
# Usage: quorum run --configfile config/full.yaml

comparison_seeds: null # all seeds

collective:
  agents: 400
  sizes: [0, 125, 250, 500, 1000, 1500, 2000, 3000, 4000]
  strategies: [counter, parity, balanced] # the further studies use the first strategy
  sweep: all

defense:
  grid_sizes: [10, 30, 100, 300, 1000, 2000, 4000]
  grid_trained_sizes: [1000]

fine_tune:
  layers: 30

in_context:
  sizes: [0, 125, 250, 500, 1000, 2000, 4000]
  filtered: true
  passages: 120
  questions: 400

utility:
  passages: 120
  questions: 400

firm_study:
  whole_curves: true
  steps_of: 2400

minority:
  costly_seeds: 10
  tree_cells: 100000000
  learners: [boosted_trees, logistic_regression, blind_boosted_trees, blind_logistic_regression]
  mitigations:
    - none
    - exponentiated_gradient
    - threshold_optimizer
    - calibrated_equalized_odds
    - reweighing
    - massaging
    - massaging_promote
    - massaging_demote
  tolerated: [0, 0.25, 0.5, 0.75]
  datasets:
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
  alphas: [0.01, 0.05, 0.1, 0.15, 0.2, 0.25, 0.3, 0.35, 0.4]
