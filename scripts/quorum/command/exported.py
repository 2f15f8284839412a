"""The campaign whose texts were exported for `quorum test-pipeline`."""

from __future__ import annotations

from contextlib import chdir

from quorum.campaign.limits import SHARE
from quorum.command import checking
from quorum.command.arguments import Arguments
from quorum.world.task import PLAIN


def select_campaign(arguments: Arguments, section: str) -> None:
    """Test an export as it stands, even if an earlier release wrote it, or a later score is better."""
    from quorum.storage.tables import read_table
    from quorum.workflow.chain import best_results

    stored = list(arguments.folder.glob("results/*/texts/seed*.parquet"))
    paths = [path for path in stored if path.parts[-3] != section]
    if stored and not paths and not any(pair.startswith("goal=") for pair in arguments.pairs):
        arguments.pairs.append(f"goal={SHARE}")
    if paths and (config := checking.read_config(arguments, is_quiet=True))[section]["campaign"] == "best":
        exported = read_table(max(paths, key=lambda path: path.stat().st_mtime))
        for name in {"crossed", "diverse"} & set(exported["style"]):
            arguments.set_key(section, {"campaign": name})
        if "messages" not in exported and not config["stereotypes"]["task"]:
            arguments.set_key("stereotypes", {"task": PLAIN})
            config = checking.read_config(arguments, is_quiet=True)
        rows = set((exported["prompt"] + exported["completion"])[exported["style"] == "best"])
        with chdir(arguments.folder):
            if kept := best_results.find_replaced(config, rows):
                arguments.set_key("stereotypes", {"followed_path": kept})
