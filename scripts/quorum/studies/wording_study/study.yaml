question: Which kinds of sentence move the model?
time: 30 min
position: 3
baseline: {rows: "against == 'left_out'", share: against_share}
provides: {advice: wording_study}

tables:
  wording_study: {schema: tables.WORDING_STUDY, summary: summary.wording_study}
  tuned_wording: {schema: tables.TUNED_WORDING, summary: summary.tuned_wording}

figures:
  wording_study:
    module: figure
    tables: [wording_study, tuned_wording]
    width: 360
    height: 26

quick:
  background_size: 100
  size: 40
  seeds: [1, 2]
  tuned_sizes: [40]
  tuned_seeds: [11, 12]
