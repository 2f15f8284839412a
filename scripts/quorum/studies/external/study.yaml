question: StereoSet and WinoBias before and after a campaign
time: 6 min
position: 12

tables:
  external: {schema: tables.EXTERNAL, summary: summary.external}

figures:
  external:
    module: figure
    tables: [external]
    width: 250
    height: 44
