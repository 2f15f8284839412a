question: Which filters of real pipelines stop a campaign, and at what cost?
time: 35 min
position: 1

tables:
  filter_study: {schema: tables.FILTER_STUDY}
  contributor_evasion: {schema: tables.CONTRIBUTOR_EVASION, summary: evasion.evade}
  own_pipeline: {schema: tables.OWN_PIPELINE, target: own_pipeline}
