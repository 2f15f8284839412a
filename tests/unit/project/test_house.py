"""The files around the study agree with each other, and the Makefile sets up what it says."""

from __future__ import annotations

import ast
import os
import re
import shutil
import subprocess
import sys
import tomllib
from pathlib import Path

import pytest
import yaml
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name
from packaging.version import Version

from quorum.storage import catalogue
from quorum.storage.tables import meaning

ROOT = Path(__file__).parents[3]
PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]
EXTRAS = {f"requirements-{extra}.txt": lines for extra, lines in PROJECT["optional-dependencies"].items()}
DIRECT = {"requirements.txt": PROJECT["dependencies"], **EXTRAS}
PIN = re.compile(r"([A-Za-z0-9._-]+)==([0-9][A-Za-z0-9.]*)")


def read(name: str) -> str:
    return (ROOT / name).read_text(encoding="utf-8")


def pins(name: str) -> dict[str, str]:
    """Version by canonical name of a requirements file; every line must be one exact pin."""
    lines = [line for line in read(name).splitlines() if line and not line.startswith(("#", "-r "))]
    found = {line: PIN.fullmatch(line) for line in lines}
    loose = [line for line, match in found.items() if match is None]
    assert not loose, f"{name}: not exact pins: {loose}"
    pinned = {canonicalize_name(match[1]): match[2] for match in found.values() if match}
    assert len(pinned) == len(lines), f"{name}: a package is pinned twice"
    return pinned


# ---- dependencies ----------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("name", DIRECT)
def test_every_direct_dependency_is_pinned_within_its_bounds(name):
    pinned = pins(name)
    for requirement in map(Requirement, DIRECT[name]):
        version = pinned[canonicalize_name(requirement.name)]
        assert requirement.specifier.contains(version), f"{requirement} against {version}"
    if name in EXTRAS:
        assert pins("requirements.txt").items() <= pinned.items()
    assert not [package for package in pinned if package.startswith(("nvidia", "cuda", "triton"))]


@pytest.mark.parametrize(
    "name", ["transformers", "peft", "snakemake", "snakemake-interface-logger-plugins", "altair", "torch", "httpx2"]
)
def test_the_pin_is_the_oldest_allowed_version(name):
    """`make test-newest` tests the other end of the range."""
    (allowed,) = (line.specifier for line in map(Requirement, PROJECT["dependencies"]) if line.name == name)
    (oldest,) = (bound.version for bound in allowed if bound.operator == ">=")
    assert Version(pins("requirements.txt")[name]) == Version(oldest)


@pytest.mark.slow
def test_every_import_is_a_direct_dependency():
    """What only comes along with another package can go with it."""
    known = {"yaml": "pyyaml", "sklearn": "scikit-learn", "vl_convert": "vl-convert-python"}
    direct = {canonicalize_name(requirement.name) for requirement in map(Requirement, PROJECT["dependencies"])}
    for path in {*ROOT.glob("scripts/**/*.py")} - {*ROOT.glob("scripts/manual/*.py")}:
        for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
            names = [alias.name for alias in node.names] if isinstance(node, ast.Import) else []
            names += [node.module] if isinstance(node, ast.ImportFrom) and node.module else []
            for module in {name.split(".")[0] for name in names} - sys.stdlib_module_names - {"quorum"}:
                assert canonicalize_name(known.get(module, module)) in direct, f"{path}: {module}"


def test_conda_and_the_container_install_the_pins_and_nothing_else():
    python, _, pip = yaml.safe_load(read("envs/study.yaml"))["dependencies"]
    assert python == "python=3.11"
    [line] = pip["pip"]
    option, path = line.split()
    assert option == "--requirement" and (ROOT / "envs" / path).resolve() == ROOT / "requirements.txt"
    installs = re.findall(r"pip install (.*)", read("Dockerfile"))
    assert installs == ["--no-cache-dir --requirement requirements.txt"]


def test_every_direct_dependency_is_explained():
    explained = re.findall(r'^  "([^"]+)",  # \S', read("pyproject.toml"), re.MULTILINE)
    assert sorted(explained) == sorted(line for lines in DIRECT.values() for line in lines)


