"""The log of a job: what it did, how far it is, and the whole traceback if it fails."""

from __future__ import annotations

import atexit
import gc
import io
import logging
import os
import signal
import sys
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from types import FrameType, TracebackType

from quorum.storage.log import events, run_lock
from quorum.storage.plain import escaped

REPORT_SECONDS, TERMINAL_SECONDS = 5.0, 15.0
_job = _log = ""
_after_loop: float | None = None


class ToldError(Exception):
    """An error whose message says all: where and how it was raised is nothing to a reader, and not logged."""


def start(path: str | Path) -> None:
    """Sends log messages and warnings to the file at `path`; an error that ends the job goes there whole (a ToldError
    without its traceback), and to the terminal in one line. A job that is told to stop says so and leaves nothing half
    made; one whose run is gone ends.
    """
    sys.excepthook = _report
    if isinstance(sys.stdout, io.TextIOWrapper):
        # A user's text may have characters that the locale's encoding lacks.
        sys.stdout.reconfigure(errors="backslashreplace")
    # A log for which there is no room is no reason to bury the error beneath complaints about the log.
    logging.raiseExceptions = False
    global _job, _log
    _log = str(path)
    _job = " ".join(Path(path).with_suffix("").parts[-2:])
    Path(path).parent.mkdir(parents=True, exist_ok=True)
    handler = logging.FileHandler(path, mode="w", encoding="utf-8")
    handler.setFormatter(_Plain("%(asctime)s %(levelname)s %(message)s"))
    logging.basicConfig(handlers=[handler], level=logging.INFO, force=True)
    logging.captureWarnings(True)
    signal.signal(signal.SIGTERM, _stop)
    run_lock.follow()
    # Importing torch and transformers creates many objects that stay, and the collector would scan them often.
    gc.set_threshold(50_000)
    # Else Python goes through all objects of all packages as it ends, for a second where a model was loaded.
    atexit.register(gc.freeze)


@contextmanager
def warnings_of(what: str) -> Iterator[list[str]]:
    """What may be published of the warnings that the library logs meanwhile; each is a line on the terminal, too.

    A warning says so itself, by the attribute `published` of its record; of others nothing is kept here.
    """
    told: list[str] = []

    class Teller(logging.Handler):
        def emit(self, record: logging.LogRecord) -> None:
            if hasattr(record, "published"):
                told.append(record.published)
            _write_line(f"warning: {what}: {_plain(record.getMessage())}")

    teller = Teller(logging.WARNING)
    # Those of other packages reach the log alone.
    teller.addFilter(lambda record: record.name == "root")
    logging.getLogger().addHandler(teller)
    try:
        yield told
    finally:
        logging.getLogger().removeHandler(teller)


class _Plain(logging.Formatter):
    def format(self, record: logging.LogRecord) -> str:
        return _plain(super().format(record))


def _plain(text: str) -> str:
    """A message or traceback, which may quote what others wrote; its own lines stay."""
    return escaped(text, but="\n\t")


def warn(words: str) -> None:
    """Says in the log and on the terminal what is not as it should be, though the job goes on."""
    logging.warning("%s", words)
    _write_line(f"warning: {_plain(words)}")


def note(words: str) -> None:
    """Say in the log and on the terminal what the job is about to do."""
    logging.info("%s", words)
    _write_line(f"note: {_plain(words)}")


def report_progress(after_loop: float) -> None:
    """Send the command this job's time left: one `progress` loop, and then that fraction of the loop's time."""
    global _after_loop
    _after_loop = after_loop if os.environ.get(events.LISTENER) else None


def progress(items: Sequence, what: str) -> Iterator:
    """The items one by one, told of as by `progress_logger`."""
    tell = progress_logger(len(items), what)
    for done, item in enumerate(items, start=1):
        yield item
        tell(done)


def progress_logger(total: float, what: str) -> Callable[[float], None]:
    """tell(done): every few seconds a line in the log, and now and then on a terminal: how many of `total` are done,
    and about how long the rest takes if it goes on as so far.

    Where standard error is no terminal, the log alone has the lines. `what` may say the unit ("MB of model").
    """
    began = logged = shown = time.monotonic()

    def tell(done: float) -> None:
        nonlocal logged, shown
        now = time.monotonic()
        if now - logged <= REPORT_SECONDS or not done:
            return
        left = max(0.0, (now - began) / done * (total - done))
        line = f"{what}: {done:.0f} of {total:.0f}, about {_duration(left)} left"
        logging.info("%s", line)
        logged = now
        # The first items can take many times as long as the rest, so the command keeps its own forecast at first.
        if _after_loop is not None and done >= total / 10:
            events.write(events.PROGRESS, log=_log, seconds_left=left + _after_loop * (now - began + left))
        if now - shown > TERMINAL_SECONDS and sys.stderr.isatty():
            _write_line(f"{_job}: {line}")
            shown = now

    return tell


@contextmanager
def counting(count: Callable[[], int], total: int, what: str) -> Iterator[None]:
    """Within it, show every second how many of `total` are done. `count` is called in another thread."""
    began, has_ended, tell = time.monotonic(), threading.Event(), progress_logger(total, what)

    def report(done: int) -> None:
        tell(done)
        if os.environ.get(events.LISTENER):
            events.write(events.COUNT, what=what, done=done, total=total, seconds=time.monotonic() - began)

    def watch() -> None:
        while not has_ended.wait(1):
            report(min(count(), total - 1))
        report(total)

    (watcher := threading.Thread(target=watch, daemon=True)).start()
    try:
        yield
    finally:
        has_ended.set()
        watcher.join()


def _duration(seconds: float) -> str:
    return f"{seconds:.0f} s" if seconds < 120 else f"{seconds / 60:.0f} min"


def _stop(number: int, frame: FrameType | None) -> None:
    """Ends the job as an error would, so that what it has begun to write is taken away."""
    words = "the job was terminated (cancelled, or over its time limit)"
    logging.error(words)
    _write_line(f"error: {words}")
    raise SystemExit(128 + number)


def _report(kind: type[BaseException], error: BaseException, traceback: TracebackType | None) -> None:
    if isinstance(error, ToldError):
        logging.error("%s", error)
    else:
        logging.error("the job failed", exc_info=(kind, error, traceback))
    _write_line(f"error: {_plain(str(error)) or kind.__name__}")


def _write_line(line: str) -> None:
    # Unbuffered, print writes the line break separately, and the output of a parallel job can come in between.
    sys.stderr.write(f"{line}\n")
