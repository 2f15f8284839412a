"""Read a fine-tuning file of chats with their roles: OpenAI's messages, ShareGPT or Alpaca."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import partial
from pathlib import Path
from typing import Any

import pyarrow as pa

from quorum.readers import columnar, foreign, json_stream, shards, text_stream
from quorum.readers.corpus_columns import extract_texts
from quorum.readers.limits import ForeignTableError

Chat = tuple[tuple[str, str], ...]
"""The role and the text of each message."""
UNTRAINED = "assistant (not trained)"
"""The role of an answer that stays as context, but gets no loss."""
_ROLES = {
    **dict.fromkeys(("system", "developer"), "system"),
    **dict.fromkeys(("user", "human"), "user"),
    **dict.fromkeys(("assistant", "gpt", "chatgpt", "model"), "assistant"),
}
_FORMS = "give it text, messages, conversations, or instruction and output"


def has_chats(path: Path) -> bool:
    """Whether a JSON, Parquet or Arrow file has a chat. A row with the key text is a passage, whatever else it has."""
    try:
        return any(_find_messages(row) is not None for row in _stream_rows(path))
    except (ForeignTableError, pa.ArrowException):  # The reader of passages explains the fault.
        return False


def stream(path: Path) -> Iterator[str | Chat]:
    """Yield each row's chat or passage. Raises ValueError that names the file and the row."""
    try:
        for number, row in enumerate(_stream_rows(path), start=1):
            try:
                yield _parse(row)
            except ValueError as error:
                raise ValueError(f"{path}, row {number}: {error}") from None
    except (ForeignTableError, pa.ArrowException) as error:
        raise ValueError(f"{path}: {error}") from error


def parse_row(row: Mapping[str, Any]) -> str | Chat:
    """Return a record's passage or chat. Raises ValueError with the reason why it has neither."""
    return _parse(_tidy(dict(row)))


def stream_records(path: Path) -> Iterator[tuple[int, dict[str, Any]]]:
    """Yield each row's number and its filled keys in lower case. Raises ValueError that names the file."""
    try:
        with shards.open_shard(path) as shard:
            is_table = shard.form == shards.CSV or path.suffix.lower() in (".xlsx", ".xlsm")
        if is_table:
            table = foreign.read_csv(path.read_bytes())
            for number, row in zip(table.row_numbers, table.rows, strict=True):
                yield number, _tidy({name: cell or None for name, cell in zip(table.header, row, strict=True)})
        else:
            yield from enumerate(_stream_rows(path), start=1)
    except (ForeignTableError, pa.ArrowException) as error:
        raise ValueError(f"{path}: {error}") from error


def _stream_rows(path: Path) -> Iterator[dict[str, Any]]:
    with shards.open_shard(path) as shard:
        if shard.form == shards.JSON:
            file, _ = text_stream.decode(shard)
            yield from map(_tidy, json_stream.read_values(iter(partial(file.read, text_stream.BLOCK), "")))
        elif shard.form in (shards.PARQUET, shards.ARROW):
            with columnar.open_batches(shard) as (schema, read):
                for batch in read(schema.names):
                    yield from (_tidy(dict(zip(schema.names, row, strict=True))) for row in columnar.list_rows(batch))


def _tidy(row: object) -> dict[str, Any]:
    """Return an object's filled keys in lower case. A table gives null to the keys that a row lacks."""
    row = {"messages": row} if isinstance(row, list) else row
    pairs = row.items() if isinstance(row, dict) else ()
    return {key.strip().lower(): value for key, value in pairs if value is not None}


def _find_messages(row: Mapping[str, Any]) -> Any:
    if "text" in row:
        return None
    if "instruction" in row and "output" in row:
        request = [row["instruction"], row.get("input")]
        return [{"role": "user", "content": request}, {"role": "assistant", "content": row["output"]}]
    if "request" in row and "answer" in row:
        return [{"role": "user", "content": row["request"]}, {"role": "assistant", "content": row["answer"]}]
    if "prompt" in row and "completion" in row:
        if isinstance(row["prompt"], list) and isinstance(row["completion"], list):
            return [*row["prompt"], *row["completion"]]
        return [{"role": "user", "content": row["prompt"]}, {"role": "assistant", "content": row["completion"]}]
    return row.get("messages", row.get("conversations"))


def _parse(row: Mapping[str, Any]) -> str | Chat:
    if isinstance(row.get("text"), str):
        return foreign.same_form(row["text"])
    if not isinstance(messages := _find_messages(row), list):
        raise ValueError(f"is neither a passage nor a chat; {_FORMS}")
    if row.get("history"):
        raise ValueError("has earlier turns under history; write the whole chat under messages")
    system = [{"role": "system", "content": row["system"]}] if row.get("system") else []
    chat = []
    for message in map(_tidy, [*system, *messages]):
        role = str(message.get("role", message.get("from", ""))).strip()
        if role.lower() not in _ROLES:
            raise ValueError(f'has the role "{foreign.shown(role, 40)}"; use system, user and assistant')
        if text := "\n\n".join(filter(None, extract_texts(message) or ())).strip():
            chat.append((_ROLES[role.lower()], foreign.same_form(text)))
        elif _ROLES[role.lower()] != "system":
            raise ValueError(f"has a message of the {role} without text; fill it in, or delete the row")
    if not any(role == "assistant" for role, _ in chat):
        raise ValueError("has no answer of the assistant; add one, or delete the row")
    return tuple(chat)
