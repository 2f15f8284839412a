"""Count the sentences of a corpus that pair a profession with a pronoun."""
