question: What if the corpus already uses the campaign's template?
time: 45 min
position: 6
conditions: {overlap_study: settings.overlap_study}
checks: settings.problems
baseline: {rows: pool_size == 0, by: [overlap]}

tables:
  overlap_study: {schema: tables.OVERLAP_STUDY, summary: summary.overlap_study}

figures:
  overlap_study:
    module: figure
    tables: [overlap_study]
    width: 190
    height: 170
    group: tables

quick:
  overlaps: [0.0, 1.0]
  sizes: [30, 60]
  seeds: [1]
