# In this folder, `quorum check contributions` checks the returned spreadsheets, `quorum monitor` follows them as they
# arrive, and `quorum score contributions` trains a model on them.

goal: stereotype # remove the stereotype by profession; the other goal is share
collective:
  agents: 2
  sentences_per_agent: 3
stereotypes:
  task: "instructions"
