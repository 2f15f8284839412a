"""What comes from outside: pinned, hashed, with its licence on record."""
