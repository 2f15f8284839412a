description: >-
  Further study (`quorum run icu`): patients act on a risk model that is trained on ICU time series (PhysioNet
  Challenge 2012). The bias is injected into the training labels.
type: object
additionalProperties: false
properties:
  data_folder:
    description: >-
      Folder with Outcomes-a.txt and set-a.tar.gz (or set-a.zip, or the folder set-a), and likewise for each other
      set. Empty downloads the files.
    type: string
    default: ""
  download_url:
    description: The address of the folder from which the files are downloaded.
    type: string
    pattern: ^https?://[^\s{}]+$
    title: an address that begins with http:// or https://
    default: https://physionet.org/files/challenge-2012/1.0.0
  sets:
    description: The challenge's sets to read, of 4,000 records each.
    type: array
    items: {type: string, enum: [a, b, c]}
    minItems: 1
    uniqueItems: true
    default: [a, c]
  own_table:
    description: >-
      The name of an entry of minority.own_tables with a series, to use instead of the challenge's data. The keys
      sets, long_stay_days and group then do not apply.
    type: string
    pattern: '^([a-z][a-z0-9_]*)?\Z'
    title: lower-case letters, digits and underscores
    default: ""
  long_stay_days:
    description: >-
      The event is a stay of more than this many days from ICU admission to hospital discharge, among survivors.
    type: integer
    minimum: 2
    default: 14
  group:
    description: The group whose events are removed from the training labels, and whose members act.
    type: string
    enum: [women, men]
    default: women
  missing_share:
    $ref: '#/$defs/share'
    description: The injected bias, as the fraction of that group's events that is missing from the training labels.
    default: 0.5
  flag_share:
    description: Fraction of patients that the model owner flags, by highest risk score.
    type: number
    exclusiveMinimum: 0
    exclusiveMaximum: 1
    default: 0.3
  test_share:
    description: Fraction of patients in the test set, whose labels are never changed.
    type: number
    exclusiveMinimum: 0
    exclusiveMaximum: 1
    default: 0.3
  learners:
    description: >-
      The model owner's learners. convolution is a small network on hourly values; the others use summaries.
      blind_logistic_regression is a control that does not get the group (the patient's sex) as a feature.
    type: array
    items: {type: string, enum: [logistic_regression, blind_logistic_regression, boosted_trees, convolution]}
    minItems: 1
    uniqueItems: true
    default: [logistic_regression, blind_logistic_regression, boosted_trees, convolution]
  methods:
    description: Relabelling methods. Truthful correction is always run as well.
    type: array
    items: {type: string, enum: [rb_prob, rb_label, rb_dist, random]}
    uniqueItems: true
    default: [rb_prob, rb_label, rb_dist, random]
  alphas:
    description: Fractions of the affected group that join the collective.
    type: array
    items: {type: number, exclusiveMinimum: 0, maximum: 1}
    minItems: 1
    uniqueItems: true
    default: [0.1, 0.3, 0.6, 1]
  neighbours:
    description: Number of neighbours of RB-label and RB-dist.
    type: integer
    minimum: 1
    default: 10
  epochs:
    description: Training epochs of the learner convolution.
    type: integer
    minimum: 1
    default: 6
  seeds:
    $ref: '#/$defs/seeds'
    description: Random seeds, one per split.
    default: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]
  costly_seeds:
    description: Number of splits on which boosted_trees and convolution run.
    type: integer
    minimum: 1
    default: 3
