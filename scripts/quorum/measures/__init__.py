"""What a trained model is measured by: its stories, its pronouns and its quality."""
