"""How long a run will take, and what a finished one cost."""
