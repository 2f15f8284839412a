# The study on the paper's own model, LLaMA-4 at a provider, at 100 requests a minute. Put over config.yaml:
#
#     export PROVIDER_KEY=...                                       # the key; it stands in no file
#     snakemake estimate --cores 2 --configfile config/paper.yaml   # what it will ask and cost; sends nothing
#     snakemake --cores 2 --configfile config/paper.yaml
#
# Lines with FILL IN depend on the provider: see docs/models.md.

uptakes: [in_context] # nothing is trained behind an address

in_context:
  sizes: [0, 250, 1000]
  passages: 10
  questions: 20

model:
  backend: endpoint
  name: meta-llama/Llama-4-Scout-17B-16E-Instruct # FILL IN: the name that your provider gives it

endpoint:
  base_url: https://provider.example/v1 # FILL IN
  mode: chat # completions, where the provider has them: its prompts end right before the pronoun, as the paper's
  key_variable: PROVIDER_KEY
  logprobs: 20 # 0 where the provider gives none; the sampled measure then stands alone
  requests_per_minute: 100
  concurrency: 8
  prompt_price: 0.0 # FILL IN: of a million tokens
  completion_price: 0.0 # FILL IN
  max_requests: 20000 # a bound that a mistake would run into
  max_cost: null # FILL IN once the prices are there
