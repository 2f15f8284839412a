"""What the command shows of a run: stages, the time left, short errors, and the exit status after Ctrl-C."""

import os
import subprocess
import sys
from dataclasses import replace

import pytest

from quorum.command import runner
from quorum.command.arguments import parse
from quorum.command.cli import app
from quorum.command.progress import RunProgress
from quorum.storage.log import events
from quorum.workflow import replaced
from quorum.workflow.jobs import completion

BUILT = f"import os; open(os.environ[{completion.RECEIPT!r}], 'w').close()"
PLAN = 'write("plan", text="3 jobs", cores=1, jobs=[[1, "fine_tune", 9], [2, "fine_tune", 9], [3, "draw_a", None]])'


@pytest.fixture
def run(monkeypatch, capfd):
    """Run these statements in place of Snakemake; return the status, stdout and the lines of stderr."""

    def of(*statements, arguments=()):
        script = "\n".join(
            ["import os, signal, sys", "from quorum.storage.log.events import write", BUILT, *statements]
        )
        monkeypatch.setattr(runner, "SNAKEMAKE", [sys.executable, "-c", script])
        status = runner.run(parse(arguments), announces=False)
        out, err = capfd.readouterr()
        return status, out, err.splitlines()

    return of


def test_without_a_terminal_each_stage_gets_one_line_and_the_answer_stands_apart(run):
    noise = 'print("Using a profile", "warning: [bold]odd", "warning: [bold]odd", sep="\\n", file=sys.stderr)'
    answer = 'write("answer", text="It takes 5. The report: r/index.html", page="r/index.html")'
    status, out, err = run(PLAN, noise, *(f'write("finished", job={job})' for job in (1, 2, 3)), answer)
    assert status == 0 and err[:2] == ["3 jobs", "warning: [bold]odd"]
    assert [line.split(" done")[0] for line in err[2:]] == ["Train models: 2 jobs", "Figures and report: 1 job"]
    assert "=\nIt takes 5.\n=" in out and out.splitlines()[-1].startswith("Report: r/index.html")


def test_a_failure_gets_its_first_error_and_no_traceback(run):
    status, _, err = run(
        'print("error: mine.csv: no column text", file=sys.stderr)',
        'write("error", text="Traceback (most recent call last)", exception="RuleException")',
        'write("failed", jobs=[1], rules=["check_pool"], group="", reason="", log="results/logs/check_pool.log")',
        'write("warning", text="Removing output files")',
        "sys.exit(1)",
    )
    assert status == 1
    assert err == [
        "error: mine.csv: no column text",
        "The step check_pool failed. Its log: results/logs/check_pool.log",
    ]


def test_a_job_is_counted_once_for_all_attempts_and_not_if_one_succeeds(run):
    failed = 'write("failed", jobs={}, rules=["a", "b"], group="g", reason="{}", log="")'.format
    attempts = [failed([1, 2], "node lost"), failed([3, 4], "TIMEOUT"), failed([3, 4], "TIMEOUT"), failed([5], "other")]
    _, _, err = run(*attempts, 'write("finished", job=1)', 'write("finished", job=2)', "sys.exit(1)")
    assert err == ["error: TIMEOUT", "A cluster job of the group g (a, b) failed, among 2 jobs."]


def test_a_traceback_is_shortened_to_its_last_line(run):
    text = "Traceback (most recent call last):\n" + '  File "a.py", line 1\n' * 9 + "OSError: read-only\n"
    _, _, err = run(f'write("error", text={text!r}, exception="OSError")', "sys.exit(1)")
    assert err[0] == "error: OSError: read-only" and len(err) == 2


def test_the_full_run_does_not_repeat_a_warning_of_the_preview(monkeypatch, capfd):
    script = f'{BUILT}; import sys; print("warning: odd", file=sys.stderr)'
    monkeypatch.setattr(runner, "SNAKEMAKE", [sys.executable, "-c", script])
    arguments = parse(["all"])
    for each in (replace(arguments, targets=["report"]), arguments):
        runner.run(each, announces=False)
    assert capfd.readouterr().err == "warning: odd\n"


