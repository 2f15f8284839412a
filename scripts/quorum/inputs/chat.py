"""A row of a campaign or of a corpus. Training depends on this module, so it imports nothing of the library."""

from typing import Final, Literal

UNTRAINED: Final = "assistant (not trained)"
"""The role of an answer that stays as context, but gets no loss."""
Role = Literal["system", "user", "assistant", "assistant (not trained)"]
Message = tuple[Role, str]
"""A role and its text."""
Chat = tuple[Message, ...]
Row = str | Chat
"""A text or a chat."""
