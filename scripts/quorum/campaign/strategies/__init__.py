"""Where rows come from if no file has them: a user's function, or a built-in strategy."""
