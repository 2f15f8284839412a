# Two further models for `quorum run model_stereotypes --configfile config/gpt2.yaml`. They take 0.9 GB of disk.

stereotypes:
  other_models:
    - {hub: openai-community/gpt2, revision: 607a30d783dfa663caf39e06633721c8d4cfcd7e}
    - {hub: distilbert/distilgpt2, revision: 2290a62682d06624634c1f46a6ad5be0f47f38aa}
