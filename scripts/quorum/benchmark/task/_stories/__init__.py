"""Who is in the stories that a model writes: the story bias, and side effects that the harm misses."""
