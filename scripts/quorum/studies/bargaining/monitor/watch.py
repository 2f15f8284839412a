"""Following a folder: every file that arrives is read, judged or set aside, and recorded, once."""

from __future__ import annotations

import errno
import logging
import os
import signal
import threading
import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from pathlib import Path
from types import FrameType

from quorum.campaign.submissions import join_lines
from quorum.inputs.readers.arrivals import File, Reading, look, name_of, read, settled
from quorum.inputs.readers.foreign import shown
from quorum.storage.log.logbook import warn
from quorum.studies.bargaining.monitor import records
from quorum.studies.bargaining.monitor.judging import ACCEPTED, FILTERED, INVALID, Firm, judge_files
from quorum.studies.bargaining.monitor.records import Seen

_MOST_CHARACTERS, _MOST_ROWS = 20_000_000, 200_000
"""Of files that are judged together."""
CHANGED = "changed after it was processed, and is not read again; put the new sentences in a new file"
_DENIED = os.strerror(errno.EACCES)


@dataclass(frozen=True)
class Watch:
    """What is followed and how: the folder, the firm, where records lie, seconds between two looks, seconds without a
    new file after which it ends (None: never), the largest file that is read, in bytes, and what files call the columns
    text and agent, where they call them otherwise (`read_submission`). takes_corrections: whether a changed file is
    read again, and a row may have several lines."""

    folder: Path
    records: Path
    firm: Firm
    seconds: float
    until_idle: float | None
    most_bytes: int
    columns: Mapping[str, str] = field(default_factory=dict)
    takes_corrections: bool = False


@dataclass(frozen=True)
class Look:
    """What a look at the folder left: all that is seen, whether that is news, and why the folder could not be read."""

    seen: Seen
    news: bool
    trouble: str
    running: bool


def stopped_by_signals() -> threading.Event:
    """An event that Ctrl-C or SIGTERM sets, so that files at hand are finished first; a second Ctrl-C ends at once."""
    event = threading.Event()

    def stop(number: int, frame: FrameType | None) -> None:
        event.set()
        signal.signal(signal.SIGINT, signal.default_int_handler)

    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, stop)
    return event


def follow(
    watch: Watch, seen: Seen, stop: threading.Event, before_look: Callable[[], object] = lambda: None
) -> Iterator[Look]:
    """A Look after files were dealt with, and after every look without news; the last one is not running.

    The files that are there at a look are judged together, so that many small ones cost what one large one does.
    before_look: what is to be done before each look, such as a simulated arrival.
    """
    before: list[File] = []
    idle_since = time.monotonic()
    while not stop.is_set():
        before_look()
        news, trouble, files = False, "", []
        try:
            files = look(watch.folder)
        except OSError as error:
            trouble = f"{watch.folder}: cannot be read ({error.strerror}); retrying"
        for arrived in deliveries(watch, seen, settled(files, before, time.time(), watch.seconds)):
            seen, news = deal_with(watch, seen, arrived), True
            yield Look(seen, True, trouble, True)
            if stop.is_set():
                break
        if not news:
            yield Look(seen, False, trouble, True)
        # A file that has just come is settled at the next look, at the earliest.
        if news or files != before:
            idle_since = time.monotonic()
        elif watch.until_idle is not None and time.monotonic() - idle_since > watch.until_idle:
            break
        before = files
        stop.wait(watch.seconds)
    logging.info("stopped" if stop.is_set() else f"nothing new for {watch.until_idle:g} s: ended")
    yield Look(seen, True, "", False)


def deliveries(watch: Watch, seen: Seen, files: Iterable[File]) -> Iterator[list[tuple[File, Reading]]]:
    """What is new among the files, read, in parts that are judged together.

    The first file is a part alone, and no part holds more than all before it, or one file. So the parts are few, and
    what comes in great numbers hardly counts against what came before it. Their memory is bounded, too.

    A file that was set aside is read again when it has changed: it may have been half written. So is one that had
    no valid sentence, and any other only if the watch takes corrections. A file with the content of a judged one is
    set aside.
    """
    known = {
        (row.key, row.size, row.modified)
        for row in seen.files.itertuples()
        # Who may read a file can change, and leaves no trace in its size and time.
        if not (_DENIED in row.reason and os.access(Path(os.fsdecode(watch.folder), name_of(row.key)), os.R_OK))
    }
    judged = seen.files[seen.files["judged"]]
    keys = set() if watch.takes_corrections else set(judged.loc[judged["sentences"] > judged[INVALID], "key"])
    contents = dict(zip(judged["sha256"], judged["file"], strict=True))
    part: list[tuple[File, Reading]] = []
    held = before = rows = 0
    judged_rows = len(seen.verdicts)
    for file in files:
        if file.identity in known:
            continue
        if file.key in keys:
            reading = Reading(None, "", CHANGED)
        else:
            reading = read(watch.folder, file, watch.most_bytes, watch.columns, judged_rows)
        if reading.sentences is not None and reading.sha256 in contents:
            reading = Reading(
                None, reading.sha256, f"duplicates {contents[reading.sha256]}, which is already processed"
            )
        if reading.sentences is not None:
            contents[reading.sha256] = shown(name_of(file.key))
            for warning in reading.sentences.attrs.get("warnings", ()):
                warn(f"{contents[reading.sha256]}: {warning}")
            reading.sentences.attrs = {}
            if watch.takes_corrections:
                reading = replace(reading, sentences=join_lines(reading.sentences))
            assert reading.sentences is not None
            new = len(reading.sentences)
            size = sum(len(text) for text in reading.sentences["text"] if isinstance(text, str | bytes))
            if (held and held + size > min(before, _MOST_CHARACTERS)) or (rows and rows + new > _MOST_ROWS):
                yield part
                part, held, before, rows = [], 0, before + held, 0
            held, rows, judged_rows = held + size, rows + new, judged_rows + new
        part.append((file, reading))
    if part:
        yield part


def deal_with(watch: Watch, seen: Seen, arrived: Sequence[tuple[File, Reading]]) -> Seen:
    """What is seen once files that came together are judged or set aside."""
    readings = enumerate((reading for _, reading in arrived), start=seen.last + 1)
    sentences = {number: reading.sentences for number, reading in readings if reading.sentences is not None}
    try:
        verdicts = judge_files(watch.firm, seen.verdicts, sentences) if sentences else None
    except Exception as error:  # whatever is in a file, it must neither end the monitor nor touch the others
        if len(arrived) > 1:
            middle = len(arrived) // 2
            return deal_with(watch, deal_with(watch, seen, arrived[:middle]), arrived[middle:])
        logging.exception("a file cannot be judged")
        [(file, reading)] = arrived
        arrived = [(file, Reading(None, reading.sha256, f"cannot be judged ({type(error).__name__})"))]
        verdicts = None
    when = datetime.now(UTC).isoformat(timespec="seconds")
    seen = records.keep(watch.records, seen, arrived, verdicts, when)
    for row in seen.files.tail(len(arrived)).to_dict("records"):
        if row["judged"]:
            told = (row[key] for key in ("file", ACCEPTED, INVALID, FILTERED))
            logging.info("%s: %d accepted, %d invalid, %d filtered", *told)
        else:
            logging.warning("%s: set aside: %s", row["file"], row["reason"])
    return seen
