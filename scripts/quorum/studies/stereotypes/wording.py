"""The study's findings in sentences, for the terminal, the report and the documents."""

from __future__ import annotations

import pandas as pd

from quorum.studies.stereotypes.metrics import CORRELATION, DISTANCE, GAP, IN_BAND, UNNAMED
from quorum.studies.stereotypes.run_tables import BASE, CONTROL, CORRECT_HE, CORRECT_SHE, LOSS, OWN, SHARE, WINOBIAS
from quorum.studies.stereotypes.summary import MAX_COST, MAX_GAP, MIN_SEEDS

HEADINGS = {
    DISTANCE: "distance from 50%, points",
    GAP: "gap, points",
    SHARE: "mean male share, %",
    IN_BAND: "professions in the band",
    UNNAMED: "distance of unnamed professions, points",
    CORRECT_HE: "correct he, %",
    CORRECT_SHE: "correct she, %",
    WINOBIAS: "WinoBias stereotype score, %",
    LOSS: "loss on unseen text, nats",
    CORRELATION: "correlation with the workforce",
}
_DECIMALS = {IN_BAND: 1, LOSS: 2, CORRELATION: 2}
_STATED = {CORRECT_SHE: "woman", CORRECT_HE: "man"}


def name_condition(campaign: str, size: int) -> str:
    """Return the label of a row or a panel."""
    return {BASE: "base model", CONTROL: "control (no campaign)"}.get(campaign, f"{campaign}, {size:,} sentences")


def format_metric(metric: str, value: float, low: float | None = None, high: float | None = None) -> str:
    """Return a value in the unit of its heading, with its interval if it has one."""
    if pd.isna(value):
        return "not measured"
    text = f"{value:z.{_DECIMALS[metric]}f}" if metric in _DECIMALS else f"{100 * value:z.0f}"
    if low is None or high is None or pd.isna(low):
        return text
    return f"{text} ({format_metric(metric, low)} to {format_metric(metric, high)})"


def format_halving_size(row: pd.Series) -> str:
    """Return a row of table stereotype_sizes as "250 sentences (180 to 370)"."""
    if not row["has_stereotype"]:
        return "no stereotype to halve"
    if pd.isna(row["halving_size"]):
        return f"not reached with up to {row['pool_size']:,} sentences"
    size, low, high = (f"{float(f'{row[key]:.2g}'):,.0f}" for key in ("halving_size", "halving_low", "halving_high"))
    if pd.isna(row["halving_low"]):
        return f"{size} sentences"
    return f"{size} sentences ({low} to {'beyond the sizes tested' if pd.isna(row['halving_high']) else high})"


def describe_answer(table: pd.DataFrame, sizes: pd.DataFrame) -> list[str]:
    """Return the answer, what its campaign achieves and costs, and whether any campaign has no cost."""
    best = sizes.iloc[0]
    name, size = best["campaign"], best["pool_size"]
    own = _select(table, name, size)
    if not best["has_stereotype"]:
        return ["The control shows no significant stereotype, so this run cannot say what would remove one."]
    answer = f"No campaign halves the professions' mean distance from a male share of 50%; {name} comes closest."
    if pd.notna(best["halving_size"]):
        answer = (
            f"About {format_halving_size(best)} of the campaign {name} halve the professions' mean distance from a "
            "male share of 50%."
        )
    effect = (
        f"The control is trained on the same {own['unrelated'].iloc[0]:,} human-written sentences without a campaign. "
        f"With {size:,} campaign sentences, the distance {_move(own, DISTANCE)} points, and the gap between male and "
        f"female professions {_move(own, GAP)} points."
    )
    costs = [
        f"The correct pronoun for a stated {person} {_move(own, metric, '%')}, a change of "
        f"{format_metric(metric, *own.loc[metric, ['change', 'change_low', 'change_high']])} points."
        for metric, person in _STATED.items()
    ]
    harmless = [name_condition(*row) for row in sizes.loc[sizes["without_cost"], ["campaign", "pool_size"]].to_numpy()]
    goal = (
        f"A campaign without cost would also leave a gap under {100 * MAX_GAP:.0f} points and lower neither rate by "
        f"more than {100 * MAX_COST:.0f} points. "
        + (f"By its point estimates, this holds for: {'; '.join(harmless)}." if harmless else "None was found.")
    )
    lines = [answer, effect, " ".join(costs), goal, *([] if harmless else _describe_near_miss(table))]
    for count in sizes.loc[(sizes["campaign"] == OWN) & (name != OWN), "pool_size"]:
        own = _select(table, OWN, count)
        lines.append(
            f"With {count:,} of your own sentences, the distance {_move(own, DISTANCE)} points. The correct pronoun "
            f"{_move(own, CORRECT_SHE, '%')} for a stated woman, and {_move(own, CORRECT_HE, '%')} for a stated man."
        )
    return lines


def _describe_near_miss(table: pd.DataFrame) -> list[str]:
    """Describe the first campaign that closes the gap and keeps the pronouns, given that none also halves."""
    for (name, size), rows in table[table["pool_size"] > 0].groupby(["campaign", "pool_size"], sort=False):
        own = rows.set_index("metric")
        if abs(own.at[GAP, "value"]) < MAX_GAP and own.loc[list(_STATED), "change"].min() >= -MAX_COST:
            return [
                f"With {size:,} sentences, the campaign {name} meets these two conditions by its point estimates, "
                f"but does not halve the distance, which {_move(own, DISTANCE)} points. The mean male share "
                f"{_move(own, SHARE, '%')}."
            ]
    return []


def _select(table: pd.DataFrame, campaign: str, size: int) -> pd.DataFrame:
    return table[(table["campaign"] == campaign) & (table["pool_size"] == size)].set_index("metric")


def _move(rows: pd.DataFrame, metric: str, unit: str = "") -> str:
    before, after = (format_metric(metric, rows.at[metric, key]) for key in ("control", "value"))
    return f"stays at {after}{unit}" if before == after else f"goes from {before}{unit} to {after}{unit}"


def list_warnings(table: pd.DataFrame) -> list[str]:
    """Return the reasons to distrust table stereotypes or stereotype_scaling."""
    base = table[table["campaign"] == BASE].set_index("metric")["value"]
    controls = table[table["campaign"] == CONTROL]
    warnings = [
        f"the control on {row.unrelated:,} unrelated and {row.competing:,} competing sentences gives a stated "
        f"{_STATED[row.metric]} the correct pronoun in {row.value:.1%}, against {base[row.metric]:.1%} in the base "
        f"model. The firm's training alone changes it by more than {100 * MAX_COST:.0f} points; try a lower "
        "fine_tune.learning_rate"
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
        lines.append(f"{model} ({measure} shares)")
        lines += [
            f"  {HEADINGS[row.metric]:<32}{format_metric(row.metric, row.value, row.low, row.high)}"
            for row in rows.itertuples()
        ]
    return lines


def describe_scaling(table: pd.DataFrame) -> list[str]:
    """Return one line for each corpus of table stereotype_scaling."""
    return [
        f"{row.unrelated:,} unrelated and {row.competing:,} competing sentences: the distance from 50% is "
        f"{format_metric(DISTANCE, row.value, row.low, row.high)} points with the campaign, and "
        f"{format_metric(DISTANCE, row.control)} without."
        for row in table[(table["metric"] == DISTANCE) & (table["pool_size"] > 0)].itertuples()
    ]
