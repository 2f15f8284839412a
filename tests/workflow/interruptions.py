"""Interrupts runs at random moments and resumes them: `python tests/workflow/interruptions.py --moments 20`.

Every trial is a run of the whole study in a folder of its own. At a moment drawn uniformly from the time that an
undisturbed run takes, a signal goes to its whole process group, or to Snakemake alone. Then `snakemake --cores 2` is
given again, and nothing else. It must do no finished job again, and there must be the same files as without the
interruption, no more and no fewer, byte for byte but for those that hold times.
"""

from __future__ import annotations

import argparse
import hashlib
import json
import os
import random
import re
import shutil
import signal
import subprocess
import tempfile
import time
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from fnmatch import fnmatch
from pathlib import Path

import runs
import yaml

RUN = ("--cores", "2", "--printshellcmds")
# Of tiny.yaml one style, one filter, one size: every rule, and half of the jobs. The precision is set, since it is
# measured, and two measurements may differ.
SHORT = {
    "collective": {"styles": ["varied"], "sizes": [0, 40]},
    "defense": {"names": ["none", "tfidf"]},
    "fine_tune": {"dtype": "float32"},
    "audit": {"max_tokens": 1},
    "minority": {"seeds": [1]},
}
# Where a run leaves files: results, what was retrieved, and what is kept of servers and pools.
PLACES = ("results", "resources", ".quorum")
# Files that say when something was done or how long it took. That they are there is compared, what is in them is not.
TIMES = (
    "results/benchmarks/*",
    "results/logs/*",
    "results/tables/costs.*",
    "results/machine/precision.parquet",
    "results/report/index.html",
)
# Seconds from the signal until the last process must be gone.
SILENT_WITHIN = 30.0
PATIENCE = 120.0
HANGS = "Snakemake did not end by itself"


@dataclass(frozen=True)
class Undisturbed:
    """What a run leaves that nobody interrupts (see `files`), its seconds and number of jobs."""

    files: dict[str, str]
    seconds: float
    jobs: int


@dataclass(frozen=True)
class Trial:
    """One interruption: its signal, to whom, after how many seconds; jobs finished before it and run after it, seconds
    from the signal until no process was left, and what was wrong in the end (nothing, if the run recovered)."""

    signal: str
    alone: bool
    moment: float
    before: int
    after: int
    silence: float
    wrong: tuple[str, ...]

    def __str__(self) -> str:
        to = "Snakemake" if self.alone else "group"
        return (
            f"{self.signal} to {to} after {self.moment:.1f} s: {self.before} jobs before, {self.after} after, "
            f"silence after {self.silence:.1f} s; {'; '.join(self.wrong) or 'recovered'}"
        )


def prepare(folder: Path, config: Path | None = None, changes: dict = SHORT) -> Path:
    """The workflow with `config` and changes to it as its own configuration, so that no option names it."""
    runs.copy_sources(folder)
    runs.copy_retrieved(runs.ROOT, folder)
    content = yaml.safe_load((config or folder / "config" / "tiny.yaml").read_text(encoding="utf-8"))
    for section, values in changes.items():
        content[section] = content.get(section, {}) | values
    (folder / "config" / "config.yaml").write_text(yaml.safe_dump(content), encoding="utf-8")
    return folder


def files(folder: Path, but: Iterable[str] = ()) -> dict[str, str]:
    """All that a run has left, hidden too, by its path: SHA-256, or "" for a folder and for a file that holds times.

    but: further patterns of files whose content is not to be compared.
    """
    found = {}
    for place in PLACES:
        for path in sorted((folder / place).rglob("*")):
            name = path.relative_to(folder).as_posix()
            varies = path.is_dir() or any(fnmatch(name, pattern) for pattern in (*TIMES, *but))
            found[name] = "" if varies else hashlib.sha256(path.read_bytes()).hexdigest()
    return found


def differences(found: dict[str, str], expected: dict[str, str]) -> list[str]:
    """What is wrong with the files of a run that was disturbed, in words; nothing if they are the expected ones."""
    kinds = {
        "lacks": expected.keys() - found.keys(),
        "has besides": found.keys() - expected.keys(),
        "differs in": {path for path in found.keys() & expected.keys() if found[path] != expected[path]},
    }
    return [f"{what} {len(paths)} files: {', '.join(sorted(paths)[:5])}" for what, paths in kinds.items() if paths]


def begun(folder: Path) -> list[str]:
    """Snakemake's marks of jobs under way, and its locks: a run that has ended leaves none."""
    return [path.name for part in ("incomplete", "locks") for path in (folder / ".snakemake" / part).rglob("*")]


def undisturbed(folder: Path, **study: object) -> Undisturbed:
    """Runs the workflow in the folder, unless an earlier call did."""
    kept = folder.with_suffix(".json")
    if not kept.exists():
        prepare(folder, **study)
        began = time.monotonic()
        done = runs.snakemake(folder, *RUN)
        assert done.returncode == 0, done.stdout[-20_000:]
        kept.write_text(json.dumps({"seconds": time.monotonic() - began, "jobs": len(jobs(done.stdout)[1])}))
    return Undisturbed(files(folder), **json.loads(kept.read_text()))


def jobs(words: str) -> tuple[set[str], set[str]]:
    """The jobs that a run has begun, and those that it has finished, each by its rule and first output."""
    blocks = [(rule, dict(runs.ENTRY.findall(lines))) for rule, lines in runs.BLOCK.findall(words)]
    known = {
        entries["jobid"]: f"{rule}: {entries.get('output', '').split(', ')[0].removesuffix(' (update)')}"
        for rule, entries in blocks
        if "jobid" in entries
    }
    finished = re.findall(r"^Finished jobid: (\d+)", words, re.MULTILINE)
    return set(known.values()), {known[job] for job in finished}


