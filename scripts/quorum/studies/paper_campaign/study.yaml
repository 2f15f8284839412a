question: What does the first paper's own gender-balanced campaign achieve?
time: 30 min
position: 6

tables:
  paper_campaign: {schema: tables.PAPER_CAMPAIGN, summary: summary.paper_campaign}