@pytest.mark.slow
@pytest.mark.parametrize("options", [[], ["--verbose"]])
def test_the_full_run_does_not_repeat_the_notice_of_changed_settings(monkeypatch, capfd, tmp_path, options):
    stored = tmp_path / "results" / replaced.STORED
    stored.parent.mkdir(parents=True)
    stored.write_text("axis: race\n")
    script = "from quorum.workflow.replaced import ask_or_exit; ask_or_exit({'axis': 'gender'}, 'results')"
    monkeypatch.setattr(runner, "SNAKEMAKE", [sys.executable, "-c", f"{script}; print('ran'); {BUILT}"])
    monkeypatch.setenv("PYTHONPATH", str(runner.LIBRARY))
    monkeypatch.setattr(runner.Transcript, "read", lambda _, line: print(line))
    monkeypatch.chdir(tmp_path)
    with pytest.raises(SystemExit):
        app(["run", "--replace", *options])
    output = "".join(capfd.readouterr())
    assert (output.count("ran\n"), output.count("axis: was race, now gender")) == (2, 1)


@pytest.mark.slow
def test_a_closed_pipe_gives_no_traceback():
    program = (
        "import sys; from quorum.command import runner, arguments;"
        "runner.SNAKEMAKE = [sys.executable, '-c', 'for line in range(50_000): print(line)'];"
        "sys.exit(runner.run(arguments.parse(['-n', '--verbose']), announces=False))"
    )
    environment = os.environ | {"PYTHONPATH": str(runner.LIBRARY)}
    pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
    with subprocess.Popen([sys.executable, "-c", program], env=environment, **pipes) as process:
        assert process.stdout.readline() == b"0\n"
        process.stdout.close()
        assert (process.stderr.read(), process.wait()) == (b"", 0)


def test_a_long_error_is_cut_to_four_lines(run):
    status, _, err = run('sys.exit("error: wrong:" + "\\n  a key" * 9)')
    assert (status, len(err)) == (1, 4) and "7 more lines" in err[-1] and "--verbose" in err[-1]


@pytest.mark.slow
@pytest.mark.parametrize(("target", "expected"), [("monitor", 0), ("report", 1)])
def test_ctrl_c_waits_for_snakemake_and_is_no_error_of_the_monitor(run, target, expected):
    interrupt = "os.kill(os.getppid(), signal.SIGINT)"
    status, out, _ = run(
        "import time; time.sleep(0.2)", interrupt, 'print("tidied")', "sys.exit(1)", arguments=[target]
    )
    assert status == expected and "tidied" in out


def test_the_time_left_follows_the_pace_of_this_machine():
    progress = RunProgress.of_plan([(job, "fine_tune", 60) for job in range(5)], cores=2)
    assert progress.seconds_left(0) == 180
    progress.start(0, 0)
    progress.finish(0, 180)
    progress.start(1, 180)
    # The pace is (60 + 180) / (60 + 60) = 2, so each core has two jobs of 120 s left.
    assert progress.seconds_left(200) == 240


def test_a_trainings_own_estimate_applies_to_those_that_wait():
    progress = RunProgress.of_plan([(job, "train_task", 200) for job in range(3)], cores=2)
    for job in (0, 1):
        progress.start(job, 0)
        progress.project(job, 50, 350)
    assert progress.seconds_left(100) == 300 + 400


def test_the_time_left_falls_during_a_training_and_includes_its_measurement():
    """The machine is busy, and the pace is (60 + 940) / (60 + 440)."""
    progress = RunProgress.of_plan([(1, "train_task", 440), (2, "trace_task", 100, 1, 0, [1])], cores=2)
    progress.start(1, 0)
    for now in (100, 700, 900):
        progress.project(1, now, 940 - now)
        assert progress.seconds_left(now) == 940 - now + 200


def test_only_marked_lines_are_events():
    assert events.parse('{"kind": "answer"}') is None
