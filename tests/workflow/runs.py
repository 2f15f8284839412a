"""The workflow in a folder of its own: copied there, run there, and what a dry run says it would do."""

from __future__ import annotations

import atexit
import compileall
import gc
import multiprocessing.context
import multiprocessing.forkserver
import os
import re
import runpy
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from unittest import mock

import yaml

ROOT = Path(__file__).parents[2]
# Not imported from the library: a forked run must import the copy in its own folder.
# The study stereotypes has no target of its own name.
STUDIES = sorted({path.parent.name for path in ROOT.glob("scripts/quorum/studies/*/study.yaml")} - {"stereotypes"})
# axes repeats the whole workflow, external scores benchmarks of a fixed size, and icu needs records (test_icu_run.py).
# minority is a part of all.
EVERYTHING = ("all", *(name for name in STUDIES if name not in ("axes", "external", "icu", "minority")))
RETRIEVED = Path("resources", "retrieved")
PRELOADING = Path(__file__).with_name("preloading")

_PARTS = (
    "CITATION.cff",
    "LICENSE",
    "Snakefile",
    "config",
    "profiles",
    "requirements.txt",
    "resources",
    "rules",
    "scripts",
)
_LONG_AGO = 1_600_000_000


@dataclass(frozen=True)
class Job:
    """A job of a dry run: its rule, inputs, outputs, wildcards and why it would run."""

    rule: str
    input: tuple[str, ...]
    output: tuple[str, ...]
    wildcards: dict[str, str]
    reason: str


def write_tiny(folder: Path) -> Path:
    """Write the test-sized configuration of the main study and of all further studies as tiny.yaml."""
    parts = [Path(__file__).with_name("tiny.yaml"), *sorted(ROOT.glob("tests/support/study_examples/*.yaml"))]
    (folder / "tiny.yaml").write_text("\n".join(part.read_text(encoding="utf-8") for part in parts), encoding="utf-8")
    return folder / "tiny.yaml"


def copy_sources(folder: Path) -> Path:
    """What a run needs of this checkout, older than anything that a run makes of it."""
    folder.mkdir(parents=True, exist_ok=True)
    # For these thousands of small files, shutil takes several times as long.
    subprocess.run(["cp", "-Rp", f"{_prepare_sources()}/.", folder], check=True)
    return folder


@cache
def _prepare_sources() -> Path:
    """One copy with compiled modules, which every start of the workflow would otherwise compile again."""
    folder = Path(tempfile.mkdtemp(prefix="quorum-sources-"))
    atexit.register(shutil.rmtree, folder, ignore_errors=True)
    folder.chmod(0o755)
    for part in _PARTS:
        source = ROOT / part
        if source.is_dir():
            shutil.copytree(source, folder / part, ignore=shutil.ignore_patterns("retrieved", "__pycache__"))
        else:
            shutil.copy(source, folder / part)
    write_tiny(folder / "config")
    for path in folder.rglob("*"):
        os.utime(path, (_LONG_AGO, _LONG_AGO))
    compileall.compile_dir(folder / "scripts" / "quorum", quiet=1, rx=re.compile(r"/quorum/.*/scripts/"))
    return folder


def copy_retrieved(source: Path, folder: Path) -> None:
    """What `source` has retrieved, if anything; the large files are shared by hard links."""
    if (source / RETRIEVED).is_dir():
        shutil.copytree(source / RETRIEVED, folder / RETRIEVED, copy_function=_link_large)


def copy_with_random_weights(folder: Path) -> Path:
    """The sources and the downloads, in which a tiny random network takes the place of the default model."""
    from random_model import write_model

    copy_retrieved(ROOT, copy_sources(folder))
    (weights,) = (folder / RETRIEVED / "model").glob("*--SmolLM2-135M-Instruct/*/model.safetensors")
    weights.unlink()  # It is a link to the checkout's file.
    write_model(weights.parent)
    for larger in (folder / RETRIEVED / "model").glob("*-360M-*"):  # Tests hash every file of a run.
        shutil.rmtree(larger)
    return folder


def copy_run(source: Path, folder: Path) -> Path:
    """A finished run with all of its records, to be spoilt."""
    return Path(shutil.copytree(source, folder, copy_function=_link_large, dirs_exist_ok=True))


def _link_large(source: str, destination: str) -> None:
    if os.path.getsize(source) > 10_000_000:
        try:
            os.link(source, destination)
        except OSError:  # Another file system, which may be in memory.
            os.symlink(os.path.realpath(source), destination)
        return
    shutil.copy2(source, destination)


def write_config(folder: Path, changes: dict, name: str = "changes.yaml") -> str:
    """The changes as a file for --configfile, relative to the folder."""
    (folder / name).write_text(yaml.safe_dump(changes), encoding="utf-8")
    return name


def command(*arguments: str, configs: Iterable[str] = ()) -> list[str]:
    """`snakemake ARGUMENTS` by this Python."""
    files = list(configs)
    return [sys.executable, "-m", "snakemake", *arguments, *(["--configfile", *files] if files else [])]


