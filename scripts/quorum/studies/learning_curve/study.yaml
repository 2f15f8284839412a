question: How long must the model be trained?
time: 10 min
position: 5

tables:
  learning_curve: {schema: tables.LEARNING_CURVE, summary: summary.learning_curve}

figures:
  learning_curve:
    module: figure
    tables: [learning_curve]
    width: 420
    height: 260
    group: tables

quick:
  epochs: [0.5, 1]
  seeds: [1]
