question: How many layers must be trained?
time: hours
position: 4

tables:
  depth_study: {schema: tables.DEPTH_STUDY, summary: summary.depth_study}

figures:
  depth_study:
    module: figure
    tables: [depth_study]
    width: 160
    height: 24
    group: tables
