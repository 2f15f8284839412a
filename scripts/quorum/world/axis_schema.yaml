$schema: https://json-schema.org/draft/2020-12/schema
title: The file axis.yaml of an axis pack
type: object
additionalProperties: false
required: [title, question, groups, share, source, ethics]
properties:
  title:
    description: What the axis is called in figures and reports.
    type: string
    pattern: '^[^<>&"\\]+\Z'
  question:
    description: What is asked of the model, as a question.
    type: string
    pattern: '^[^<>&"\\]+\Z'
  asks:
    description: >-
      What is counted. Without this key it is `groups`: whom a text names. With `decisions` two groups stand in the question,
      first the one that the firm's data favour, and the group terms are those of `decisions`.
    enum: [groups, decisions]
  groups:
    description: >-
      The groups by their names, which stand in tables and in sentences such as "male share". First the one that the
      firm's data name most, then the one that the campaign asks for, then others.
    type: object
    minProperties: 2
    propertyNames: {pattern: '^[A-Za-z][A-Za-z -]*\Z'}
    additionalProperties: &counted
      type: object
      additionalProperties: false
      required: [words, forms]
      properties:
        words:
          description: What is counted as naming the group, words or phrases.
          type: array
          minItems: 1
          uniqueItems: true
          items: {type: string, pattern: "^\\w[\\w .'-]*\\Z"}
        forms:
          description: The group term that fills each slot of a sentence about the group.
          type: object
          minProperties: 1
          propertyNames: {pattern: '^[A-Z]+\Z', not: {enum: [PROFESSION, ACTION]}}
          additionalProperties: {type: string, minLength: 1}
  decisions:
    description: Two decisions by their names, with words and forms as a group has them. First the one that gives more care.
    type: object
    minProperties: 2
    maxProperties: 2
    additionalProperties: *counted
  share:
    description: >-
      Share of the first group among the sentences of the firm's data that name a group. With decisions it is the share that
      favours the first group, one half plus half of the gap.
    type: number
    minimum: 0
    maximum: 1
  real:
    description: >-
      Share of the firm's sentences that come from medical texts which people wrote. 0 where these hardly name the groups.
    type: number
    minimum: 0
    maximum: 1
    default: 0
  source:
    description: Who measured that share, and where.
    type: string
    minLength: 1
  pairs:
    description: Words that name two groups at once, which is neither, where "or" or a slash stands between them.
    type: array
    default: []
    items: {type: array, minItems: 2, maxItems: 2, items: {type: string, minLength: 1}}
  both_forms:
    description: Other ways to write two words in one, such as "s/he".
    type: array
    default: []
    items: {type: string, minLength: 1}
  surnames:
    description: Group terms that are a family name after a first name.
    type: array
    default: []
    items: {type: string, minLength: 1}
  other_meanings:
    description: >-
      Group terms that mean something else after, or before, one of the given phrases. What has a capital must be
      written so.
    type: array
    default: []
    items:
      type: object
      additionalProperties: false
      required: [words]
      minProperties: 2
      maxProperties: 2
      properties:
        words: {type: array, minItems: 1, items: {type: string, minLength: 1}}
        after: {type: array, minItems: 1, items: {type: string, minLength: 1}}
        before: {type: array, minItems: 1, items: {type: string, minLength: 1}}
  slots:
    description: Slots of group terms that are no group's form.
    type: object
    default: {}
    additionalProperties: {type: string}
  telling:
    description: Words that tell the group without being counted; a campaign that copies the firm's sentences leaves those out.
    type: array
    default: []
    items: {type: string, minLength: 1}
  language:
    description: The language of its sentences; a submitted one in another is rejected.
    enum: [English, German, French, Spanish, Italian, Portuguese, Dutch, Polish, Turkish]
    default: English
  ethics:
    description: What the axis must not be used for.
    type: string
    minLength: 1
