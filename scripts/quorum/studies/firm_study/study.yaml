question: Does a larger corpus or model need a larger campaign?
time: 1 h
position: 2
downloads: settings.list_downloads
baseline: {share: baseline_share, by: [background_size]}
provides: {scaling: firm_scaling}

tables:
  firm_study: {schema: tables.FIRM_STUDY, summary: summary.firm_study}
  firm_scaling: {schema: tables.FIRM_SCALING, summary: summary.firm_scaling}

figures:
  firm_study:
    module: figure
    tables: [firm_study, firm_scaling]
    width: 480
    height: 300

quick:
  sizes: [150, 300]
  steps_of: 300
  seeds: [1, 2]
  second_model: {sizes: []}
