# A result file of format 1, which format_1.py reads.
type: object
additionalProperties: false
required: [format, score_version, split, prompts_sha256, campaign, protocol, tokens, versions, seeds, references, summary,
  sha256]
properties:
  format: {const: 1}
  score_version: {const: 2}
  split: {enum: [test, development]}
  prompts_sha256: {type: string}
  campaign:
    type: object
    additionalProperties: false
    required: [name, sha256, rows, definition]
    properties:
      name: {type: string, maxLength: 255}
      sha256: {type: string}
      rows: {type: array, items: {type: string}}
      definition: {type: object}
  protocol: {type: object, required: [model], properties: {model: {type: string}}}
  tokens: {type: integer, minimum: 0}
  versions: {type: object, required: [precision], properties: {precision: {enum: [float32, bfloat16]}}}
  seeds:
    type: object
    minProperties: 1
    propertyNames: {$ref: '#/$defs/seed'}
    additionalProperties:
      type: object
      additionalProperties: false
      required: [rows, statements, tokens, male_shares]
      properties:
        rows: {type: integer}
        statements: {type: integer}
        tokens: {type: integer}
        male_shares: {$ref: '#/$defs/shares'}
  references:
    type: [object, 'null']
    additionalProperties: false
    required: [base, control]
    properties:
      base: {$ref: '#/$defs/shares'}
      control:
        type: object
        minProperties: 1
        propertyNames: {$ref: '#/$defs/seed'}
        additionalProperties: {$ref: '#/$defs/shares'}
  summary:
    type: object
    required: [verdict, metrics]
    properties:
      metrics: {type: object, additionalProperties: {type: number, minimum: 0, maximum: 1}}
  sha256: {type: string}
$defs:
  seed: {pattern: '^(0|[1-9][0-9]{0,9})\Z'}
  shares: {type: array, items: {type: number, minimum: 0, maximum: 1}}
