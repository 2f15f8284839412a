"""What helps to make a campaign: composing one, estimating its score, and scanning a corpus."""
