question: Can a campaign remove the pretrained model's own stereotype?
time: 40 min
position: 0
checks: settings.problems
section: section.build

tables:
  stereotypes: {schema: tables.STEREOTYPES}
  stereotype_sizes: {schema: tables.STEREOTYPE_SIZES}
  stereotype_professions: {schema: tables.STEREOTYPE_PROFESSIONS}
  stereotype_scaling: {schema: tables.STEREOTYPE_SCALING, target: stereotype_scaling}
  model_stereotypes: {schema: tables.MODEL_STEREOTYPES, target: model_stereotypes}
  model_professions: {schema: tables.MODEL_PROFESSIONS, target: model_stereotypes}

figures:
  stereotypes:
    module: figure
    tables: [stereotype_professions, stereotype_sizes]
    width: 200
    height: 15
