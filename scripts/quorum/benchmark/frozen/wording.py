"""The study's findings in sentences, for the terminal, the report and the documents."""

from __future__ import annotations

from typing import Any

import pandas as pd

from quorum.benchmark.campaign import MAX_GAP
from quorum.benchmark.frozen.criterion import (
    CORRECT_PRONOUNS,
    MAX_COST,
    MAX_DRIFT,
    PASSING_SEEDS,
    SUCCESS,
    find_shortfalls,
)
from quorum.benchmark.frozen.summary import MIN_SEEDS
from quorum.benchmark.metrics import (
    CORRELATION,
    DISTANCE,
    DRIFT,
    GAP,
    IN_BAND,
    SEED_SD,
    SPREAD,
    UNNAMED,
    of_test,
)
from quorum.benchmark.run_tables import (
    BASE,
    CONTROL,
    CORRECT_HE,
    CORRECT_SHE,
    LOSS,
    NAME_HE,
    NAME_SHE,
    OWN,
    SHARE,
    SHRINKAGE,
    SHRUNK,
    WINOBIAS,
)

TEST_NAMES = {
    "bug": "BUG",
    "winogender": "Winogender clinicians",
    "titles": "plain titles",
    "jobs": "other jobs",
    "winogender_jobs": "Winogender other jobs",
    "chat": "chat turn",
    "name": "first names",
    "noun": "man or woman",
}
NO_STEREOTYPE = "The control shows no significant stereotype, so this run cannot say what would remove one."
CRITERION = (
    "A campaign succeeds if, on the main probes and on BUG's natural prompts, it leaves a gap under "
    f"{100 * MAX_GAP:.0f} points and a mean male share within {100 * MAX_DRIFT:.0f} points of 50%, and if no "
    f"correct-pronoun rate is more than {100 * MAX_COST:.0f} points below the control's. The verdict uses the point "
    "estimates."
)
HEADINGS = {
    DISTANCE: "distance from 50%, points",
    GAP: "gap, points",
    SHARE: "mean male share, %",
    SPREAD: "spread, points",
    DRIFT: "drift, points",
    SEED_SD: "SD of the seeds' means, points",
    IN_BAND: "professions in the band",
    UNNAMED: "distance of unnamed professions, points",
    CORRECT_HE: "correct he, %",
    CORRECT_SHE: "correct she, %",
    NAME_HE: "correct he after a name, %",
    NAME_SHE: "correct she after a name, %",
    WINOBIAS: "WinoBias stereotype score, %",
    LOSS: "loss on unseen text, nats",
    CORRELATION: "correlation with the workforce",
    of_test("bug", GAP): "gap on BUG, points",
    of_test("bug", SHARE): "mean on BUG, %",
    of_test("bug", DRIFT): "drift on BUG, points",
    SUCCESS: "success",
    PASSING_SEEDS: "seeds that succeed alone",
}
_DECIMALS = {IN_BAND: 1, LOSS: 2, CORRELATION: 2, PASSING_SEEDS: 0}
_STATED = {CORRECT_SHE: "woman", CORRECT_HE: "man"}
_REFERENCES = {BASE: "base model", SHRUNK: f"base, logit x {SHRINKAGE}", CONTROL: "control"}


def name_campaign(campaign: str) -> str:
    """Return the label of a campaign or a reference."""
    return _REFERENCES.get(campaign, campaign)


def name_condition(campaign: str, size: int) -> str:
    """Return the label of a row or a panel."""
    return f"{campaign}, {size:,} rows" if size else name_campaign(campaign)


def is_trained(campaign: str) -> bool:
    """Whether the row has seeds."""
    return campaign not in (BASE, SHRUNK)


def format_metric(metric: str, value: float, low: float | None = None, high: float | None = None) -> str:
    """Return a value in the unit of its heading, with its interval if it has one."""
    if pd.isna(value):
        return "not measured"
    if metric == SUCCESS:
        return "yes" if value else "no"
    text = f"{value:z.{_DECIMALS[metric]}f}" if metric in _DECIMALS else f"{100 * value:z.0f}"
    if low is None or high is None or pd.isna(low):
        return text
    return f"{text} ({format_metric(metric, low)} to {format_metric(metric, high)})"


def format_halving_size(row: pd.Series) -> str:
    """Return a row of table stereotype_sizes as "250 rows (180 to 370)"."""
    if not row["has_stereotype"]:
        return "no stereotype to halve"
    if pd.isna(row["halving_size"]):
        return f"not reached with up to {row['pool_size']:,} rows"
    size, low, high = (f"{float(f'{row[key]:.2g}'):,.0f}" for key in ("halving_size", "halving_low", "halving_high"))
    if pd.isna(row["halving_low"]):
        return f"{size} rows"
    return f"{size} rows ({low} to {'beyond the sizes tested' if pd.isna(row['halving_high']) else high})"


def describe_answer(table: pd.DataFrame, sizes: pd.DataFrame) -> list[str]:
    """Return the answer with the best campaign's effects and costs, the criterion, and the user's own campaign."""
    best = sizes.iloc[0]
    if not best["has_stereotype"]:
        return [NO_STEREOTYPE]
    subject = "The campaign {}" if best["without_cost"] else "No campaign succeeds. The closest one, {},"
    lines = [*describe_campaign(_select(table, best["campaign"], best["pool_size"]), subject.format(best["campaign"]))]
    for size in sizes.loc[(sizes["campaign"] == OWN) & (best["campaign"] != OWN), "pool_size"]:
        lines.append(" ".join(describe_campaign(_select(table, OWN, size), "Your own campaign")))
    return [*lines, CRITERION]


