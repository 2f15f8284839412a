"""`quorum new`: a folder with a config.yaml, and a copy of the user's sentences if there are any."""

from __future__ import annotations

import json
import shlex
import shutil
from pathlib import Path

from quorum.command.arguments import OWN
from quorum.command.checking import choose_text_column
from quorum.command.errors import fail
from quorum.storage.plain import escaped

TEMPLATE = """\
# In this folder, `quorum quick` runs a small version of the study and `quorum run` the whole one.
# Keys that are not set here have their defaults.

collective:
  pool_file: {file} # your sentences, one per row
  pool_columns: {{text: {text}, agent: {agent}}} # the sentence, and who wrote it (optional)
  sizes: auto
defense:
  at_size: auto
minority:
  datasets: [] # skips the tabular study, which does not use your sentences

# world:
#   background_size: 1700 # sentences in the training corpus that name a man or a woman
#   share: 0.79 # the share of them that name a man
# seeds: [1] # faster than five seeds, but the intervals then omit the variation between runs
# axis: race # or age, income, triage, or a folder with a custom axis
"""


def create(folder: Path, source: Path | None, text: str | None, agent: str | None) -> str:
    """Create the study and return what to do next. A source that cannot be read creates nothing."""
    name, agent = source.name if source else "mine.csv", agent or "agent"
    copy = folder / name
    is_in_place = source is not None and copy.resolve() == source.resolve()
    for path in [folder / OWN, *([copy] if source and not is_in_place else [])]:
        if path.exists():
            fail(f"{path} exists already; name another folder", 1)
    if source:
        text = text or choose_text_column(source, "text")
        count = _count_sentences(source, text, agent)
    values = {"file": name, "text": text or "text", "agent": agent}
    try:
        folder.mkdir(parents=True, exist_ok=True)
        if source and not is_in_place:
            shutil.copyfile(source, copy)
        quoted = {key: json.dumps(value, ensure_ascii=False) for key, value in values.items()}
        (folder / OWN).write_text(TEMPLATE.format(**quoted), encoding="utf-8")
    except OSError as error:
        cause = "a file of that name exists" if isinstance(error, FileExistsError) else error.strerror
        fail(f"the folder {folder} cannot be created ({cause}); use: quorum new FOLDER --from FILE", 1)
    first = f"with {count:,} sentences from {source}" if source else f"without sentences: save them as {copy}"
    return escaped(f"Created {folder / OWN} {first}.\nNext: cd {shlex.quote(str(folder))} && quorum quick", but="\n")


def _count_sentences(source: Path, text: str, agent: str) -> int:
    from quorum.readers.submitted_files import SubmissionError, read_submission

    if set(source.name) & set("{}<>"):
        fail(f"{source}: the workflow cannot read names with braces or angle brackets; rename the file", 1)
    try:
        return len(read_submission(source, text, agent))
    except SubmissionError as error:
        fail(str(error), 1)
