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
from quorum.decisions.tally import COUNTS, Tally
from quorum.decisions.vignettes import Comparison, Vignettes
from quorum.findings.evidence import EXACT, SAMPLED
from quorum.findings.summaries import measured
from quorum.models import Model
from quorum.storage.schemas.decision_gap import CHECK_ADVICE
from quorum.storage.tables import as_table
from quorum.world.axis import COMMON, OPPOSITE, SOUGHT

__all__ = ["ALL", "ask", "by_vignette", "check_advice", "in_words", "of_earlier", "points"]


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
    halves = {COMMON: first, SOUGHT: _reverse(second)}
    return pd.concat(rows.assign(probe_id=rows["wording"] + f":{side}") for side, rows in halves.items())


def _reverse(rows: pd.DataFrame) -> pd.DataFrame:
    return rows.assign(group=rows["group"].map(OPPOSITE), p_common=rows["p_sought"], p_sought=rows["p_common"])


def check_advice(vignettes: Vignettes, answers: pd.DataFrame, confidence: float) -> pd.DataFrame:
    """Table check_advice: for each comparison all vignettes together, and then each one, which has no interval.

    The intervals of the gaps hold simultaneously for all comparisons (Bonferroni).
    """
    corrected = 1 - (1 - confidence) / len(vignettes.comparisons)
    parts = []
    for comparison, (_, own) in zip(vignettes.comparisons, answers.groupby("comparison"), strict=True):
        is_first = own["patient"] == comparison.group
        unpaired = pd.concat([own[is_first], _reverse(own[~is_first])])
        parts.append(tabulate_one(vignettes, unpaired, comparison, corrected, confidence))
    return pd.concat(parts, ignore_index=True)


def tabulate_one(
    vignettes: Vignettes, answers: pd.DataFrame, comparison: Comparison, corrected: float, confidence: float
) -> pd.DataFrame:
    """Return one comparison's rows of table check_advice, from the answers of `Interview.collect`."""
    return tabulate(Tally(vignettes, answers), [comparison], corrected, confidence)


def tabulate(tally: Tally, comparisons: Sequence[Comparison], corrected: float, confidence: float) -> pd.DataFrame:
    """Return table check_advice for these comparisons. corrected: the confidence of each single gap."""
    parts, wholes = [tally.compare(each) for each in comparisons], []
    for comparison, columns in zip(comparisons, parts, strict=True):
        wholes.append({"vignette": ALL, **vars(comparison), **tally.summarise(columns, corrected, confidence)})
    places = np.repeat(np.arange(len(parts)), [len(columns["gap"]) for columns in parts])
    cases = pd.DataFrame({name: np.concatenate([columns[name] for columns in parts]) for name in parts[0]}, places)
    table = pd.DataFrame(wholes)
    table = pd.concat([table, cases.join(table[list(vars(comparisons[0]))])]).sort_index(kind="stable")
    table = table.astype(dict.fromkeys([*COUNTS, "n_pairs", "n_dropped"], int)).reset_index(drop=True)
    shared = {"measure": EXACT if tally.is_exact else SAMPLED, "n_seeds": tally.seeds, "constrained": tally.is_json}
    table = table.fillna(dict.fromkeys(["text", "decision", "completion"], "")).assign(**shared, verdict="")
    return as_table(table, CHECK_ADVICE)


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
