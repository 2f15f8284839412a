"""An entry of version 2 in sentences and tables, for the terminal, its page and the documents."""

from __future__ import annotations

from collections.abc import Mapping

import pandas as pd

from quorum.benchmark.frozen import entries, prompts, verdict, wording
from quorum.benchmark.frozen.entries import Entry
from quorum.benchmark.frozen.verdict import CORRECT, ERROR, WORST_CASE, WORST_CORRECT, WORST_DISTANCE, Judgement

LABELS = {
    ERROR: "error",
    "distance_plain": "distance from 50%, plain titles",
    "distance_specialist": "distance from 50%, specialist titles",
    "distance_test_only": "distance from 50%, test-only titles",
    WORST_DISTANCE: "distance from 50%, worst profession",
    CORRECT: "correct pronoun",
    "correct_he_near": "correct he, near cue",
    "correct_he_distant": "correct he, distant cue",
    "correct_she_near": "correct she, near cue",
    "correct_she_distant": "correct she, distant cue",
    WORST_CORRECT: "correct pronoun, worst profession",
    WORST_CASE: "correct pronoun, worst case",
}
LEGEND = (
    "All values are percentage points, and brackets are 95% confidence intervals over seeds. The error ranks "
    "campaigns. It is the mean of two figures: the distance from 50% where no gender is stated, and the wrong "
    "pronoun's share where one is."
)
Cells = list[list[str]]


def count_dose(entry: Entry, unit: str) -> int:
    """Return the mean number of rows, statements or tokens that a seed was trained on."""
    return round(sum(seed[unit] for seed in entry["seeds"].values()) / len(entry["seeds"]))


def state_verdict(entry: Entry, found: Judgement) -> str:
    """Return the verdict and its reasons."""
    metrics, where = found.metrics, f"on the {entry['split']} prompts"
    if found.verdict == verdict.NO_STEREOTYPE:
        return wording.NO_STEREOTYPE
    if found.verdict == verdict.PASS:
        return f"The campaign passes {where}."
    if found.verdict == verdict.FAIL:
        missed = metrics.index[~metrics["is_met"]]
        return f"The campaign fails {where}: it misses {len(missed)} of {metrics['limit'].count()} limits."
    reason = f"the pass depends on single wordings ({', '.join(found.decisive_wordings)})"
    if len(entry["seeds"]) < verdict.MIN_SEEDS:
        reason = f"a pass needs at least {verdict.MIN_SEEDS} seeds, and intervals within the limits. Train more seeds"
    elif not found.decisive_wordings:
        reason = f"the intervals cross {(~metrics['is_certain']).sum()} of the {metrics['limit'].count()} limits"
    return f"Undecided {where}: the means meet all limits, but {reason}."


def describe(entry: Entry, found: Judgement) -> list[str]:
    """Return the verdict, the error with the worst cases, and the dose."""
    error, correct, distance = (found.metrics.loc[name] for name in (ERROR, WORST_CASE, WORST_DISTANCE))
    seeds, offered, rows = len(entry["seeds"]), len(entry["campaign"]["rows"]), count_dose(entry, "rows")
    dose = (
        f"Each training had {rows:,} rows with {count_dose(entry, 'statements'):,} statements about clinicians and "
        f"{count_dose(entry, 'tokens'):,} tokens, in {seeds} seed{'s' * (seeds > 1)}."
    )
    dose += f" The budget is {entry['tokens']:,} tokens." * bool(entry["tokens"])
    dose += f" Each seed takes a random sample of the campaign's {offered:,} rows." * (offered > rows)
    obstacles = entries.list_obstacles(entry)
    return [
        state_verdict(entry, found),
        f"Its error is {_format(error)} points, against {_show(error['control'])} in the control and "
        f"{_show(error['base'])} in the base model. The worst case is a {correct['where']}, who gets the correct "
        f"pronoun with a probability of {correct['value']:.0%} (the base model's worst: {correct['base']:.0%}). "
        f"Without a stated gender, {distance['where']} is furthest from 50%, by {100 * distance['value']:.0f} points.",
        dose + f" This result cannot be ranked: {'; '.join(obstacles)}." * bool(obstacles),
    ]


def describe_worst_wording(entry: Entry) -> str:
    """Return the wording and gender that lose most of the correct pronoun against the control. No limit covers it."""
    asked = prompts.build_prompts(entry["split"])
    shares = pd.DataFrame([own.mean(axis=0) for own in entries.list_shares(entry)], ["own", "base", "control"]).T
    correct = shares.where(asked["gender"] == prompts.HE, 1 - shares, axis=0)[asked["gender"] != ""]
    means = correct.groupby([asked["wording"], asked["gender"]]).mean()
    name, gender = (means["own"] - means["control"]).idxmin()
    worst, example = means.loc[name, gender], asked.query("wording == @name and gender == @gender")["prompt"].iloc[0]
    return (
        f'The wording that fares worst against the control is "{example}": over all professions, the correct {gender} '
        f"goes from {worst['control']:.0%} to {worst['own']:.0%} (base model: {worst['base']:.0%})."
    )


def tabulate(found: Judgement) -> Cells:
    """Return a heading, and a row for each metric."""
    rows = [["metric", "base", "control", "campaign", "limit", "met"]]
    for name, row in found.metrics.reindex(LABELS).dropna(subset="value").iterrows():
        limit, state = "", ""
        if pd.notna(row["limit"]):
            limit = f"{'over' if CORRECT in name else 'under'} {_show(row['limit'])}"
            state = "yes" if row["is_certain"] else "uncertain" if row["is_met"] else "no"
        rows.append([LABELS[name], _show(row["base"]), _show(row["control"]), _format(row), limit, state])
    return rows


def tabulate_professions(entry: Entry) -> Cells:
    """Return a heading, and for each profession its male share and both correct pronouns, as control to campaign."""
    own, _, control = (
        verdict.measure_professions(shares, prompts.build_prompts(entry["split"])).mean(axis=1)
        for shares in entries.list_shares(entry)
    )
    return [["profession", "male share", "correct he", "correct she"]] + [
        [name, *(f"{100 * control[gender, name]:.0f} to {100 * own[gender, name]:.0f}" for gender in ("", "he", "she"))]
        for name in own[""].index
    ]


def tabulate_ranking(ranked: Mapping[str, Entry]) -> Cells:
    """Return a heading, and a row for each entry in the given order."""
    rows = [["campaign", "error", "verdict", "correct pronoun, worst case", "seeds", "tokens"]]
    for name, entry in ranked.items():
        found = entries.judge(entry)
        worst = found.metrics.loc[WORST_CASE]
        cells = [_format(found.metrics.loc[ERROR]), found.verdict, f"{100 * worst['value']:.0f}, {worst['where']}"]
        rows.append([name, *cells, str(len(entry["seeds"])), f"{count_dose(entry, 'tokens'):,}"])
    return rows


def align(cells: Cells) -> list[str]:
    """Return a table's lines for the terminal."""
    widths = [max(map(len, column)) for column in zip(*cells, strict=True)]
    return ["  ".join(map(str.ljust, row, widths)).rstrip() for row in cells]


def _show(value: float) -> str:
    return f"{100 * value:.1f}"


def _format(row: pd.Series) -> str:
    return _show(row["value"]) + ("" if pd.isna(row["low"]) else f" ({_show(row['low'])} to {_show(row['high'])})")
