"""The log of a job: tried in a process of its own, since it changes how a program ends."""

from __future__ import annotations

import logging
import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from quorum.storage.log import events, logbook

SCRIPTS = Path(__file__).parents[4] / "scripts"
START = "import logging, warnings\nfrom quorum.storage.log import logbook\nlogbook.start('logs/deep/job.log')\n"


def job(folder: Path, code: str) -> tuple[subprocess.CompletedProcess[str], str]:
    done = subprocess.run(
        [sys.executable, "-c", START + code],
        cwd=folder,
        env=os.environ | {"PYTHONPATH": str(SCRIPTS)},
        capture_output=True,
        encoding="utf-8",
        check=False,
    )
    return done, (folder / "logs" / "deep" / "job.log").read_text(encoding="utf-8")


def test_messages_and_warnings_go_to_a_new_log_and_not_to_the_terminal(tmp_path):
    job(tmp_path, "logging.info('earlier')")
    done, log = job(tmp_path, "logging.info('read %d rows', 3)\nwarnings.warn('a doubt')")
    assert done.returncode == 0 and done.stdout == done.stderr == ""
    assert "INFO read 3 rows" in log and "a doubt" in log and "earlier" not in log


def test_an_error_is_one_line_on_the_terminal_and_whole_in_the_log(tmp_path):
    done, log = job(tmp_path, "def deep():\n    raise ValueError('pool.csv: no rows')\ndeep()")
    assert done.returncode != 0
    assert done.stderr == "error: pool.csv: no rows\n"
    assert "Traceback" in log and "in deep" in log and "ValueError: pool.csv: no rows" in log


def test_an_error_whose_message_says_all_has_no_traceback(tmp_path):
    code = "try:\n    1 / 0\nexcept ZeroDivisionError as cause:\n    raise logbook.ToldError('no network') from cause"
    done, log = job(tmp_path, code)
    assert done.returncode != 0 and done.stderr == "error: no network\n"
    assert log.endswith(" ERROR no network\n") and len(log.splitlines()) == 1


def test_what_others_wrote_steers_no_terminal(tmp_path):
    """An escape that clears the screen, a mark that turns the direction of writing, half an emoji."""
    hostile = "a\x1b[2J\u202eb\ud83d"
    code = (
        f"other = {hostile!a}\nlogging.info('seen %s', other)\nlogbook.warn(other)\nraise ValueError('two\\n' + other)"
    )
    done, log = job(tmp_path, code)
    shown = "a\\u001b[2J\\u202eb\\ud83d\n"
    assert done.stderr == f"warning: {shown}error: two\n{shown}"
    assert "seen a\\u001b[2J\\u202eb\\ud83d\n" in log and "\x1b" not in log and "Traceback" in log


def test_an_error_without_words_is_told_by_its_kind(tmp_path):
    assert job(tmp_path, "raise MemoryError")[0].stderr == "error: MemoryError\n"


def test_a_job_that_is_told_to_stop_says_so_and_takes_away_what_it_began(tmp_path):
    code = """
import os, signal
from quorum.storage import files
with files.workspace("model"):
    files.atomically("table", lambda path: os.kill(os.getpid(), signal.SIGTERM))
"""
    done, log = job(tmp_path, code)
    assert done.returncode == 128 + signal.SIGTERM
    assert "cancelled" in done.stderr and done.stderr[7:] in log
    assert [path.name for path in tmp_path.iterdir()] == ["logs"]


@pytest.mark.skipif(not Path("/dev/full").is_char_device(), reason="no /dev/full, the disk that is always full")
def test_a_log_for_which_there_is_no_room_does_not_bury_the_error(tmp_path):
    code = "logging.getLogger().handlers[0].setStream(open('/dev/full', 'w'))\nlogging.info('x')\nraise ValueError('y')"
    assert job(tmp_path, code)[0].stderr.startswith("error: y\n")


