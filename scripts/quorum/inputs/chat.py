"""A row of a campaign or of a corpus, which is a text or a chat. Training imports this module, so it has no imports."""

Chat = tuple[tuple[str, str], ...]
"""The role and the text of each message."""
Row = str | Chat
UNTRAINED = "assistant (not trained)"
"""The role of an answer that stays as context, but gets no loss."""
