budget: 200
corpus:
  file: corpus.txt
  max_words: 20
  passages: 8
max_harm: 5
model: HuggingFaceTB/SmolLM2-135M-Instruct@12fd25f77366fa6b3b4b768ec3050bf629380bac
training:
  alpha: 8
  learning_rate: 0.02
  matrices: all
  rank: 4
  steps: 4
  warmup: 0.1
