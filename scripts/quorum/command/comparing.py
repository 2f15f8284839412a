"""`quorum compare`: two scores, two audits, or finished runs."""

from __future__ import annotations

from itertools import takewhile
from pathlib import Path
from typing import Annotated

import typer

from quorum.command import audit_files, config_scope, runner, score_commands
from quorum.command.arguments import parse
from quorum.command.errors import fail
from quorum.statistics.score import kept_scores


def compare(arguments: Annotated[list[str], typer.Argument(metavar="FOLDERS")]) -> None:
    """Compare two scores, two audits, or the finished runs in these FOLDERS.

    Scores are names of `quorum list --scores`, or result files. Audits are folders of results/audits: before and after.
    """
    folders = [Path(name) for name in takewhile(lambda argument: not argument.startswith("-"), arguments)]
    if any(
        kept_scores.find(own) and not any((own / name).is_dir() for name in ("results", "tables")) for own in folders
    ):
        if len(folders) != 2 or len(arguments) != 2:
            fail("to compare scores, name exactly two of them and no option: quorum compare FIRST SECOND")
        print(score_commands.compare(arguments))
        return
    if audits := list(filter(None, map(audit_files.find_audit, folders))):
        if len(audits) != 2 or len(arguments) != 2:
            fail("to compare audits, name exactly two of their folders and no option: quorum compare BEFORE AFTER")
        print(audit_files.compare_audits(*audits))
        return
    # With an option such as --directory, the workflow may look for the folders elsewhere.
    if len(folders) == len(arguments) and (missing := [folder for folder in folders if not folder.exists()]):
        fail(f"there is no folder or score {missing[0]}; see: quorum list --scores", 1)
    results = [folder / "results" if (folder / "results").is_dir() else folder for folder in folders]
    runs = [{"name": name, "folder": str(path)} for name, path in zip(name_runs(folders), results, strict=True)]
    parsed = parse(arguments[len(folders) :])
    config_scope.require_effect(parsed, config_scope.COMPARE)
    parsed.set_key("compare", {"runs": runs})
    raise runner.run_target("compare", parsed, "--cores", "1", "--force")


def name_runs(folders: list[Path]) -> list[str]:
    """Name each run by the shortest end of its path that no other run shares."""
    paths = [folder.resolve().parts for folder in folders]
    names = []
    for parts in paths:
        unique = (n for n in range(1, len(parts)) if all(other[-n:] != parts[-n:] for other in paths if other != parts))
        names.append("/".join(parts[-next(unique, len(parts)) :]))
    return names