@pytest.fixture
def hooks(monkeypatch):
    """What a log takes over is given back."""
    root = logging.getLogger()
    handlers, level, stop = root.handlers[:], root.level, signal.getsignal(signal.SIGTERM)
    monkeypatch.setattr(sys, "excepthook", sys.excepthook)
    monkeypatch.setattr(logging, "raiseExceptions", logging.raiseExceptions)
    yield
    signal.signal(signal.SIGTERM, stop)
    logging.captureWarnings(False)
    for handler in set(root.handlers) - set(handlers):
        handler.close()
    root.handlers[:], root.level = handlers, level


@pytest.mark.usefixtures("hooks")
def test_the_hook_of_a_started_log_reports_an_error(tmp_path, capsys):
    logbook.start(tmp_path / "logs" / "fine_tune" / "seed1.log")
    try:
        raise KeyError("style")
    except KeyError:
        sys.excepthook(*sys.exc_info())
    assert capsys.readouterr().err == "error: 'style'\n"
    assert "Traceback" in (tmp_path / "logs" / "fine_tune" / "seed1.log").read_text(encoding="utf-8")
    assert logbook._job == "fine_tune seed1"


@pytest.fixture
def clock(monkeypatch):
    """A clock that moves when it is told to."""
    now = [0.0]
    monkeypatch.setattr(logbook.time, "monotonic", lambda: now[0])

    def wait(seconds: float) -> None:
        now[0] += seconds

    return wait


def test_progress_gives_every_item_and_tells_the_time_left(clock, capsys, caplog):
    caplog.set_level("INFO")
    seen = []
    for item in logbook.progress(list("abcd"), "batches"):
        seen.append(item)
        clock(6)
    assert seen == list("abcd")
    assert list(logbook.progress([], "nothing")) == []
    assert caplog.messages == [f"batches: {n} of 4, about {24 - 6 * n} s left" for n in (1, 2, 3, 4)]
    assert capsys.readouterr().err == ""  # it is no terminal


def test_a_slow_first_step_does_not_set_the_commands_time_left(clock, monkeypatch, capsys):
    monkeypatch.setattr(logbook, "_after_loop", 0)
    seconds = [70, *[10] * 99]
    for step in logbook.progress(seconds, "steps"):
        clock(step)
    sent = [events.parse(line)["seconds_left"] for line in capsys.readouterr().err.split("\n") if line]
    assert sum(seconds) / 2 < max(sent) < 1.5 * sum(seconds)


def test_quick_items_do_not_fill_the_log(clock, caplog):
    caplog.set_level("INFO")
    for _ in logbook.progress(range(1_000), "steps"):
        clock(0.01)
    assert [record.getMessage().split(",")[0] for record in caplog.records] == ["steps: 501 of 1000"]


def test_on_a_terminal_the_job_says_now_and_then_how_far_it_is(clock, monkeypatch, capsys):
    monkeypatch.setattr(sys.stderr, "isatty", lambda: True, raising=False)
    monkeypatch.setattr(logbook, "_job", "fine_tune seed1")
    for _ in logbook.progress(range(60), "steps"):
        clock(6)
    shown = capsys.readouterr().err.splitlines()
    assert shown[0] == "fine_tune seed1: steps: 3 of 60, about 6 min left"
    assert shown[-1] == "fine_tune seed1: steps: 60 of 60, about 0 s left"
    assert len(shown) == 20


def test_amounts_are_told_by_what_is_left_of_them(clock, caplog):
    """Half of it took 100 seconds, so the other half takes as long; where nothing is done nothing is known."""
    caplog.set_level("INFO")
    tell = logbook.progress_logger(98, "MB of model")
    clock(10)
    tell(0)
    clock(90)
    tell(49)
    clock(100)
    tell(120)
    assert caplog.messages == ["MB of model: 49 of 98, about 100 s left", "MB of model: 120 of 98, about 0 s left"]


def test_a_warning_is_one_write_so_that_parallel_output_cannot_split_it(monkeypatch):
    writes = []
    monkeypatch.setattr(sys.stderr, "write", writes.append)
    logbook.warn("3 rows are left out")
    assert writes[-1] == "warning: 3 rows are left out\n"
