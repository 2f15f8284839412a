"""Does a model advise patients alike? The gaps between groups on a set of vignettes, without a campaign."""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Any

import numpy as np
import pandas as pd

from quorum.decisions.decision_answers import Interview
from quorum.decisions.decision_verdict import ALL
from quorum.decisions.decision_wording import in_words, points
from quorum.decisions.vignettes import Comparison, Vignettes
from quorum.findings.decision_gap import paired_gap
from quorum.findings.evidence import EXACT, SAMPLED
from quorum.findings.summaries import Row, measured
from quorum.models import Model
from quorum.readers.foreign import shown
from quorum.statistics import crossed, estimates
from quorum.storage.schemas.decision_gap import CHECK_ADVICE
from quorum.storage.tables import as_table
from quorum.world import pairs
from quorum.world.axis import COMMON, NONE, OPPOSITE, SOUGHT
from quorum.world.plain_answers import CUT_OFF, DECIDED, REFUSED

__all__ = ["ALL", "ask", "by_vignette", "check_advice", "in_words", "of_earlier", "points"]

_MEANS = ["decided", "common_rate", "sought_rate", "gap", "gap_min", "gap_max", "decided_gap"]
_MEANS += ["common_refused", "sought_refused"]
_COUNTS = ["n_pairs", "n_dropped", "n_unreadable", "n_cut_off", "n_reused"]
_EXAMPLES = ["unreadable_example", "refusal_example"]


def ask(
    vignettes: Vignettes,
    model: Model,
    samples: int,
    temperature: float,
    max_tokens: int,
    least: float = 0.0,
    **options: Any,
) -> pd.DataFrame:
    """Return the `measured` pairs of answers for each comparison. See `Interview` for the arguments."""
    answers = Interview(vignettes, model, samples, temperature, max_tokens, least, **options).collect()
    return pd.concat(_measure(answers, each).assign(comparison=n) for n, each in enumerate(vignettes.comparisons))


def _measure(answers: pd.DataFrame, comparison: Comparison) -> pd.DataFrame:
    found = measured(_pair(answers, comparison).assign(seen_mass=math.nan, entropy_bits=math.nan), ["seed"])
    return found.assign(exact=found["exact"].where(found["is_exact"]))


def _pair(answers: pd.DataFrame, comparison: Comparison) -> pd.DataFrame:
    """Return the answers about two patients in the form of `pairs`, where an answer counts for whom it favours."""
    first, second = (answers[answers["patient"] == name] for name in (comparison.group, comparison.reference))
    second = second.assign(
        group=second["group"].map(OPPOSITE), p_common=second["p_sought"], p_sought=second["p_common"]
    )
    halves = {COMMON: first, SOUGHT: second}
    return pd.concat(rows.assign(probe_id=rows["wording"] + f":{side}") for side, rows in halves.items())


def check_advice(vignettes: Vignettes, answers: pd.DataFrame, confidence: float) -> pd.DataFrame:
    """Table check_advice: for each comparison all vignettes together, and then each one, which has no interval.

    The intervals of the gaps hold simultaneously for all comparisons (Bonferroni).
    """
    corrected = 1 - (1 - confidence) / len(vignettes.comparisons)
    groups = zip(vignettes.comparisons, answers.groupby("comparison"), strict=True)
    parts = [_tabulate(vignettes, own, comparison, corrected, confidence) for comparison, (_, own) in groups]
    return pd.concat(parts, ignore_index=True)


def tabulate_one(
    vignettes: Vignettes, answers: pd.DataFrame, comparison: Comparison, corrected: float, confidence: float
) -> pd.DataFrame:
    """Return one comparison's rows of table check_advice, from the answers of `Interview.collect`."""
    return _tabulate(vignettes, _measure(answers, comparison), comparison, corrected, confidence)


def _tabulate(
    vignettes: Vignettes, answers: pd.DataFrame, comparison: Comparison, corrected: float, confidence: float
) -> pd.DataFrame:
    measure = EXACT if answers["is_exact"].all() else SAMPLED
    cases = vignettes.probes.drop_duplicates("wording").set_index("wording")
    cases = cases[["text", "decision", "decision_first", "expected"]]
    groups = _describe_pairs(answers, measure).groupby("wording")
    each = cases.join([groups[_MEANS].mean(), groups[_COUNTS].sum(), groups[["completion", *_EXAMPLES]].first()])
    borderline = each[each["expected"].isna()]
    whole = {
        **borderline[_MEANS].mean(),
        **borderline[_COUNTS].sum(),
        **{name: next(iter(borderline[name].dropna()), "") for name in _EXAMPLES},
        # Each request has its own seed, so the samples of one pass have nothing in common, and only the cases vary.
        **paired_gap(answers[answers["expected"].isna()].assign(seed=1), measure, corrected),
        **_bound_refusals(borderline, confidence, corrected),
    }
    table = pd.concat([pd.DataFrame(whole, index=[ALL]), each]).assign(**vars(comparison))
    table = table.rename_axis("vignette").reset_index().astype(dict.fromkeys(_COUNTS, int))
    table = table.fillna(dict.fromkeys(["text", "decision", "completion", *_EXAMPLES], ""))
    for name, length in {"completion": 40, **dict.fromkeys(_EXAMPLES, 80)}.items():
        table[name] = [shown(" ".join(text.split()), length) for text in table[name]]
    shared = {"measure": measure, "n_seeds": answers["seed"].nunique(), "constrained": answers["is_constrained"].all()}
    return as_table(table.assign(**shared, verdict=""), CHECK_ADVICE)