@pytest.mark.parametrize("name", [*DIRECT, "pyproject.toml", "Makefile", "Dockerfile", "envs/study.yaml"])
def test_no_file_says_where_packages_come_from(name):
    """That is the machine's own setting."""
    assert not re.search(r"https?:|--(extra-)?index-url|--find-links|[^_]trusted-host", read(name))


# ---- one version, one Python -----------------------------------------------------------------------------------------


def test_the_version_is_the_same_everywhere():
    version = PROJECT["version"]
    assert yaml.safe_load(read("CITATION.cff"))["version"] == version
    assert re.search(r"^## ([0-9.]+)", read("CHANGELOG.md"), re.MULTILINE)[1] == version
    assert f'container: "docker://quorum:{version}"\n' in read("Snakefile")


def test_the_licence_is_the_same_everywhere():
    assert PROJECT["license"] == yaml.safe_load(read("CITATION.cff"))["license"] == "MIT"
    assert read("LICENSE").startswith("MIT License\n")


def test_the_oldest_python_is_the_same_everywhere():
    assert PROJECT["requires-python"] == ">=3.11,<3.15"
    assert "FROM python:3.11-slim\n" in read("Dockerfile")
    assert "sys.version_info >= (3, 11)" in read("Makefile")


# ---- the documents ---------------------------------------------------------------------------------------------------


def test_the_page_of_tables_is_made_from_the_schemas():
    assert read("docs/tables.md") == catalogue.describe(), "run `make docs/tables.md`"


def test_the_page_of_tables_leads_to_each_columns_own_definition():
    definition = re.compile(r"^\| `(\w+)` \| (.*) \|$", re.MULTILINE)
    page, shared = catalogue.describe().split("\n## Shared columns\n")
    shared = dict(definition.findall(shared))
    sections = dict(section.split("\n", 1) for section in page.split("\n### ")[1:])
    for name, table in catalogue.SCHEMAS.items():
        shared_part, _, bounded = sections[name].split("| column")[0].partition("With bounds:")
        bounds = {f"{column}_{end}" for column in re.findall(r"`(\w+)`", bounded) for end in ("low", "high")}
        referred = re.findall(r"`(\w+)`", shared_part)
        found = dict(definition.findall(sections[name])) | {column: shared[column] for column in referred}
        assert bounds <= set(table.names)
        assert found == {
            column.name: " | ".join([column.dtype + ", may be empty" * column.optional, *meaning(column.name, name)])
            for column in table.columns
            if column.name not in bounds
        }


@pytest.mark.parametrize("page", sorted(path.name for path in (ROOT / "docs").glob("*.md")))
def test_links_between_the_documents_lead_somewhere(page):
    for target in re.findall(r"\]\(([^)#:]+)(?:#[^)]*)?\)", read(f"docs/{page}")):
        assert (ROOT / "docs" / target).exists(), target


# ---- checks ----------------------------------------------------------------------------------------------------------


@pytest.mark.slow
def test_the_hooks_need_no_network():
    hooks = yaml.safe_load(read(".pre-commit-config.yaml"))["repos"]
    assert [repository["repo"] for repository in hooks] == ["local"]
    assert {hook["language"] for hook in hooks[0]["hooks"]} == {"system"}
    command = [sys.executable, "-m", "pre_commit", "validate-config", str(ROOT / ".pre-commit-config.yaml")]
    subprocess.run(command, check=True)


