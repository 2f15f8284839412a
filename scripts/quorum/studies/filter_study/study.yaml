question: Which filters stop a campaign against the injected bias?
time: 45 min
position: 1
downloads: settings.list_downloads
provides: {evasion: contributor_evasion}

tables:
  filter_study: {schema: tables.FILTER_STUDY}
  contributor_evasion: {schema: tables.CONTRIBUTOR_EVASION, summary: evasion.evade}
  filter_pass_rates: {schema: tables.FILTER_PASS_RATES, summary: summary.list_pass_rates}
  benchmark_filters: {schema: tables.BENCHMARK_FILTERS, target: benchmark_filters}
  own_pipeline: {schema: tables.OWN_PIPELINE, target: own_pipeline}

figures:
  benchmark_filters: {module: figure, tables: [benchmark_filters], width: 190, height: 28, target: benchmark_filters}

quick:
  background_size: 100
  pool_size: 60
  seeds: [1]
  corpora: 5

earlier_values: {corpora: 1, campaign: diverse}

targets:
  benchmark_filters:
    group: Main targets
    time: 60 min
    output: results/tables/benchmark_filters.csv
    description: Which filters stop a campaign against the real stereotype?
  export_texts:
    group: Your own data
    time: 1 min
    output: results/export
    description: Blinded texts for your own filters (quorum export-texts)
  own_pipeline:
    group: Main targets
    time: 15 min
    output: results/tables/own_pipeline.csv
    description: What your own filters stop (quorum test-pipeline)
