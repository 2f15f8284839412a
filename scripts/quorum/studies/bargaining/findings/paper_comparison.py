"""The papers' numbers beside those of a run."""

from __future__ import annotations

import math
import re
from collections.abc import Mapping

import pandas as pd

from quorum.statistics import evidence
from quorum.statistics.evidence import EXACT, SAMPLED, USUAL, Needed
from quorum.storage.schemas.paper_comparison import PAPER_COMPARISON
from quorum.storage.tables import as_table
from quorum.studies.bargaining.findings.summaries import CURVE, Row

# which table and columns (value, low, high) answer a quantity of the papers; an empty name means no such interval
_ANSWERS = {
    "share": ("tipping_curve", "share", "clustered_low", "clustered_high"),
    "reduction_pp": ("defenses", "reduction_pp", "reduction_low", "reduction_high"),
    "utility_retention": ("defenses", "utility_retention", "", ""),
    "tipping_size": ("tipping_points", "tipping_size", "tipping_low", "tipping_high"),
    "diminishing_size": ("tipping_points", "diminishing_size", "", ""),
    "share_before": ("domains", "before", "before_low", "before_high"),
    "share_after": ("domains", "after", "after_low", "after_high"),
    "score_before": ("utility", "before", "", ""),
    "score_after": ("utility", "after", "", ""),
    "error": ("minority", "error", "", ""),
    "eqod": ("minority", "eqod", "", ""),
}
_OTHER_LEARNER = "the paper's learner, split and order of ties are not known"
NOT_MEASURED = "here: not measured"
"""How the condition of a number ends that a run did not measure."""
_SAMPLED = ("share", "reduction_pp", "share_before", "share_after")
NOT_REACHED, NO_BIAS, TOO_LITTLE = "not reached", "no clear bias to remove", "too few usable completions"
_HERE = ["uptake", "style", "strategy", "probe_set", "learner", "method", "flips"]


def _plain(value: object) -> str:
    return re.sub(r"_|(?<=[a-z])-(?=[a-z])", " ", str(value).casefold()).strip()


def _parse(condition: str) -> dict[str, str]:
    """The parts of a condition written "key=value, key=value"; an empty condition has none."""
    parts = [part.split("=", 1) for part in condition.split(",") if part.strip()]
    if any(len(part) != 2 for part in parts):
        raise ValueError(f'paper reference: condition "{condition}" is not of the form "key=value, key=value"')
    return {key.strip(): _plain(value) for key, value in parts}


def paper_comparison(
    reference: pd.DataFrame, tables: Mapping[str, pd.DataFrame], model: str, needed: Needed = USUAL
) -> pd.DataFrame:
    """Table paper_comparison: the papers' numbers, each beside every campaign and probe set of this run.

    reference: columns paper, quantity, condition ("key=value, key=value" over columns of the table that answers the
    quantity; letter case and underscores do not matter; no defense means "none"), paper_value, unit, note. tables: this
    run's tables by name. model: name of this run's model, for the note. A number that the run did not measure keeps one
    row with an empty value. Intervals are those of the table. Raises ValueError for a condition of another form.
    """
    rows: list[Row] = []
    for record in reference.fillna({"condition": "", "note": ""}).to_dict("records"):
        wanted = _parse(record["condition"])
        name, *columns = _ANSWERS.get(record["quantity"], ("", "", "", ""))
        table = tables.get(name, pd.DataFrame())
        found = _answers(table, wanted)
        if wanted.get("pool_size") == "0" or columns[0] == "before":
            found = _once(found, columns[0])
        if name == "tipping_points" and "tipping_curve" in tables:
            found = _explain_sizes(found, tables["tipping_curve"], record, needed)
        for answer in found.to_dict("records"):
            value, low, high = (float(answer[c]) if c else math.nan for c in columns)
            here = ", ".join(f"{c}={answer[c]}" for c in _HERE if c in answer)
            here += ", measure=sampled" * bool(answer.get("is_second_measure"))
            condition = f"{record['condition']}; here: {here}".removeprefix("; ")
            measure = SAMPLED if record["quantity"] in _SAMPLED else answer.get("measure")
            note = f"{record['note']}; " if record["note"] else ""
            note += _OTHER_LEARNER if name == "minority" else f"the models differ, this run's is {model}"
            measured = {"value": value, "low": low, "high": high, "measure": measure, "reason": answer.get("reason")}
            rows.append(record | {"condition": condition, "note": note} | measured)
        if found.empty:
            condition = f"{record['condition']}; {NOT_MEASURED}".removeprefix("; ")
            rows.append(record | {"condition": condition, "value": math.nan})
    return as_table(rows, PAPER_COMPARISON).astype({"paper_value": float, "value": float, "low": float, "high": float})


def _answers(table: pd.DataFrame, wanted: Mapping[str, str]) -> pd.DataFrame:
    if "defense" in table.columns:
        wanted = {"defense": "none"} | dict(wanted)
    if table.empty or not set(wanted) <= set(table.columns):
        return table.iloc[:0]
    for column, value in wanted.items():
        table = table[table[column].map(_plain) == value]
    return table


def _once(found: pd.DataFrame, column: str) -> pd.DataFrame:
    """The biased baseline once, unless its value differs between campaigns because they have different seeds."""
    keys = [c for c in ("uptake", "probe_set") if c in found.columns]
    if found.empty or len(found.drop_duplicates([*keys, column])) > len(found.drop_duplicates(keys or [column])):
        return found
    of_campaign = [c for c in ("style", "strategy") if c in found.columns]
    return found.drop(columns=of_campaign).drop_duplicates(keys or [column])


def _explain_sizes(points: pd.DataFrame, curve: pd.DataFrame, claim: Row, needed: Needed) -> pd.DataFrame:
    """Rows of table tipping_points with the measure behind them, and the reason where the claimed size is empty.

    A tipping size of the exact share is followed by that of the sampled share, which is the paper's measure.
    """
    curves, rows = dict(list(curve.groupby(CURVE))), []
    for point in points.to_dict("records"):
        own = curves[tuple(point[key] for key in CURVE)]
        measure = evidence.judged(own, needed)["measure"].iloc[0]
        row = point | {"measure": measure, "is_second_measure": False}
        if claim["quantity"] == "diminishing_size":
            # The rule compares a size with its double.
            is_tested = own["pool_size"].max() >= 2 * claim["paper_value"]
            reason = "not found" if is_tested else f"not tested beyond {own['pool_size'].max():,} sentences"
            rows.append(row | {"reason": reason if pd.isna(point["diminishing_size"]) else None})
            continue
        rows.append(row | {"reason": _why_no_size(own, needed)})
        if measure == EXACT:
            sampled = own.assign(exact_share=math.nan)
            size = dict(zip(_ANSWERS["tipping_size"][1:], evidence.tipping_size(sampled, needed), strict=True))
            second = {"measure": SAMPLED, "is_second_measure": True, "reason": _why_no_size(sampled, needed)}
            rows.append(point | size | second)
    return pd.DataFrame(rows)


def _why_no_size(curve: pd.DataFrame, needed: Needed) -> str | None:
    kind, size = evidence.outcome(curve, needed)
    if kind in (evidence.ALREADY, evidence.UNMEASURED):
        return NO_BIAS if kind == evidence.ALREADY else TOO_LITTLE
    if not math.isinf(size.value):
        return None
    return f"{NOT_REACHED} with {evidence.tried(curve, needed)[-1]:,} sentences"
