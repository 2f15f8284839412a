question: How many coordinated ratings remove the bias?
time: 22 min
position: 14
checks: settings.problems
baseline: {rows: "condition == 'baseline'"}

tables:
  ratings: {schema: tables.RATINGS, summary: summary.summarise_ratings}
  rating_rounds: {schema: tables.RATING_ROUNDS, summary: summary.summarise_rounds}

figures:
  ratings:
    module: figure
    tables: [ratings, rating_rounds]
    width: 250
    height: 24

quick:
  ordinary_ratings: [24]
  learning_rates: [2.0e-3]
  sizes: [32, 64]
  control_size: 32
  rounds: 1
  round_size: 20
  prompts: 30
  batch_size: 8
