"""The requests for stories, and the rules that read who is in a story."""
