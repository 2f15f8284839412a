"""A campaign's rows: how they are read, accepted and stored."""
