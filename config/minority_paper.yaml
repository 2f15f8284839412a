# The second paper's comparison of a collective with the firm's methods. It downloads ACS-Income:
# `quorum run draw_minority_pareto --configfile config/minority_paper.yaml`.

minority:
  datasets: [compas, adult, acs_income]
  learners: [boosted_trees]
  costly_seeds: 10
  methods: [rb_prob, rb_label_fare, rb_dist_fare]
  mitigations:
    - none
    - calibrated_equalized_odds
    - calibrated_equalized_odds_fnr
    - fare
    - fare_parity
    - threshold_optimizer
    - exponentiated_gradient
  tolerated: [0, 0.01, 0.02, 0.05, 0.1, 0.2, 0.4, 0.7]
  strictest_only: [exponentiated_gradient]
  alphas: [0.3]
  flips: [0, 0.02, 0.05, 0.1, 0.18, 0.3, 0.5, 1]
  comparison_only: true
