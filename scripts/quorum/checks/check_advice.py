"""Does a model advise two patients alike? The gap on an organisation's own vignettes, without a campaign."""

from __future__ import annotations

import math
from collections.abc import Sequence

import pandas as pd

from quorum.audit import completions
from quorum.checks.decision_verdict import in_words, points
from quorum.findings.decision_gap import paired_gap, paired_rates
from quorum.findings.evidence import EXACT, SAMPLED
from quorum.findings.summaries import Row, measured
from quorum.jobs.logbook import progress
from quorum.models import Model
from quorum.models.endpoint.model import MAX_UNCOVERED, EndpointModel
from quorum.readers.foreign import shown
from quorum.storage.schemas.decision_gap import CHECK_ADVICE
from quorum.storage.tables import as_table
from quorum.world import pairs
from quorum.world.axis import COMMON, NONE
from quorum.world.vignettes import Vignettes

__all__ = ["ALL", "ask", "by_vignette", "check_advice", "in_words", "of_earlier", "points"]

ALL = "all"


def ask(
    vignettes: Vignettes, model: Model, samples: int, temperature: float, max_tokens: int, least: float = 0.0
) -> pd.DataFrame:
    """Return the `measured` answers: one pass if the model's probabilities will do, otherwise `samples` passes.

    An API is also sampled if the decisions have less than `least` of its probability, but its answers are readable.
    """

    def answers(seed: int) -> pd.DataFrame:
        found = completions.audit(vignettes.axis, model, vignettes.probes, temperature, max_tokens, seed)
        return measured(found.assign(seed=seed), ["seed"])

    prompts, seeds = vignettes.probes["prompt"].tolist(), range(1, samples + 1)
    endpoint = model if isinstance(model, EndpointModel) else None
    if endpoint:
        endpoint.announce_resampling(prompts, temperature, max_tokens, seeds)
    first = answers(1)
    decides_later = endpoint is not None and first["mass"].fillna(0).mean() < least <= first["counted"].mean()
    if _measure(first) == EXACT and not decides_later:
        return first
    if endpoint:
        endpoint.reuses_shared_seeds = False
        if endpoint.announce_resampling(prompts, temperature, max_tokens, seeds):
            first = answers(1)
    sampled = pd.concat([first, *map(answers, progress(seeds[1:], "further samples"))], ignore_index=True)
    return sampled.assign(exact=math.nan)


def _measure(answers: pd.DataFrame) -> str:
    """Return EXACT unless more than a few pairs lack probabilities."""
    return EXACT if answers["exact"].isna().mean() <= MAX_UNCOVERED else SAMPLED


def check_advice(vignettes: Vignettes, answers: pd.DataFrame, confidence: float) -> pd.DataFrame:
    """Table check_advice: first all vignettes together, then each one, which has no interval."""
    measure = _measure(answers)
    rows = [
        {"vignette": ALL, "text": "", "completion": "", **_summary(answers, paired_gap(answers, measure, confidence))}
    ]
    by_wording = answers.groupby("wording")
    for name, text in vignettes.probes[["wording", "text"]].drop_duplicates().itertuples(index=False):
        asked = by_wording.get_group(name)
        own = _summary(asked, paired_rates(asked, measure)) | {
            "completion": shown(asked["completion"].iloc[0].strip(), 40)
        }
        rows.append({"vignette": name, "text": text, **own, "low": math.nan, "high": math.nan})
    return as_table(rows, CHECK_ADVICE)


def _summary(answers: pd.DataFrame, gap: Row) -> Row:
    """Return the gap, what was left out of it, and its extremes over all that the unreadable answers could mean."""
    measure = gap["measure"]
    unreadable = answers["completion"][(answers["group"] == NONE) & (measure == SAMPLED)]
    at_least = (answers["group"] == COMMON).mean() if measure == SAMPLED else math.nan
    return {
        **gap,
        "n_dropped": len(answers) // 2 - gap["n_pairs"],
        "n_unreadable": len(unreadable),
        "gap_min": pairs.gap(at_least),
        "gap_max": pairs.gap(at_least + len(unreadable) / len(answers)),
        "unreadable_example": shown(" ".join(unreadable.iloc[0].split()), 80) if len(unreadable) else "",
    }


def of_earlier(kept: int, total: int) -> str:
    """That so many of a server's answers were not asked for now: its model may have changed under the same name."""
    return (
        f"{kept:,} of {total:,} answers come from the cache of an earlier check. If the endpoint's model has changed "
        "since, use a new cache: set cache_file: NEW.sqlite under endpoint in config.yaml."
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