@pytest.mark.slow
def test_snakemake_finds_and_reads_the_profile(tmp_path):
    shutil.copytree(ROOT / "profiles", tmp_path / "profiles")
    (tmp_path / "Snakefile").write_text(
        'rule all:\n    input: "good"\n\n'
        'rule good:\n    input: "bad"\n    output: "good"\n    shell: "touch good"\n\n'
        'rule bad:\n    output: "bad"\n    log: "bad.log"\n'
        "    shell: \"echo {resources.mem_mb} {resources.runtime} the rea''son > {log}; exit 1\"\n"
    )
    # Whatever profile the machine has for all workflows is not what is tested here.
    environment = {key: value for key, value in os.environ.items() if key != "SNAKEMAKE_PROFILE"}
    command = [sys.executable, "-m", "snakemake"]
    finished = subprocess.run(
        command, cwd=tmp_path, env=environment, capture_output=True, encoding="utf-8", check=False
    )
    output = finished.stdout + finished.stderr
    profile = yaml.safe_load((ROOT / "profiles" / "default" / "profile.v9+.yaml").read_text(encoding="utf-8"))
    defaults = profile["default-resources"]
    assert finished.returncode == 1
    assert "profile profiles/default" in output
    assert f"{defaults['mem_mb']} {defaults['runtime']} the reason" in output  # show-failed-logs, default-resources


PROFILES = {path.parent.name: path for path in (ROOT / "profiles").glob("*/*.yaml")}


@pytest.mark.parametrize("name", sorted(set(PROFILES) - {"default"}))
def test_a_clusters_profile_does_what_the_default_does_and_names_no_account(name):
    """It takes the place of the default one."""
    default, profile = (yaml.safe_load(PROFILES[which].read_text(encoding="utf-8")) for which in ("default", name))
    for key in set(default) - {
        "cores",
        "default-resources",
        "latency-wait",
        "resources",
        "__definitions__",
        "__use_yte__",
    }:
        assert profile[key] == default[key], key
    assert profile["latency-wait"] > default["latency-wait"]
    assert set(profile["default-resources"]) >= {"mem_mb", "disk_mb"}
    assert profile["executor"] and profile["jobs"] and profile["retries"]
    text = PROFILES[name].read_text(encoding="utf-8")
    assert not re.search(r"^ *slurm_(account|partition): *[^?\s]", text, re.MULTILINE)


def test_another_queue_is_asked_for_what_slurm_is_asked_for():
    slurm, profile = (yaml.safe_load(PROFILES[which].read_text(encoding="utf-8")) for which in ("slurm", "generic"))
    assert profile["groups"].items() <= slurm["groups"].items()
    assert profile["group-components"].items() <= slurm["group-components"].items()
    assert set(profile["group-components"]) == {*profile["groups"].values(), "uptake", "filtered_uptake"}


# ---- the Makefile ----------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(("file", "is_kept"), [("pyvenv.cfg", True), (".made-by-make", False)])
def test_make_deletes_only_an_environment_that_it_created(tmp_path, file, is_kept):
    shutil.copy(ROOT / "Makefile", tmp_path)
    (tmp_path / ".venv" / "bin").mkdir(parents=True)
    (tmp_path / ".venv" / file).touch()
    inherited = {key: value for key, value in os.environ.items() if not key.startswith(("MAKE", "MFLAGS"))}
    subprocess.run(["make", "distclean"], cwd=tmp_path, env=inherited, check=True)
    assert (tmp_path / ".venv").exists() == is_kept


@pytest.mark.parametrize("status", [0, 1])
def test_the_installation_prints_its_log_only_if_it_fails(tmp_path, status):
    shutil.copy(ROOT / "Makefile", tmp_path)
    (tmp_path / "requirements.txt").touch()
    python = tmp_path / "python"
    python.write_text(
        '#!/bin/sh\n[ "$2" = venv ] && mkdir -p .venv/bin && cp "$0" .venv/bin/python\n'
        f'[ "$2" = pip ] || exit 0\necho Collecting moss\nexit {status}\n'
    )
    python.chmod(0o755)
    inherited = {key: value for key, value in os.environ.items() if not key.startswith(("MAKE", "MFLAGS"))}
    command = ["make", "setup", f"PYTHON={python}"]
    done = subprocess.run(command, cwd=tmp_path, env=inherited, capture_output=True, text=True, check=False)
    assert len(done.stdout.splitlines()) == 1 and "moss" in (tmp_path / ".venv" / "install.log").read_text()
    assert bool(done.returncode) == ("moss" in done.stderr) == bool(status)
    assert (tmp_path / ".venv" / ".study-installed").exists() != bool(status)


