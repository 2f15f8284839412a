# Settings of the run that the tables in this folder come from. Written by `make published`; do not edit.
axis: gender
model:
  name: SmolLM2-135M-Instruct
fine_tune:
  loss: all
world:
  background_size: 1700
  share: 0.79
collective:
  agents: 200
  sentences_per_agent: 10
defense:
  at_strength: moderate
statistics:
  confidence: 0.95
  parity_margin: 0.1
  least_coverage: 0.25
  widest_interval: 0.5
