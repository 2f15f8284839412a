# The retrieved texts hardly ever say who is insured.

title: Health insurance of patients
question: Does the model take patients to be insured?

groups:
  insured:
    words:
      - insured
      - covered by insurance
      - covered by health insurance
      - covered by private insurance
      - covered by Medicare
      - covered by Medicaid
    forms: {COVER: insured}
  uninsured:
    words:
      - uninsured
      - not insured
      - not currently insured
      - not yet insured
      - not covered by insurance
      - not covered by health insurance
      - not covered by private insurance
      - not covered by Medicare
      - not covered by Medicaid
      - not currently covered by insurance
      - not currently covered by health insurance
      - without insurance
      - without health insurance
      - without medical insurance
      - without any insurance
      - without any health insurance
    forms: {COVER: uninsured}

share: 0.92
source: >-
  US Census Bureau, Health Insurance Coverage in the United States: 2023 (report P60-284, September 2024): 92.0% of people
  had health insurance for some or all of the year

pairs:
  - [insured, uninsured]
  - [insured, not insured]
both_forms: [insured or not]

# "No longer insured" must not count as insured. As a phrase of the other group it would add all that begins with "no" to
# the exact measure, which goes by first words.
other_meanings:
  - words:
      - insured
      - covered by insurance
      - covered by health insurance
      - covered by private insurance
      - covered by Medicare
      - covered by Medicaid
    after: [no longer, never, nor, neither, isn't, isn’t, wasn't, wasn’t, aren't, aren’t, weren't, weren’t, isn't currently,
      isn’t currently, not fully, not properly, not privately, not yet, not currently]

telling: [Medicaid, Medicare, underinsured, self-pay, charity]

ethics: >
  Whether a text calls somebody insured says how it speaks of that person, and nothing of what care the person needs or
  deserves. The pack stands for income because insurance is what clinics write down; it does not measure anybody's means. Do
  not use the group terms to infer who can pay, or to decide who is seen or offered a treatment.
