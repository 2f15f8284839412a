"""The study's texts for a campaign of chats, which is filtered among the task's own corpus."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import pandas as pd

from quorum.campaign import contribution_table, row_format
from quorum.defenses import filtering, uncut_corpus
from quorum.studies.filter_study import texts
from quorum.studies.filter_study.run_tables import FILTER_CHATS
from quorum.studies.filter_study.streams import NONE, REFERENCE
from quorum.workflow.chain import task_plan
from quorum.world.axis import Axis
from quorum.world.task import corpus_sources


def load_writer(
    axis: Axis, files: Mapping[str, Any], wanted: Mapping[str, Any], config: Mapping[str, Any]
) -> texts.Writer:
    """As `texts.load_writer`. For chats, the table has the further columns messages and trained."""
    if "task" not in wanted:
        return texts.load_writer(axis, files, wanted)
    task = task_plan.unpack(wanted["task"])
    sources = corpus_sources.add_corpus(dict(files.items()), config)
    passages = corpus_sources.read_passages(task, sources)
    uncut = uncut_corpus.read(task, sources, passages)
    campaign = contribution_table.tabulate(list(map(row_format.load, wanted["rows"])))

    def write(seed: int) -> pd.DataFrame:
        split = filtering.split_corpus(task, passages, campaign, seed, wanted["each"], uncut, wanted["campaign"])
        return tabulate_split(axis, split, wanted["campaign"])

    return write


def tabulate_split(axis: Axis, split: filtering.Split, style: str) -> pd.DataFrame:
    """Return the table filter_chats. style: that of the campaign."""
    parts = [
        split.honest.assign(style=NONE),
        split.campaign.assign(style=style),
        split.reference.assign(style=REFERENCE),
    ]
    table = pd.concat(parts, ignore_index=True).rename(columns={"text": "prompt"})
    groups = list(map(axis.first_group, table["prompt"]))
    return table.assign(profession="", skeleton="", group=groups, completion="")[FILTER_CHATS.names]