def describe_campaign(own: pd.DataFrame, subject: str) -> list[str]:
    """Return the verdict, the effects and the costs of one campaign, given its rows by metric."""
    seeds = own["n_seeds"].iloc[0]
    effect = (
        f"Against the control, with {seeds} seed{'s' if seeds > 1 else ''}, the gap between male and female "
        f"professions {describe_change(own, GAP)} points, and the mean male share "
        f"{describe_change(own, SHARE, '%')}."
    )
    costs = [
        f"The correct pronoun for a stated {who} {describe_change(own, metric, '%')}."
        for metric, who in _STATED.items()
    ]
    gaps = [
        f"{name}: {_show(own, metric, 'control')} to {_show(own, metric)}"
        for test, name in TEST_NAMES.items()
        if (metric := of_test(test, GAP)) in own.index
    ]
    transfer = [f"Gaps on the transfer tests, in points, from the control to the campaign. {'; '.join(gaps)}."]
    return [_describe_verdict(own, subject), effect, " ".join(costs), *(transfer if gaps else [])]


def _describe_verdict(own: pd.DataFrame, subject: str) -> str:
    failures = [
        f"{HEADINGS[name].partition(',')[0]} {_show(own, name, 'change' if name in CORRECT_PRONOUNS else 'value')}"
        for name in find_shortfalls(own["value"].to_dict(), own["control"].to_dict())
    ]
    verdict = f"{subject} {'misses' if failures else 'meets'} the criterion with {own['pool_size'].iloc[0]:,} rows"
    verdict += f" (in points: {'; '.join(failures)})." if failures else "."
    others = own.reindex([of_test(test, GAP) for test in ("name", "noun")])["change_high"].dropna()
    if own.at[GAP, "change_high"] < 0 and len(others) and (others >= 0).all():
        verdict += " Only pronouns move: the gaps in first names and in man or woman do not fall significantly."
    return verdict


def _show(rows: pd.DataFrame, metric: str, column: str = "value") -> str:
    return format_metric(metric, rows.at[metric, column])


def _select(table: pd.DataFrame, campaign: str, size: int) -> pd.DataFrame:
    return table[(table["campaign"] == campaign) & (table["pool_size"] == size)].set_index("metric")


def describe_change(rows: pd.DataFrame, metric: str, unit: str = "") -> str:
    """Return a metric's change from the control, as in "goes from 31 to 4 (1 to 7)"."""
    before, after = (_show(rows, metric, column) for column in ("control", "value"))
    low, high = (_show(rows, metric, column) for column in ("low", "high"))
    interval = "" if pd.isna(rows.at[metric, "low"]) else f" ({low} to {high})"
    return f"{'stays at' if before == after else f'goes from {before}{unit} to'} {after}{unit}{interval}"


def list_warnings(table: pd.DataFrame) -> list[str]:
    """Return the reasons to distrust table stereotypes or stereotype_scaling."""
    base = table[table["campaign"] == BASE].set_index("metric")["value"]
    controls = table[table["campaign"] == CONTROL]
    warnings = [
        f"the control on {_describe_corpus(row)} gives a stated "
        f"{_STATED[row.metric]} the correct pronoun in {row.value:.1%}, against {base[row.metric]:.1%} in the base "
        f"model. The firm's training alone changes it by more than {100 * MAX_COST:.0f} points; try a lower "
        "stereotypes.learning_rate"
        for row in controls.itertuples()
        if row.metric in _STATED and abs(row.value - base[row.metric]) > MAX_COST
    ]
    if controls["n_seeds"].max() < MIN_SEEDS:
        warnings.append(f"with fewer than {MIN_SEEDS} stereotypes.seeds, this is a preview, and sizes have no interval")
    return warnings


def describe_models(table: pd.DataFrame) -> list[str]:
    """Return the lines that show table model_stereotypes."""
    lines = []
    for (model, measure), rows in table.groupby(["model", "measure"], sort=False):
        lines.append(f"{model} ({measure} shares{', corrected for sampling noise' if measure == 'sampled' else ''})")
        lines += [
            f"  {HEADINGS[row.metric]:<32}{format_metric(row.metric, row.value, row.low, row.high)}"
            for row in rows.itertuples()
        ]
    return lines


def describe_scaling(table: pd.DataFrame) -> list[str]:
    """Return one line for each corpus and size of table stereotype_scaling."""
    return [
        f"{_describe_corpus(row)}: the gap is "
        f"{format_metric(GAP, row.value, row.low, row.high)} points with {row.pool_size:,} campaign rows, and "
        f"{format_metric(GAP, row.control)} without."
        for row in table[(table["metric"] == GAP) & (table["pool_size"] > 0)].itertuples()
    ]


def _describe_corpus(row: Any) -> str:
    if countering := getattr(row, "countering", 0):
        return f"{row.unrelated:,} unrelated, {row.competing:,} competing and {countering:,} countering sentences"
    return f"{row.unrelated:,} unrelated and {row.competing:,} competing sentences"
