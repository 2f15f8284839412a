position: 0
downloads: settings.list_downloads
checks: settings.problems
main_run: first_run.list_main_tables
opening: opening.build
self_contained: true
empty_by_default: ["campaigns[].source", tokens, scored, development, accepted_file, followed_path, composed_rows, campaign, rows, filters]
without_equivalent: [best_campaign, task, model_filters, allow_personal_details]

tables:
  best_campaign: {schema: tables.BEST_CAMPAIGN, target: best_campaign, main: true}
  best_campaign_professions: {schema: tables.BEST_CAMPAIGN_PROFESSIONS, target: best_campaign, main: true}
  best_campaign_curve: {schema: tables.BEST_CAMPAIGN_CURVE, target: best_campaign, main: true}
  best_campaign_pass_rates: {schema: tables.BEST_CAMPAIGN_PASS_RATES, target: best_campaign, main: true}
  campaign_score: {schema: tables.CAMPAIGN_SCORE, target: score}
  model_stereotypes: {schema: tables.MODEL_STEREOTYPES, target: model_stereotypes}
  model_professions: {schema: tables.MODEL_PROFESSIONS, target: model_stereotypes}

figures:
  best_campaign:
    module: overview
    tables: [best_campaign, best_campaign_professions]
    width: 330
    height: 14
    target: best_campaign
    main: true
  best_campaign_curve:
    module: curve_figure
    tables: [best_campaign_curve]
    width: 340
    height: 220
    target: best_campaign
    main: true

quick:
  model_filters: false
  seeds: [1]
  wordings: 6

targets:
  best_campaign:
    group: Main targets
    time: 25 min
    output: results/figures/best_campaign_curve.svg
    description: The best campaign against its control, and through the filters
  retrain_best_campaign:
    group: Main targets
    time: 4 h
    output: results/retrained/index.html
    description: Train it at every size, and after each of the five defenses
  score:
    group: Main targets
    time: 25 min
    output: results/tables/campaign_score.csv
    description: Score a campaign on the stereotype benchmark (quorum score)
  compose:
    group: Main targets
    time: 20 min
    output: results/compose/campaign.csv
    description: Write a campaign for a task (quorum compose)
  model_stereotypes:
    group: Further studies
    time: 1 min
    output: results/tables/model_stereotypes.csv
    description: A local or API model's own stereotype, without training
