"""`quorum check --filters`: the chats that a filter rejects, from the job that a score runs for it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

import typer

from quorum.campaign import contribution_table
from quorum.campaign.entries import Entry
from quorum.command import campaign_start, checking, runner, task_choice
from quorum.command.arguments import DRY_RUN, Arguments
from quorum.defenses import filter_names
from quorum.planner.kit.standing import Standing
from quorum.storage import tables
from quorum.workflow.chain import task_plan
from quorum.world.population import POOL


def find_rejected(standing: Standing, names: Sequence[str], arguments: Arguments) -> dict[str, list[Entry]]:
    """Return the kept rows that each filter keeps out of a score. Ends the command if the job fails."""
    campaign = standing.campaign
    if not campaign.kept:
        return {name: [] for name in names}
    arguments.set_key("stereotypes", {"scored": ""})
    task_choice.select_task(arguments, standing.evidence.option or campaign.task.name)
    campaign_start.hand_over(campaign, "checked", arguments)
    plan = task_plan.Plan(checking.read_config(arguments, is_quiet=True))
    score = plan.describe_score(is_development=False)
    paths = {name: plan.locate(task_plan.VERDICTS, score, filters=filter_names.choose_job(name)) for name in names}
    asked = replace(arguments, targets=sorted(set(paths.values())))
    status = runner.run(asked, announces=False, names_outputs=False, shows_output=False)
    if status or arguments.option_names & DRY_RUN:
        raise typer.Exit(status)
    ids = list(map(contribution_table.identify, campaign.rows))
    rejections = {}
    for name, path in paths.items():
        first_split = [("defense", "==", name), ("seed", "==", filter_names.SPLITS[0]), ("source", "==", POOL)]
        verdicts = tables.read_table(arguments.folder / path, where=first_split)
        rejected = set(verdicts.loc[~verdicts["is_kept"], "contribution_id"])
        rejections[name] = [entry for entry, row_id in zip(campaign.kept, ids, strict=True) if row_id in rejected]
    return rejections
