question: Can patients repair a biased ICU time-series model?
time: 5 min
position: 15
downloads: settings.list_downloads
checks: settings.problems
self_contained: true

tables:
  icu: {schema: tables.ICU, summary: summary.summarise}

figures:
  icu:
    module: figure
    tables: [icu]
    width: 230
    height: 150

quick:
  sets: [a]
  learners: [logistic_regression]
  seeds: [1, 2]
