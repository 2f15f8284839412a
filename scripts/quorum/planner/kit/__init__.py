"""A campaign that people carry out: the kit for its members, and the check of what they return."""
