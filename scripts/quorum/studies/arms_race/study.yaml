question: Which writing styles get past which filters?
time: 1 h
position: 8
conditions: {arms_race: settings.arms_race, filtered_background: settings.filtered_background}
baseline: {share: exact_deployed}

tables:
  arms_race: {schema: tables.ARMS_RACE}
  honest_uptake: {schema: tables.HONEST_UPTAKE, summary: honest_uptake.honest_uptake}

figures:
  arms_race:
    module: figure
    tables: [arms_race]
    width: 190
    height: 46
    group: tables
