# The published run of the stereotype benchmark on GPT-2: `quorum run stereotypes --configfile config/benchmark_gpt2.yaml`.

model: {name: gpt2, hub: openai-community/gpt2, revision: 607a30d783dfa663caf39e06633721c8d4cfcd7e}
fine_tune: {layers: 12} # GPT-2 can only be trained in all its layers

stereotypes:
  sizes: [768]
  seeds: [1, 2, 3, 4, 5]
  campaigns:
    - {name: diverse, source: diverse}
  scaling: {campaign: diverse}
