question: What if the corpus already uses the campaign's template?
time: 45 min
position: 6

tables:
  overlap_study: {schema: tables.OVERLAP_STUDY, summary: summary.overlap_study}

figures:
  overlap_study:
    module: figure
    tables: [overlap_study]
    width: 190
    height: 170
    group: tables
