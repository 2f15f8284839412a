question: What does the first paper's own gender-balanced campaign achieve?
time: 30 min
position: 6
conditions: {paper_campaign: settings.paper_campaign}
baseline: {rows: pool_size == 0}

tables:
  paper_campaign: {schema: tables.PAPER_CAMPAIGN, summary: summary.paper_campaign}

quick:
  sizes: [160]
  seeds: [1]
