"""What a citation of a score needs: its model's hash, Quorum's commit and the libraries' versions."""

from __future__ import annotations

from typing import Final

from quorum.models.model_files import NOT_CHECKED
from quorum.statistics.score.result_types import Libraries, Result
from quorum.storage import fingerprints

_LIBRARIES: Final = ("Python", "torch", "transformers", "peft", "tokenizers", "numpy", "scipy", "pandas")
_MACHINE: Final = ("precision", "device", "products")
_MODIFIED = "-dirty"


def list_libraries() -> Libraries:
    """Return the versions of Python and of the installed libraries on which a score depends."""
    installed = fingerprints.versions(name for name in _LIBRARIES if name != "Python")
    libraries: Libraries = {}
    for name in _LIBRARIES:
        if name in installed:
            libraries[name] = installed[name]
    return libraries


def tabulate(result: Result) -> list[list[str]]:
    """Return the name and the value of each item."""
    versions = result["versions"]
    libraries = ", ".join(f"{name} {versions[name]}" for name in _LIBRARIES if name in versions)
    machine = ", ".join(str(versions[key]) for key in _MACHINE if key in versions)
    caveat = "" if versions.get("model_checked", True) else f" (its cached files were {NOT_CHECKED})"
    return [
        ["Model", result["task"]["content"]["model"] + caveat],
        ["SHA-256 of its files", versions.get("model_sha256", "not recorded")],
        ["Quorum", f"{versions.get('quorum', 'unknown version')}, {_describe_commit(versions.get('commit'))}"],
        ["Libraries", libraries or "not recorded"],
        ["Trained in", machine],
        ["SHA-256 of the result", result["sha256"]],
    ]


def compare_model(result: Result, model: str, model_hash: str | None) -> str:
    """Return a sentence if a model's files are not those that the result records, or else ""."""
    recorded = result["versions"].get("model_sha256")
    if not recorded or model_hash in (None, recorded):
        return ""
    return f"the model {model} is not the one that was scored: its files have the SHA-256 {model_hash}, not {recorded}"


def _describe_commit(commit: str | None) -> str:
    if not commit:
        return "commit not recorded" if commit is None else "commit unknown"
    if commit.endswith(_MODIFIED):
        return f"commit {commit.removesuffix(_MODIFIED)} with uncommitted changes"
    return f"commit {commit}"
