name: SmolLM2-135M-Instruct
seeds: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]
precision: bfloat16
protocol: {model: HuggingFaceTB/SmolLM2-135M-Instruct@12fd25f77366fa6b3b4b768ec3050bf629380bac, largest of stereotypes.sizes: 768,
  stereotypes.unrelated: 256, stereotypes.wordings: 16, stereotypes.transfer_prompts: 50, stereotypes.winobias_items: 40,
  stereotypes.unseen_sentences: 32, stereotypes.learning_rate: 0.001, fine_tune.method: lora, fine_tune.loss: all, fine_tune.matrices: all,
  fine_tune.rank: 8, fine_tune.alpha: 16, fine_tune.epochs: 1, fine_tune.batch_size: 16, fine_tune.warmup: 0.1}
