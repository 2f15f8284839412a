"""What is simulated: the task, the bias axes, and the rules that find people in a text."""