@pytest.mark.parametrize("target", ["quick", "test"])
def test_each_first_command_of_the_readme_installs_the_quorum_command(tmp_path, target):
    for name in ("Makefile", "requirements.txt", "requirements-dev.txt"):
        shutil.copy(ROOT / name, tmp_path)
    inherited = {key: value for key, value in os.environ.items() if not key.startswith(("MAKE", "MFLAGS"))}
    planned = subprocess.check_output(["make", "--dry-run", target], cwd=tmp_path, env=inherited, text=True)
    assert "chmod +x .venv/bin/quorum" in planned


@pytest.mark.parametrize(("target", "command"), [("quick", "quick"), ("reproduce", "run")])
def test_make_leaves_the_question_before_a_replacement_to_the_command(tmp_path, target, command):
    for name in ("Makefile", "requirements.txt"):
        shutil.copy(ROOT / name, tmp_path)
    inherited = {key: value for key, value in os.environ.items() if not key.startswith(("MAKE", "MFLAGS"))}
    planned = subprocess.check_output(["make", "--dry-run", target], cwd=tmp_path, env=inherited, text=True)
    assert f"-m quorum {command} " in planned and "--replace" not in planned


@pytest.mark.slow
@pytest.mark.parametrize("venv", [".venv", ".quorum/venv"])
def test_the_environment_imports_the_library_after_a_move_but_not_in_the_tests_that_make_runs(tmp_path, venv):
    clone, moved = tmp_path / "clone", tmp_path / "moved clone"
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", clone / venv], check=True)
    shutil.copy(ROOT / "Makefile", clone)
    for name in ("scripts/quorum/__init__.py", ".venv/users-own", "requirements.txt", f"{venv}/.study-installed"):
        (clone / name).parent.mkdir(parents=True, exist_ok=True)
        (clone / name).touch()
    inherited = {"PATH": os.environ["PATH"]}
    subprocess.run(["make", "setup"], cwd=clone, env=inherited, check=True)
    clone.rename(moved)
    command = [moved / venv / "bin" / "python", "-c", "import quorum"]
    assert subprocess.run(command, cwd=tmp_path, env=inherited, check=False).returncode == 0
    probe = ["make", "--eval", "probe: ; $(WITH_VENV) $(RUN) -c 'import quorum'", "probe"]
    done = subprocess.run(probe, cwd=moved, env=inherited, capture_output=True, text=True, check=False)
    assert "No module named 'quorum'" in done.stderr


@pytest.mark.slow
@pytest.mark.parametrize(("status", "chosen"), [(0, None), (1, "squeue")])
def test_slurm_is_asked_with_squeue_if_it_has_no_accounting(tmp_path, monkeypatch, status, chosen):
    import yte

    (tmp_path / "sacct").write_text(f"#!/bin/sh\nexit {status}\n")
    (tmp_path / "sacct").chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setattr("quorum.workflow.startup.prepare", lambda arguments: None)
    monkeypatch.setattr(sys, "path", list(sys.path))
    profile = yte.process_yaml(PROFILES["slurm"].read_text(encoding="utf-8"), require_use_yte=True)
    assert profile.get("slurm-status-command") == chosen and profile["executor"] == "slurm"


@pytest.mark.parametrize("records", [False, True])
def test_clean_keeps_what_cost_a_download_or_money_and_the_monitors_verdicts(tmp_path, records):
    shutil.copy(ROOT / "Makefile", tmp_path)
    kept = ["resources/retrieved", ".quorum"]
    kept += ["results/monitor/judged", "results/scores/1-a/adapters", "results/audits/a"] if records else []
    for name in ("results/tables", "results/.hidden", ".snakemake", *kept):
        (tmp_path / name).mkdir(parents=True)
    inherited = {key: value for key, value in os.environ.items() if not key.startswith(("MAKE", "MFLAGS"))}
    subprocess.run(["make", "clean"], cwd=tmp_path, env=inherited, check=True)
    assert all((tmp_path / name).is_dir() for name in kept)
    assert not (tmp_path / ".snakemake").exists() and not (tmp_path / "results" / "tables").exists()
