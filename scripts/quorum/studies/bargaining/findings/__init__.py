"""What the tables say: one module for each thing that is found."""
