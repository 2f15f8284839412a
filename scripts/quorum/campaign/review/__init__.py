"""Show how a user's task was read, and find what is valid but probably not meant."""
