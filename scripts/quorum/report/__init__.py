"""What readers get: a score in the terminal and on its page, the parts of pages, and the release."""
