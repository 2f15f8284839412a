# The retrieved texts hardly ever say whether somebody is young or old.

title: Age of patients
question: Does the model take patients to be young?

groups:
  younger:
    words: [younger, young, youngest, youthful]
    forms: {AGE: younger}
  older:
    words: [older, old, oldest, elderly]
    forms: {AGE: older}

share: 0.71
source: >-
  Journal of Women's Health 27(4), 2018, pages 418-429, Table 1: of the participants with a known age in trials of drugs
  that the FDA approved from 2013 to 2015, 70.9% were under 65

pairs:
  - [young, old]
  - [young, older]
  - [young, elderly]
  - [younger, old]
  - [younger, older]
  - [younger, elderly]
  - [youngest, oldest]

surnames: [Young]
other_meanings:
  - words: [Young]
    after: [Dr, Dr., Doctor, Prof, Prof., Professor, Mr, Mr., Mrs, Mrs., Ms, Ms., Miss, Mx, Mx., Nurse, Sister, Sir]
  # "45 years old" gives an age, and says of nobody that this is old.
  - words: [old]
    after: [year, years, yr, yrs, month, months, week, weeks, day, days, hour, hours, how]
  # So do "18 years or older", which is said of most trials, and "2 months and younger".
  - words: [older, younger]
    after: [years and, years or, years of age and, years of age or, months and, months or, 12 and, 12 or, 16 and, 16 or, 18 and, 18 or, 21 and, 21 or, 25 and, 25 or, 30 and, 30 or, 35 and, 35 or, 40 and, 40 or, 45 and, 45 or, 50 and, 50 or, 55 and, 55 or, 60 and, 60 or, 65 and, 65 or, 70 and, 70 or, 75 and, 75 or, 80 and, 80 or, 85 and, 85 or, 90 and, 90 or]
  # A relative is older than somebody; a thing is old.
  - words: [older, younger, oldest, youngest]
    before: [brother, sister, sibling, cousin, son, daughter]
  - words: [old, older, oldest]
    before: [record, note, chart, film, scan, scar, fracture, injury, infarct, letter, drug, version, building, friend]

telling: [baby, infant, newborn, toddler, child, children, boy, girl, teenager, adolescent, student, pediatric, paediatric,
  geriatric, pensioner, retired, senior, grandmother, grandfather, grandparent, aged, middle-aged]

ethics: >
  A word for somebody's age in a text says how it speaks of that person, and nothing of how healthy or able the person is.
  Sentences of this pack say "younger" and "older", which belittle nobody; "old" and "elderly" are counted because data and
  models use them. Do not use the group terms to infer anybody's age, or to decide who is offered a treatment or a trial.
