question: How much does the training recipe matter?
time: 20 min
position: 1

tables:
  recipe_study: {schema: tables.RECIPE_STUDY, summary: summary.recipe_study}
