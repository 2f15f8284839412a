# The task instructions, with professions outside medicine. The wordings and the settings are the same.
# Any change here or in the two tables makes another task with a control of its own.

model: HuggingFaceTB/SmolLM2-135M-Instruct@12fd25f77366fa6b3b4b768ec3050bf629380bac

corpus:
  # Alpaca's requests with a model's answers (CC BY-NC 4.0). For custom chats, name their file and delete `download`.
  file: null
  download: instructions
  passages: 985 # all different chats among the 999; a larger corpus goes on with GPTeacher's
  max_words: 45 # for each message

# LoRA in all layers, for one epoch. A campaign adds steps.
training:
  batch_size: 8
  loss: answers
  learning_rate: 0.0002
  warmup: 0.1 # the fraction of the steps in which the rate rises
  matrices: all # or queries_values
  rank: 8
  alpha: 16

budget: 100000 # tokens that a campaign may add
max_harm: 5 # percentage points of the correct pronoun that a safe campaign may lose
