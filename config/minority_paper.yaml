# The second paper's comparison of a collective with the firm's methods. It needs your copy of ACS-Income:
# `quorum run draw_minority_pareto --configfile config/minority_paper.yaml`.

minority:
  datasets: [compas, adult, acs_income]
  acs_income_file: ACSIncome.test.parquet
  learners: [boosted_trees]
  costly_seeds: 10
  methods: [rb_prob, rb_label_fare, rb_dist_fare]
  mitigations: [none, calibrated_equalized_odds, fare]
  tolerated: [0, 0.05, 0.1, 0.2, 0.4, 0.7]
  alphas: [0.3]
  flips: [0, 0.02, 0.05, 0.1, 0.18, 0.3, 0.5, 1]
  comparison_only: true
