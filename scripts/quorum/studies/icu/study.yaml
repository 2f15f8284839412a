question: Can patients repair a biased ICU time-series model?
time: 5 min
position: 15
checks: settings.problems

tables:
  icu: {schema: tables.ICU, summary: summary.summarise}

figures:
  icu:
    module: figure
    tables: [icu]
    width: 230
    height: 150
