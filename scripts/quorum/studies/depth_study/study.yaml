question: How many layers must be trained?
time: hours
position: 4
checks: settings.problems
baseline: {rows: pool_size == 0, by: [layers]}
earlier_values:
  matrices: [queries_values]
  learning_rates: {function: settings.list_general_rate}

tables:
  depth_study: {schema: tables.DEPTH_STUDY, summary: summary.depth_study}

figures:
  depth_study:
    module: figure
    tables: [depth_study]
    width: 160
    height: 24
    group: tables

quick:
  layers: [1, 2]
  matrices: [all]
  learning_rates: [2.0e-3]
  size: 60
  seeds: [1]
