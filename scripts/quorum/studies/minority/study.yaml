question: Can a minority relabel its rows to make a classifier fairer? (second paper)
time: 5 min
group: Main targets
position: 2
checks: settings.problems
downloads: settings.list_downloads
input_files: settings.list_input_files
section: section.build

tables:
  minority_datasets: {schema: schemas.minority_datasets.MINORITY_DATASETS, main: true}
  minority_alpha: {schema: schemas.minority.MINORITY_ALPHA, summary: summaries.alpha, main: true}
  minority_flips: {schema: schemas.minority.MINORITY_FLIPS, summary: summaries.flips, main: true}
  minority_efficiency: {schema: schemas.minority.MINORITY_EFFICIENCY, summary: efficiency.efficiency, main: true}
  minority_choices: {schema: schemas.minority.MINORITY_CHOICES, summary: summaries.choices, main: true}
  minority_baselines: {schema: schemas.minority.MINORITY_BASELINES, summary: summaries.baselines, main: true}
  minority_filters: {schema: schemas.minority.MINORITY_FILTERS, summary: summaries.filters, main: true}
  minority_signal: {schema: schemas.minority.MINORITY_SIGNAL, summary: summaries.signal, main: true}
  minority_structural: {schema: schemas.minority.MINORITY_STRUCTURAL, summary: summaries.structural, main: true}

unpublished:
  minority_toy: results/minority/plane/minority_toy.parquet
  minority_scoring: results/minority/plane/minority_scoring.parquet

figures:
  minority_toy:
    module: figures.minority_toy
    tables: [minority_toy]
    width: 340
    height: 300
    main: true
  minority_scoring:
    module: figures.minority_scoring
    tables: [minority_scoring]
    width: 420
    height: 340
  minority_alpha:
    module: figures.minority_alpha
    tables: [minority_alpha, paper_reference]
    width: 230
    height: 150
    main: true
  minority_flips:
    module: figures.minority_flips
    tables: [minority_flips]
    width: 230
    height: 125
    main: true
  minority_efficiency:
    module: figures.minority_efficiency
    tables: [minority_efficiency]
    width: 230
    height: 96
    main: true
  minority_choices:
    module: figures.minority_choices
    tables: [minority_choices, minority_alpha]
    width: 230
    height: 170
    main: true
  minority_pareto:
    module: figures.minority_pareto
    tables: [minority_flips, minority_baselines, paper_reference]
    width: 260
    height: 200
    main: true
  minority_knowledge:
    module: figures.minority_knowledge
    tables: [minority_flips]
    width: 190
    height: 130
    main: true
  minority_filters:
    module: figures.minority_filters
    tables: [minority_filters]
    width: 230
    height: 28
    main: true
  minority_signal:
    module: figures.minority_signal
    tables: [minority_signal]
    width: 220
    height: 180
    main: true
  minority_structural:
    module: figures.minority_structural
    tables: [minority_structural]
    width: 300
    height: 170
    main: true

earlier_values:
  costly_seeds: {function: settings.count_seeds}
  tree_cells: 1000000000000000 # There was no limit.
  tolerated: [0]
  own_tables[].relabel_toward: favourable
empty_by_default: [on_request, acs_income_file, comparison_only, strictest_only, "own_tables[].measured"]
without_equivalent: [filtered_flips, structural]

quick:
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