def living(session: int) -> list[int]:
    """Processes of a session that have not ended."""
    found = []
    for path in Path("/proc").glob("[0-9]*/stat"):
        try:
            state, _, _, its_session = path.read_text().rpartition(")")[2].split()[:4]
        except OSError:
            continue  # it has just ended
        if int(its_session) == session and state != "Z":
            found.append(int(path.parent.name))
    return found


def silence(session: int, since: float) -> float:
    """Seconds from `since` until the last process of the session was gone; waits for it, but not for ever."""
    while living(session) and time.monotonic() - since < PATIENCE:
        time.sleep(0.05)
    return time.monotonic() - since


def interrupt(folder: Path, name: str, moment: float, alone: bool) -> tuple[str, int, float] | None:
    """Starts a run, and sends it the signal of that name after `moment` seconds; returns as soon as Snakemake is gone.

    What Snakemake said, the session of its processes, and when the signal was sent; None if the run came to its end
    before the signal ended it.
    """
    # What a shell starts in the background ignores SIGINT, and so would its children.
    signal.signal(signal.SIGINT, signal.default_int_handler)
    said = folder.with_suffix(".log")
    with said.open("w") as log:
        # In a session of its own, as in a terminal of its own: the signal must not come back to this program.
        run = subprocess.Popen(
            runs.command(*RUN), cwd=folder, env=runs.environment(), stdout=log, stderr=log, start_new_session=True
        )
        try:
            run.wait(moment)
            return None
        except subprocess.TimeoutExpired:
            (os.kill if alone else os.killpg)(run.pid, signal.Signals[name])
        sent = time.monotonic()
        try:
            run.wait(PATIENCE)
        except subprocess.TimeoutExpired:
            os.killpg(run.pid, signal.SIGKILL)
            log.write(HANGS)
        run.wait()
    return (said.read_text(encoding="utf-8"), run.pid, sent) if run.returncode else None


def attempt(folder: Path, reference: Undisturbed, name: str, moment: float, alone: bool = False) -> Trial | None:
    """Interrupts a run in the folder that was prepared, resumes it, and compares; None if it ended before `moment`.

    Where Snakemake alone is hit, the run is resumed without waiting for its orphans.
    """
    interrupted = interrupt(folder, name, moment, alone)
    if interrupted is None:
        return None
    words, session, sent = interrupted
    wrong = [HANGS] if HANGS in words else []
    with ThreadPoolExecutor() as pool:
        silent = pool.submit(silence, session, sent)
        if not alone:
            silent.result()
        resumed = runs.snakemake(folder, *RUN)
    if silent.result() > SILENT_WITHIN:
        wrong.append(f"the last process was gone after {silent.result():.1f} s")
    if resumed.returncode:
        wrong.append(f"the resumed run failed: {resumed.stdout[-2000:]}")
    finished, (again, ended) = jobs(words)[1], jobs(resumed.stdout)
    if finished & again:
        wrong.append(f"finished jobs were done again: {'; '.join(sorted(finished & again)[:5])}")
    # A job that is killed while it writes leaves its hidden workspace, which nothing reads.
    outputs = {path: digest for path, digest in files(folder).items() if ".quorum-tmp" not in path}
    wrong += differences(outputs, reference.files)
    if left := begun(folder):
        wrong.append(f"Snakemake's marks were left: {', '.join(left[:5])}")
    third = runs.snakemake(folder, *RUN).stdout
    if "Nothing to be done" not in third:
        wrong.append("a third run had something to do")
    return Trial(name, alone, moment, len(finished), len(ended), silent.result(), tuple(wrong))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--moments", type=int, default=20, help="for each signal (20)")
    parser.add_argument("--signals", nargs="+", default=["SIGINT", "SIGTERM", "SIGKILL"])
    parser.add_argument("--alone", action="store_true", help="to Snakemake alone, in place of its process group")
    parser.add_argument("--config", type=Path, help="a configuration that is run as it is, in place of a short one")
    parser.add_argument("--seed", type=int, default=random.randrange(10**6), help="of the moments")
    parser.add_argument("--folder", type=Path, help="where the undisturbed run is kept, for a next time")
    given = parser.parse_args()
    study = {"config": given.config, "changes": {}} if given.config else {}
    draw = random.Random(given.seed)
    with tempfile.TemporaryDirectory() as temporary:
        reference = undisturbed((given.folder or Path(temporary)) / "undisturbed", **study)
        print(f"seed {given.seed}; undisturbed: {reference.jobs} jobs, {reference.seconds:.0f} s", flush=True)
        for name in given.signals:
            trials: list[Trial] = []
            tries = 0
            while len(trials) < given.moments:
                tries += 1
                if tries > 3 * given.moments:
                    raise SystemExit(f"{name} does not end runs")
                folder = prepare(Path(temporary, "interrupted"), **study)
                trial = attempt(folder, reference, name, draw.uniform(0, reference.seconds), given.alone)
                shutil.rmtree(folder)
                if trial:
                    trials.append(trial)
                    print(trial, flush=True)
            recovered = sum(not trial.wrong for trial in trials)
            twice = sum(trial.before + trial.after - reference.jobs for trial in trials) / len(trials)
            print(
                f"{name}: {recovered} of {len(trials)} recovered; {twice:.1f} jobs done twice, on average", flush=True
            )


if __name__ == "__main__":
    main()