def environment(**changes: str) -> dict[str, str]:
    """What a user's Snakemake finds around it, and not what these tests run in."""
    inherited = {key: value for key, value in os.environ.items() if not key.startswith(("SNAKEMAKE", "PYTEST"))}
    if "FORK_SERVER" in inherited and changes.get("PYTHONPATH"):
        changes["PYTHONPATH"] += f"{os.pathsep}{PRELOADING}"
    return inherited | {"PATH": f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}"} | changes


@cache
def _start_fork_server() -> multiprocessing.context.ForkServerContext:
    """Start the process that is forked for each run. Half of a small dry run would be imports."""
    context = multiprocessing.get_context("forkserver")
    context.set_forkserver_preload(["warm_snakemake"])
    # Python 3.11 does not give the server this process's module path.
    with mock.patch.dict(os.environ, PYTHONPATH=str(PRELOADING)):
        multiprocessing.forkserver.ensure_running()
    return context


def snakemake(folder: Path, *arguments: str, configs: Iterable[str] = (), **changes: str):
    """`snakemake ARGUMENTS` in the folder, with changes to the environment; stdout holds all that it says."""
    return run_module(folder, command(*arguments, configs=configs)[2:], **changes)


def run_module(folder: Path, words: list[str], **changes: str):
    """`python -m WORDS` for snakemake or quorum, as `snakemake` above. PYTHONPATH counts only among the changes."""
    if "FORK_SERVER" in os.environ and words[0] == "quorum":
        # That server has transformers, which a score imports for the tokenizer.
        return subprocess.run(
            [sys.executable, "-P", "-m", *words],
            cwd=folder,
            env=environment(**changes),
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            encoding="utf-8",
            errors="replace",
        )
    with tempfile.NamedTemporaryFile("r", encoding="utf-8", errors="replace") as said:
        arguments = (folder, words, changes, environment(**changes), said.name)
        process = _start_fork_server().Process(target=_run_main, args=arguments)
        process.start()
        process.join()
        assert process.exitcode is not None
        return subprocess.CompletedProcess(words, process.exitcode, said.read())


def _run_main(folder: Path, arguments: list[str], changes: dict, environment: dict[str, str], said: str) -> None:
    """What `python -m ARGUMENTS` does, in a process that was forked for it."""
    gc.freeze()  # so that the collector skips the preloaded packages
    gc.set_threshold(50_000)
    os.chdir(folder)
    os.environ.clear()
    os.environ.update(environment)
    with open(said, "w") as file:
        for stream in (1, 2):
            os.dup2(file.fileno(), stream)
    # A user's Python does not know where pytest finds the library.
    sys.path = [path for path in sys.path if not path.startswith((str(ROOT / "scripts"), str(ROOT / "tests")))]
    sys.path[:0] = filter(None, changes.get("PYTHONPATH", "").split(os.pathsep))
    sys.argv = arguments
    runpy.run_module(arguments[0], run_name="__main__")


def run(folder: Path, *targets: str, configs: Iterable[str] = ("config/tiny.yaml",), **changes: str):
    """The workflow on two cores."""
    return snakemake(folder, "--cores", "2", *targets, configs=configs, **changes)


BLOCK = re.compile(r"^(?:local)?rule (\w+):\n((?:    .*\n)+)", re.MULTILINE)
ENTRY = re.compile(r"^    (\w+): (.*)$", re.MULTILINE)


def planned(folder: Path, *targets: str, configs: Iterable[str] = ("config/tiny.yaml",)) -> list[Job]:
    """The jobs that a run of the targets would do."""
    finished = snakemake(folder, "--dry-run", *targets, configs=configs)
    assert finished.returncode == 0, finished.stdout
    jobs = []
    for rule, lines in BLOCK.findall(finished.stdout):
        entries = dict(ENTRY.findall(lines))
        wildcards = dict(pair.split("=", 1) for pair in entries.get("wildcards", "").split(", ") if pair)
        needed, made = (
            tuple(filter(None, entries.get(kind, "").replace(" (update)", "").split(", ")))
            for kind in ("input", "output")
        )
        jobs.append(Job(rule, needed, made, wildcards, entries.get("reason", "")))
    total = re.search(r"^total +(\d+)$", finished.stdout, re.MULTILINE)
    assert len(jobs) == (int(total[1]) if total else 0), finished.stdout
    return jobs


def needed(jobs: Iterable[Job], target: str) -> list[Job]:
    """Of jobs that were planned together, those that one target needs: a file, or a rule without wildcards."""
    jobs = list(jobs)
    makers = {job.rule: job for job in jobs} | {path: job for job in jobs for path in job.output}
    found, waiting = {}, [target]
    while waiting:
        job = makers.get(waiting.pop())
        if job and id(job) not in found:
            found[id(job)] = job
            waiting += job.input
    assert found, f"{target} was not planned"
    return list(found.values())


def count(jobs: Iterable[Job]) -> Counter[str]:
    """How many jobs of each rule. A batch of figures counts as the rules of its figures."""
    return Counter(
        rule
        for job in jobs
        for rule in [f"draw_{Path(path).stem}" for path in job.output if path.endswith(".svg")] or [job.rule]
    )
