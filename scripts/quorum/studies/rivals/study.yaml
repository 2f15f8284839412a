question: What if an opposing campaign runs too?
time: 30 min
position: 10
checks: settings.problems
baseline: {rows: voices == 0 and rival_voices == 0}

tables:
  rivals: {schema: tables.RIVALS, summary: summary.rivals}
  rival_filters: {schema: tables.RIVAL_FILTERS, summary: summary.rival_filters}

figures:
  rivals:
    module: figure
    tables: [rivals, rival_filters]
    width: 260
    height: 40
    group: tables

quick:
  sizes: [0, 80]
  noise: []
  seeds: [1]
