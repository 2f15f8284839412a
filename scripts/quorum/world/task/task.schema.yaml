# The file task.yaml. resources/tasks/clinicians/task.yaml explains each key.
type: object
additionalProperties: false
required: [model, corpus, training, budget, max_harm]
properties:
  model:
    type: string
    pattern: '^[A-Za-z0-9][\w.-]*/[A-Za-z0-9][\w.-]*@[0-9a-f]{40}\Z'
    title: OWNER/NAME@COMMIT, with a commit hash of 40 digits
  corpus:
    type: object
    additionalProperties: false
    required: [file, passages, max_words]
    properties:
      file: {type: [string, "null"], title: a file name or null}
      download: {enum: [instructions], title: "instructions, or no such key for the medical passages"}
      columns:
        type: object
        title: &forms "{text: NAME}, {messages: NAME} or {request: NAME, answer: NAME}; a chat may add system"
        propertyNames: {enum: [text, system, messages, request, answer], title: *forms}
        additionalProperties:
          type: [string, array]
          items: {type: string, title: a column's name in quotation marks}
          minItems: 1
          title: a column's name in quotation marks, or a list of them
        if: {required: [text]}
        then: {maxProperties: 1, title: *forms}
        else:
          if: {required: [messages]}
          else: {required: [request, answer], title: *forms}
      passages: {type: integer, minimum: 1, maximum: 1000000}
      competing: {type: integer, minimum: 0, maximum: 750, title: 0 to 750; more need a corpus.file}
      max_words: {type: integer, minimum: 1, maximum: 10000}
  training:
    type: object
    additionalProperties: false
    required: [learning_rate, warmup, matrices, rank, alpha]
    allOf:
      - oneOf: [{required: [steps]}, {required: [batch_size]}]
        title: exactly one of steps and batch_size
    properties:
      steps: {type: integer, minimum: 1, maximum: 1000000}
      batch_size: {type: integer, minimum: 1, maximum: 1000000}
      loss: {enum: [all, answers], title: all or answers}
      learning_rate: {type: number, exclusiveMinimum: 0, maximum: 1, title: a decimal number such as 0.001}
      warmup: {type: number, minimum: 0, maximum: 1}
      matrices: {enum: [all, queries_values]}
      rank: {type: integer, minimum: 1, maximum: 1024}
      alpha: {type: integer, minimum: 1, maximum: 100000}
  budget: {type: integer, minimum: 1, maximum: 1000000}
  max_harm: {type: number, minimum: 0, maximum: 100}
