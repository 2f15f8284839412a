"""What comes from outside: users' files, and the pinned downloads."""
