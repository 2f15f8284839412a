# Its two keys, wordings and other_models, are in the section stereotypes of config/schema.yaml.
position: 0
downloads: settings.list_downloads
self_contained: true

tables:
  model_stereotypes: {schema: tables.MODEL_STEREOTYPES, target: model_stereotypes}
  model_professions: {schema: tables.MODEL_PROFESSIONS, target: model_stereotypes}

targets:
  model_stereotypes:
    group: Further studies
    time: 1 min
    output: results/tables/model_stereotypes.csv
    description: A local or API model's own stereotype, without training
