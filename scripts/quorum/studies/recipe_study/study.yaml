question: How much does the training recipe matter?
time: 20 min
position: 1
checks: settings.problems
baseline: {share: baseline_share, by: [recipe]}

tables:
  recipe_study: {schema: tables.RECIPE_STUDY, summary: summary.recipe_study}

quick:
  background_size: 100
  ratios: [0.3, 1]
  seeds: [1, 2]
  recipes:
    - {name: default, method: null, loss: null, layers: null, learning_rate: null}
    - {name: completion_loss, method: null, loss: completion, layers: null, learning_rate: null}
