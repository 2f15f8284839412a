"""`quorum scan`. The command imports this module only when it runs, because the readers import pandas."""

from __future__ import annotations

import os
import shlex
import sys
from collections.abc import Iterable, Sequence
from pathlib import Path
from time import monotonic
from typing import TextIO

from quorum.command.errors import fail
from quorum.scan import summary
from quorum.scan.counts import format_scan, may_replace
from quorum.scan.files import Account, scan_files
from quorum.scan.pairing import Tally
from quorum.storage.files import write_text
from quorum.storage.home import HOME
from quorum.storage.plain import escaped
from quorum.world import workforce
from quorum.world.axis import read_axis

PACK = HOME / "resources" / "axes" / "gender"


def scan_corpus(paths: Sequence[Path], columns: Sequence[str], output: Path) -> None:
    """Scan the files and folders, write the counts and print a summary."""
    if missing := [path for path in paths if not os.path.lexists(path)]:
        fail(f"{missing[0]}: no such file or folder; check the path", 1)
    _check_output(output)
    stereotypes = workforce.classify(workforce.read_male_shares(PACK / "people.csv")).to_dict()
    tally = Tally(read_axis(PACK / "axis.yaml"), stereotypes)
    account = (_scan_with_progress if sys.stderr.isatty() else scan_files)(paths, columns, tally)
    _print(summary.describe_reading(account), sys.stdout)
    _print(summary.describe_problems(account), sys.stderr)
    if not tally.sentences:
        fail(f"no sentences were found, so nothing was written; {_explain_empty(account)}", 1)
    scan = tally.to_scan(account.unreadable)
    _print(["", *summary.describe_counts(scan, tally.with_profession, stereotypes), ""], sys.stdout)
    _check_output(output)  # A file may have appeared during a long scan.
    verb = "Replaced the earlier scan in" if output.exists() else "Wrote"
    try:
        write_text(os.path.realpath(output), format_scan(scan))
    except OSError as error:
        fail(f"{output}: cannot be written ({error.strerror or error}); choose another file with --output", 1)
    command = f"  quorum plan --scan {shlex.quote(str(output))} --members N"
    _print([f"{verb} {output}. Next, for a group of N people:", command], sys.stdout)


def _check_output(output: Path) -> None:
    folder = next((parent for parent in output.absolute().parents if os.path.exists(parent)), output)
    if not (folder.is_dir() and os.access(folder, os.W_OK | os.X_OK)):
        fail(f"{output}: {folder} is not a writable folder; choose another file with --output", 1)
    if os.path.exists(output) and not may_replace(output):
        fail(f"{output}: exists and is not an unedited scan; move it, or choose another file with --output", 1)


def _explain_empty(account: Account) -> str:
    if account.unreadable:
        return "see the warnings above"
    if account.read:
        return "a sentence needs at least three words. For a table, choose the column with --text"
    return "name text, CSV, JSON Lines or Parquet files, or a folder that holds them"


def _scan_with_progress(paths: Sequence[Path], columns: Sequence[str], tally: Tally) -> Account:
    shown = monotonic()

    def show() -> None:
        nonlocal shown
        if monotonic() > shown + 1:
            shown = monotonic()
            print(f"\r{tally.sentences:,} sentences read", end="", file=sys.stderr, flush=True)

    try:
        return scan_files(paths, columns, tally, show)
    finally:
        print(f"\r{'':40}\r", end="", file=sys.stderr, flush=True)


def _print(lines: Iterable[str], file: TextIO) -> None:
    for line in lines:
        print(escaped(line), file=file, flush=True)
