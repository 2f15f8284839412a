"""A score in words, tables and charts."""