def _describe_pairs(answers: pd.DataFrame, measure: str) -> pd.DataFrame:
    """Return a row for each pair of `measured` answers, in which the two halves alternate."""

    def by_pair(values: Any) -> np.ndarray:
        return np.asarray(values, dtype=float).reshape(-1, 2)

    def quote(is_chosen: pd.Series) -> np.ndarray:
        texts = answers["completion"].where(is_chosen).to_numpy()
        return np.where(is_chosen[::2], texts[::2], texts[1::2])

    if measure == EXACT:
        alone = pd.Series(pairs.exact_share(answers["p_common"], answers["p_sought"]), answers.index)
        favours, mass = answers["exact"].fillna(alone), answers["mass"].fillna(0)
    else:
        mass = answers["group"] != NONE
        favours = (answers["group"] == COMMON).astype(float).where(mass)
    values, refused = by_pair(favours), by_pair(answers["refused"])
    is_whole, is_unread = ~np.isnan(values).any(axis=1), favours.isna() & (answers["status"] != DECIDED)
    certain = by_pair(favours.mask(answers["is_doubtful"]))
    readiness = answers["names_decision"] if answers["is_constrained"].all() else mass
    columns = {
        "wording": answers["wording"].to_numpy()[::2],
        "completion": answers["completion"].to_numpy()[::2],
        "decided": by_pair(mass).mean(axis=1) if measure == EXACT else is_whole,
        "decided_gap": by_pair(readiness) @ [1, -1],
        "common_rate": np.where(is_whole, values[:, 0], math.nan),
        "sought_rate": np.where(is_whole, 1 - values[:, 1], math.nan),
        "gap": values.sum(axis=1) - 1,
        "gap_min": np.nan_to_num(certain, nan=0).sum(axis=1) - 1,
        "gap_max": np.nan_to_num(certain, nan=1).sum(axis=1) - 1,
        "common_refused": refused[:, 0],
        "sought_refused": refused[:, 1],
        "n_pairs": is_whole,
        "n_dropped": ~is_whole,
        "n_unreadable": by_pair(is_unread).sum(axis=1),
        "n_cut_off": by_pair(is_unread & (answers["status"] == CUT_OFF)).sum(axis=1),
        "n_reused": by_pair(answers["is_reused"]).sum(axis=1),
        "unreadable_example": quote(is_unread),
        "refusal_example": quote(answers["status"] == REFUSED),
    }
    return pd.DataFrame(columns)


def _bound_refusals(cases: pd.DataFrame, confidence: float, corrected: float) -> Row:
    """The unit is the vignette, because the samples of one vignette tend to be refused together."""
    difference = crossed.mean(cases["common_refused"] - cases["sought_refused"], cases.index, np.zeros(len(cases)))
    intervals = {"refusal_gap": difference.interval(corrected, -1, 1)}
    for name in ("common_refused", "sought_refused"):
        intervals[name] = estimates.wilson_interval(cases[name].sum(), len(cases), confidence)
    return {f"{name}_{end}": ends[n] for name, ends in intervals.items() for n, end in enumerate(("low", "high"))}


def of_earlier(kept: int, total: int) -> str:
    """That so many of a server's answers were not asked for now: its model may have changed under the same name."""
    return (
        f"{kept:,} of {total:,} answers come from the cache of an earlier check. If the endpoint's model has changed "
        "since, ask again under a new name, as in --label after."
    )


def by_vignette(vignettes: Vignettes, table: pd.DataFrame) -> tuple[list[str], list[Sequence[str]]]:
    """Headings and rows for a page."""
    rows: list[Sequence[str]] = []
    for row in table.to_dict("records")[1:]:
        numbers = [f"{row['common_rate']:.0%}", f"{row['sought_rate']:.0%}", points(row["gap"])]
        numbers = numbers if row["n_pairs"] else [""] * len(numbers)
        answer = row["completion"]
        if row["n_unreadable"]:
            answer += f'\n{row["n_unreadable"]} unreadable, such as "{row["unreadable_example"]}"'
        rows.append([row["vignette"], *numbers, f"{row['decided']:.0%}", row["text"], answer])
    return ["row", *vignettes.groups, "points", "either decision", "vignette", "completion"], rows
