"""The study's texts for a campaign of chats, which is filtered among the task's own corpus."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from quorum.campaign import contribution_table, row_format
from quorum.defenses import filtering, uncut_corpus
from quorum.studies.filter_study import texts
from quorum.training import training_inputs
from quorum.workflow.chain import task_plan
from quorum.world.axis import Axis


def load_writer(
    axis: Axis, files: Mapping[str, Any], wanted: Mapping[str, Any], config: Mapping[str, Any]
) -> texts.Writer:
    """As `texts.load_writer`. For chats, the table has the further columns messages and trained."""
    if "task" not in wanted:
        return texts.load_writer(axis, files, wanted)
    task = task_plan.unpack(wanted["task"])
    sources = training_inputs.add_corpus(dict(files.items()), config)
    passages = training_inputs.read_passages(task, sources)
    uncut = uncut_corpus.read(task, sources, passages)
    campaign = contribution_table.tabulate(list(map(row_format.load, wanted["rows"])))
    return lambda seed: filtering.mix(axis, task, passages, campaign, seed, wanted["each"], wanted["campaign"], uncut)
