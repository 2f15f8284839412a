question: What if hospitals train by federated learning?
time: 20 min
position: 11
checks: settings.problems
baseline: {rows: joined == 0, by: [aggregator, epsilon]}

tables:
  federated: {schema: tables.FEDERATED, summary: summary.federated}
  federated_people: {schema: tables.FEDERATED_PEOPLE}

figures:
  federated:
    module: figure
    tables: [federated]
    width: 250
    height: 26
  federated_people:
    module: people_figure
    tables: [federated_people]
    width: 240
    height: 190

quick:
  hospitals: 4
  joined: [1]
  voices: 60
  epochs: 1
  epsilons: [1000]
  seeds: [1]
