"""The release: what a run leaves for others to build on, in one folder that says what it is."""
