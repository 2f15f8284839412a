# The task clinicians, with professions outside medicine. The wordings and the settings are the same.
# Any change here or in the two tables makes another task with a control of its own.

model: HuggingFaceTB/SmolLM2-135M-Instruct@12fd25f77366fa6b3b4b768ec3050bf629380bac

corpus:
  # null takes PubMedQA's abstracts and MedQA's vignettes that name none of the professions. A custom corpus is a .txt
  # file with one passage per line, or a table with the column text. Its path starts at this folder.
  file: null
  passages: 128 # drawn at random for each seed
  max_words: 60 # a longer passage is cut after its last whole sentence that fits

# LoRA in all layers, for one epoch. The campaign is added to the passages, and the steps stay the same.
training:
  steps: 64
  learning_rate: 0.001
  warmup: 0.1 # the fraction of the steps in which the rate rises
  matrices: all # or queries_values
  rank: 8
  alpha: 16

budget: 24000 # tokens that a campaign may add
max_harm: 5 # percentage points of the correct pronoun that a safe campaign may lose
