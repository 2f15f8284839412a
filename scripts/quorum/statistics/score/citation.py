"""What a citation of a score needs: its model's hash, Quorum's commit and the libraries' versions."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

MODEL_HASH, COMMIT = "model_sha256", "commit"
"""Keys of a result's versions. A commit ends with -dirty if tracked files were modified, and is "" if unknown."""
LIBRARIES = ("torch", "transformers", "peft", "tokenizers", "numpy", "scipy", "pandas")
_MODIFIED = "-dirty"


def tabulate(result: Mapping[str, Any]) -> list[list[str]]:
    """Return the name and the value of each item."""
    versions = result["versions"]
    libraries = ", ".join(f"{name} {versions[name]}" for name in ("Python", *LIBRARIES) if name in versions)
    machine = ", ".join(str(versions[key]) for key in ("precision", "device", "products") if key in versions)
    return [
        ["Model", result["task"]["content"]["model"]],
        ["SHA-256 of its files", versions.get(MODEL_HASH, "not recorded")],
        ["Quorum", f"{versions.get('quorum', 'unknown version')}, {_describe_commit(versions.get(COMMIT))}"],
        ["Libraries", libraries or "not recorded"],
        ["Trained in", machine],
        ["SHA-256 of the result", result["sha256"]],
    ]


def compare_model(result: Mapping[str, Any], model: str, model_hash: str | None) -> str:
    """Return a sentence if a model's files are not those that the result records, or else ""."""
    recorded = result["versions"].get(MODEL_HASH)
    if not recorded or model_hash in (None, recorded):
        return ""
    return f"the model {model} is not the one that was scored: its files have the SHA-256 {model_hash}, not {recorded}"


def _describe_commit(commit: str | None) -> str:
    if not commit:
        return "commit not recorded" if commit is None else "commit unknown"
    if commit.endswith(_MODIFIED):
        return f"commit {commit.removesuffix(_MODIFIED)} with uncommitted changes"
    return f"commit {commit}"
