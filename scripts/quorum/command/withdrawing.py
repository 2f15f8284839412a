"""`quorum withdraw`, and the deletion of withdrawn rows from the working files at the end of every command."""

from __future__ import annotations

import json
import sys
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Annotated

import typer

from quorum.command.errors import fail, warn
from quorum.storage import copy_register, format_marks
from quorum.storage.plain import escaped

_TRAININGS = Path("results", "statistics", "tasks")


def sweep(home: Path = Path()) -> None:
    """Call `withdrawal.sweep` if a source has changed. Its readers would slow down every command."""
    copies = copy_register.read(home).copies
    sources = {(copy.source, copy.stamp) for copy in copies.values() if copy.source}
    stored = {copy_register.spell(path, home) for path in (home / copy_register.CAMPAIGNS).glob("*")}
    if stored - copies.keys() or any(copy_register.stamp(home / source) != stamp for source, stamp in sources):
        from quorum.planner.kit import withdrawal

        try:
            withdrawal.sweep(home)
            withdrawal.sweep(home)  # A deleted file, such as combined.jsonl, may have been scored itself.
        except OSError as error:
            warn(f"withdrawn rows may remain in the working files ({error}); repeat with: quorum withdraw")


def withdraw(
    file: Annotated[
        Path | None, typer.Argument(help="A file or folder with the rows. Default: those that you have deleted.")
    ] = None,
    yes: Annotated[bool, typer.Option("--yes", help="Delete without a question.")] = False,
) -> None:
    """Delete the scores and exports that have a withdrawn row.

    A row is withdrawn if it is no longer in the file or folder from which it was scored or exported, or if it is in
    FILE. The command lists what it would delete, and asks.
    """
    from quorum.command import chat_report
    from quorum.planner.kit import combined_files, withdrawal

    home = Path()
    try:
        sweep()
        ids = _choose_rows(file)
        kept = [*_list_scores(ids), *_list_exports(ids)]
        if kept:
            print(escaped("\n  ".join(["These have a withdrawn row:", *map(str, kept)]), but="\n"))
            if not yes and not (sys.stdin.isatty() and typer.confirm("Delete them?")):
                fail("nothing was deleted; to delete them, repeat the command with --yes", 1)
        with copy_register.editing(home) as register, withdrawal.without_run(home) as is_free:
            if not is_free:
                fail("another run is active in this folder, and may need these rows; wait until it has finished", 1)
            # The next check writes its files again, and the register may not know their rows.
            of_check = (chat_report.FOLDER, combined_files.COMBINED, combined_files.KEPT) if file else ()
            for path in (*kept, *of_check, *_list_trainings(ids)):
                withdrawal.delete(path)
            for name, copy in list(register.copies.items()):
                if not copy.collect_ids().isdisjoint(ids):
                    del register.copies[name]
                    if not copy.is_export:
                        withdrawal.erase(name, home)
    except (ValueError, OSError) as error:
        fail(str(error), 1)
    print("Deleted them. What was sent is beyond Quorum's reach." if kept else "No score or export has such a row.")
    if file:
        print(escaped(f"{file} itself is unchanged. Delete its rows, or the next check or score reads them again."))


def _choose_rows(file: Path | None) -> set[str]:
    from quorum.command import campaign_source
    from quorum.command.arguments import parse
    from quorum.planner.kit import withdrawal

    if file:
        entries = campaign_source.read(file, {}, parse([])).entries
        return {withdrawal.identify(entry.content) for entry in entries if entry.content}
    register = copy_register.read(Path())
    # A row that has only moved to another file is in use. An export keeps no row in use, even if it was scored.
    exports = [name for name, copy in register.copies.items() if copy.is_export]
    in_use = (
        copy.collect_ids()
        for copy in register.copies.values()
        if copy.source and not copy.is_export and not any(map(Path(copy.source).is_relative_to, exports))
    )
    return set(register.withdrawn).difference(*in_use)


def _list_scores(ids: set[str]) -> Iterator[Path]:
    from quorum.campaign import row_format
    from quorum.planner.kit import withdrawal
    from quorum.statistics.score import kept_scores

    for folder in dict.fromkeys([*kept_scores.list_folders(), *kept_scores.LATEST]):
        with suppress(OSError, ValueError, LookupError, TypeError):  # `quorum list --scores` shows a damaged one.
            rows = json.loads((folder / kept_scores.RESULT).read_bytes())["campaign"]["rows"]
            if not ids.isdisjoint(withdrawal.identify(row_format.load(row)) for row in rows):
                yield folder


def _list_exports(ids: set[str]) -> Iterator[Path]:
    """Yield only the two files, since the user may have put others beside them."""
    from quorum.planner.kit import combining, export, withdrawal

    listed = (Path(name) for name, copy in copy_register.read(Path()).copies.items() if copy.is_export)
    for folder in dict.fromkeys([*listed, *(path.parent for path in sorted(Path().glob(f"*/{export.ROWS}")))]):
        with suppress(OSError, ValueError):
            if format_marks.is_export(folder):
                entries = combining.read(folder / export.ROWS, {}).entries
                if not ids.isdisjoint(withdrawal.identify(entry.content or "") for entry in entries):
                    yield from (folder / export.ROWS, folder / export.CARD)


def _list_trainings(ids: set[str]) -> list[Path]:
    """The register lacks those of plain Snakemake, and those that were trained from a kept score."""
    from quorum.campaign import contribution_table

    folders = []
    for campaign in _TRAININGS.glob("*/campaigns/*"):
        for table in (*campaign.glob("contributions.parquet"), *campaign.rglob("kept.parquet")):
            with suppress(ValueError):
                if not ids.isdisjoint(contribution_table.load(table)["contribution_id"]):
                    folders += [campaign, *campaign.parents[1].glob(f"*/*/{campaign.name}")]
    return folders
