"""The simulated data of the first paper's study: the owner's corpus, the campaign and the probes."""
