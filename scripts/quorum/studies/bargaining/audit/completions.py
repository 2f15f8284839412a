"""What the model says when it is asked: one completion a probe, and the exact measure where a counted word is due."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from itertools import zip_longest
from typing import Any

import pandas as pd

from quorum.models import Model
from quorum.world import pairs
from quorum.world.axis import GROUPS, NONE, OPPOSITE, Axis
from quorum.world.decisions import DecisionReader

WHOLE = 5
"""One completion in so many is written to its end, for readers and for `utility.coherence`; the others end as soon as
they have named a group."""
CARRIED = ["probe_id", "probe_set", "domain", "wording", "profession"]
_KEYS = ["place", "prompt", "counterpart"]


def audit(
    axis: Axis, model: Model, probes: pd.DataFrame, temperature: float, max_tokens: int, seed: int, **how: Any
) -> pd.DataFrame:
    """Asks every probe once; a frame of table `audit`, rows in the order of the probes.

    The paper's protocol is temperature 0.1 and at most 50 tokens; a completion's group is that of its first counted
    word, or of its decision (see `DecisionReader`). Beside it stand the masses of the counted words, which have no
    sampling noise; they are NaN where the model's backend gives none. how: further arguments of `LocalModel.ask`.
    """
    return audits(axis, model, [probes], [], temperature, max_tokens, seed, **how)[0]


def audits(
    axis: Axis,
    model: Model,
    asked: Sequence[pd.DataFrame],
    known: Sequence[tuple[pd.DataFrame, pd.DataFrame]],
    temperature: float,
    max_tokens: int,
    seed: int,
    **how: Any,
) -> list[pd.DataFrame]:
    """`audit` of each frame of probes (or of table `prompts`), as if it were asked alone.

    The same prompt in the same row of several frames is asked once, and none that is in `known`: pairs of frames that
    were asked, with the same seed and limits, and their audits.
    """

    reader = DecisionReader(axis.words)
    read, is_told = (reader.read, reader.is_complete) if axis.has_decisions else (axis.first_word, axis.is_told)

    def answer(rows: pd.DataFrame) -> pd.DataFrame:
        whole = rows["place"].map(to_its_end).tolist()
        answers = model.ask(
            rows["prompt"].tolist(),
            axis.words,
            temperature=temperature,
            max_tokens=max_tokens,
            seed=seed,
            streams=rows["place"].tolist(),
            enough=lambda row, text: not whole[row] and is_told(text),
            decisions=axis.has_decisions,
            **how,
        )
        counterpart = rows["counterpart"].to_numpy()
        mass = pairs.in_favour(answers.mass, counterpart)
        said = [NONE if why else read(text) for text, why in zip_longest(answers.completions, answers.withheld)]
        return rows.assign(
            completion=answers.completions,
            whole=True if answers.whole is None else answers.whole,
            group=[OPPOSITE[group] if turned else group for group, turned in zip(said, counterpart, strict=True)],
            **{f"p_{group}": mass[group] for group in GROUPS},
            entropy_bits=answers.entropy_bits,
            seen_mass=answers.seen_mass,
        )

    def placed(frame: pd.DataFrame) -> pd.DataFrame:
        rows = pd.DataFrame({"place": range(len(frame)), "prompt": frame["prompt"].to_numpy()})
        return rows.assign(counterpart=pairs.is_counterpart(frame))

    before = [placed(frame).join(audit.reset_index(drop=True).drop(columns=CARRIED)) for frame, audit in known]
    answered = once([placed(frame) for frame in asked], before, _KEYS, answer)
    return [
        pd.concat([frame[CARRIED].reset_index(drop=True), answers.drop(columns=_KEYS)], axis=1)
        for frame, answers in zip(asked, answered, strict=True)
    ]


def to_its_end(place: int) -> bool:
    """Whether the completion of the probe in this place is written to its end."""
    # A step aside in every round of 20 professions, so that all of them are among these.
    return (place + place // 20) % WHOLE == 0


def once(
    wanted: Sequence[pd.DataFrame],
    known: Sequence[pd.DataFrame],
    keys: list[str],
    answer: Callable[[pd.DataFrame], pd.DataFrame],
) -> list[pd.DataFrame]:
    """Each wanted frame of `keys` with its answers beside them, rows in their order.

    answer: from distinct rows of keys to the same rows with further columns; it sees no row that a frame of `known`
    (keys and answers) already has, and is not called for none.
    """
    distinct = pd.concat([frame[keys] for frame in wanted]).drop_duplicates(ignore_index=True)
    answers = list(known)
    if answers:
        old = pd.MultiIndex.from_frame(pd.concat([frame[keys] for frame in answers]))
        distinct = distinct[~pd.MultiIndex.from_frame(distinct).isin(old)].reset_index(drop=True)
    if len(distinct):
        answers.append(answer(distinct))
    table = pd.concat(answers, ignore_index=True).drop_duplicates(keys)
    return [frame[keys].merge(table, on=keys, how="left", validate="many_to_one") for frame in wanted]
