"""How Snakemake runs jobs for Quorum. No result depends on it, so an edit reruns nothing."""
