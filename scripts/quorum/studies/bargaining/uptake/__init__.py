"""How contributions reach the model in the first paper's study, beyond the shared trainers."""
