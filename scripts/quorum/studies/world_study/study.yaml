question: How much do the filters depend on the simulated corpus?
time: 3 min
position: 7

tables:
  world_study: {schema: tables.WORLD_STUDY, summary: summary.world_study}

figures:
  world_study:
    module: figure
    tables: [world_study]
    width: 150
    height: 120

quick:
  background_sizes: [100]
  reference_size: 100
  reference_sizes: [100]
  seeds: [1]
