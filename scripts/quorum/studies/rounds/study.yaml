question: How long does the effect last under retraining?
time: 45 min
position: 9
checks: settings.problems
model_folders: [successor_folder]
earlier_values: {first_round: 1}
baseline: {rows: round == 1}

tables:
  rounds: {schema: tables.ROUNDS, summary: summary.rounds}
  half_lives: {schema: tables.HALF_LIVES, summary: summary.half_lives}

figures:
  rounds:
    module: figure
    tables: [rounds, half_lives]
    width: 300
    height: 220
    group: tables

quick:
  voices: [0, 40, 40, 0]
  seeds: [1]
