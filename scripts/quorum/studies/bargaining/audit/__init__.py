"""What the model says when it is asked, and what it is still good for."""
