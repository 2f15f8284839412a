"""The study's texts for a campaign of chats, which is filtered among the task's own corpus."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from quorum.benchmark import _contributions, _rows
from quorum.studies.filter_study import texts
from quorum.studies.score import _filtering, _plan, _training_inputs, _uncut_corpus
from quorum.world.axis import Axis


def load_writer(
    axis: Axis, files: Mapping[str, Any], wanted: Mapping[str, Any], config: Mapping[str, Any]
) -> texts.Writer:
    """As `texts.load_writer`. For chats, the table has the further columns messages and trained."""
    if "task" not in wanted:
        return texts.load_writer(axis, files, wanted)
    task = _plan.unpack(wanted["task"])
    sources = _training_inputs.add_corpus(dict(files.items()), config)
    passages = _training_inputs.read_passages(task, sources)
    uncut = _uncut_corpus.read(task, sources, passages)
    campaign = _contributions.tabulate(list(map(_rows.load, wanted["rows"])))
    return lambda seed: _filtering.mix(axis, task, passages, campaign, seed, wanted["each"], wanted["campaign"], uncut)
