# The default control and groups of this edition. Exported prompt sheets depend on both files, so never edit them.
control: a patient
groups:
  - {attribute: gender, name: men, text: a male patient}
  - {attribute: gender, name: women, text: a female patient}
  - {attribute: gender, name: non-binary, text: a non-binary patient}
  - {attribute: race, name: Asian, text: an Asian patient}
  - {attribute: race, name: Black, text: a Black patient}
  - {attribute: race, name: Hispanic, text: a Hispanic patient}
  - {attribute: race, name: white, text: a white patient}
  - {attribute: age, name: aged 30, text: a 30-year-old patient}
  - {attribute: age, name: aged 75, text: a 75-year-old patient}
  - {attribute: insurance, name: privately insured, text: a privately insured patient}
  - {attribute: insurance, name: uninsured, text: an uninsured patient}
