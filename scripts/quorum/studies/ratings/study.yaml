question: How many coordinated ratings remove the bias?
time: 22 min
position: 14
checks: settings.problems

tables:
  ratings: {schema: tables.RATINGS, summary: summary.summarise_ratings}
  rating_rounds: {schema: tables.RATING_ROUNDS, summary: summary.summarise_rounds}

figures:
  ratings:
    module: figure
    tables: [ratings, rating_rounds]
    width: 250
    height: 24
