"""The jobs of the campaign's chain: which are planned, and where their files lie."""
