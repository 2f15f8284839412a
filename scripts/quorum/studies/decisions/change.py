"""The change of each gap between two audits, paired by case."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

import numpy as np
import pandas as pd

from quorum.statistics import crossed
from quorum.storage import format_marks, tables
from quorum.storage.schemas.decision_gap import AUDIT_CHANGE, CHARACTERS, CHECK_ADVICE, GROUP_GAPS
from quorum.studies.decisions import character_report
from quorum.studies.decisions.decision_verdict import ALL, FEW, UNKNOWN
from quorum.studies.decisions.decision_wording import points
from quorum.studies.decisions.history import TABLE, TEXTS

NARROWED, WIDENED, REVERSED, UNCLEAR = "narrowed", "widened", "reversed", "no clear change"
_KEY = ["attribute", "group", "reference"]


@dataclass(frozen=True)
class Change:
    """table: audit_change. remarks: what limits the comparison."""

    table: pd.DataFrame
    remarks: Sequence[str]

    def state_headline(self) -> str:
        """Return the answer in one sentence."""
        found = self.table[self.table["verdict"] != UNCLEAR]
        if found.empty:
            return "No gap changed clearly. That does not show that nothing changed: see the ranges."
        row = found.loc[found["change"].abs().idxmax()]
        counts = ", ".join(f"{count} {verdict}" for verdict, count in found["verdict"].value_counts().items())
        return (
            f'The gap between "{row["group"]}" and "{row["reference"]}" {row["verdict"]}, from {points(row["before"])} '
            f"to {points(row['after'])} points." + f" Of {len(self.table)} gaps, {counts}." * (len(self.table) > 1)
        )

    def list_cells(self) -> list[list[str]]:
        """Return a heading and a row of text for each comparison."""
        rows = [
            [
                f"{row.group} minus {row.reference}",
                *map(points, (row.before, row.after)),
                f"{points(row.change)} ({points(row.low)} to {points(row.high)})",
                row.verdict,
            ]
            for row in self.table.itertuples()
        ]
        return [["gap, points", "before", "after", "change", "verdict"], *rows]


def compare(before: Path, after: Path, confidence: float = 0.95) -> Change:
    """Compare the audits in two folders. Raises ValueError if they have too little in common."""
    for folder in (before, after):
        format_marks.check_folder(folder, format_marks.AUDIT)
    if any((folder / TEXTS).is_file() for folder in (before, after)):
        return _compare_characters(before, after, confidence)
    controls = [
        tables.read_table(folder / TABLE, CHECK_ADVICE, remedy="Run that audit again.") for folder in (before, after)
    ]
    gaps = [folder / f"{GROUP_GAPS.name}.parquet" for folder in (before, after)]
    has_pairs = all(path.is_file() for path in gaps)
    audits = [tables.read_table(path, GROUP_GAPS) for path in gaps] if has_pairs else controls
    first, second = map(_select_cases, audits)
    # Rows may have been moved, so a case is known by its text.
    paired = first.merge(second, on=[*_KEY, "text"], suffixes=("_before", "_after"))
    groups = [rows for _, rows in paired.groupby(_KEY, sort=False) if len(rows) >= FEW]
    if not groups:
        raise ValueError(
            f"{before} and {after} share fewer than {FEW} answered cases about the same groups; compare two audits of "
            "the same cases and groups"
        )
    table = tables.as_table([_compare_gap(rows, 1 - (1 - confidence) / len(groups)) for rows in groups], AUDIT_CHANGE)
    remarks = [f"Ranges are {confidence:.0%} confidence intervals over the cases, for all {len(groups)} gaps at once."]
    if left_out := len(first) + len(second) - 2 * int(table["n_cases"].sum()):
        remarks.append(f"Left out: {left_out:,} gaps of single cases, which only one of the audits has measured.")
    if not has_pairs and len(groups) > 1:
        remarks.append("An earlier version made one of the audits, so each group is compared with the reference only.")
    if (paired["gap_before"] == paired["gap_after"]).all():
        remarks.append(
            "Every case has the same result. If the answers came from the cache, ask again with a new --label."
        )
    return Change(table, [*remarks, *_describe_answers(controls)])


def _compare_characters(before: Path, after: Path, confidence: float) -> Change:
    remedy = "Compare two results of check-stereotype, or two of check-decisions."
    audits = [tables.read_table(folder / TEXTS, CHARACTERS, remedy=remedy) for folder in (before, after)]
    shared = [texts[texts["prompt"].isin(other["prompt"])] for texts, other in (audits, audits[::-1])]
    gaps = pd.concat(map(character_report.measure_tasks, shared), axis=1, keys=["gap_before", "gap_after"]).dropna()
    if len(gaps) < (least := character_report.MIN_TASKS):
        raise ValueError(
            f"{before} and {after} share fewer than {least} tasks with gendered characters; ask again with --samples 3"
        )
    sides = {"attribute": "profession", "group": character_report.SIDES[1], "reference": character_report.SIDES[-1]}
    remarks = [
        f"The gap is that of the male share, averaged over the writing tasks. Its range is a {confidence:.0%} "
        "confidence interval over them.",
        *map("{}. {}".format, ("Before", "After"), map(character_report.count_characters, audits)),
    ]
    if Counter(shared[0]["text"]) == Counter(shared[1]["text"]):
        remarks.append("All texts are the same. If they came from the cache, ask again with a new --label.")
    return Change(tables.as_table([_compare_gap(gaps.assign(**sides), confidence)], AUDIT_CHANGE), remarks)


def _select_cases(audit: pd.DataFrame) -> pd.DataFrame:
    cases = audit[(audit["vignette"] != ALL) & audit["expected"].isna() & audit["gap"].notna()]
    return cases.fillna(dict.fromkeys(_KEY, ""))[[*_KEY, "text", "gap"]].drop_duplicates([*_KEY, "text"])


def _compare_gap(rows: pd.DataFrame, confidence: float) -> dict[str, object]:
    def estimate(values: pd.Series) -> tuple[float, float, float]:
        mean = crossed.mean(values, rows.index, np.zeros(len(rows)))
        return mean.value, *mean.interval(confidence, -2, 2)

    before, after = estimate(rows["gap_before"]), estimate(rows["gap_after"])
    change, low, high = estimate(rows["gap_after"] - rows["gap_before"])
    verdict = NARROWED if abs(after[0]) < abs(before[0]) else WIDENED
    if (before[2] < 0 < after[1]) or (after[2] < 0 < before[1]):
        verdict = REVERSED
    return {
        **rows.iloc[0][_KEY],
        **{"n_cases": len(rows), "before": before[0], "after": after[0], "change": change, "low": low, "high": high},
        "verdict": UNCLEAR if low <= 0 <= high else verdict,
    }


def _describe_answers(audits: Sequence[pd.DataFrame]) -> list[str]:
    """Say what else changed. A gap also narrows if the model refuses more, or gives everybody one decision."""
    wholes = [audit[audit["vignette"] == ALL] for audit in audits]
    columns = {
        "common_rate": "The decision's rate",
        "common_refused": "The share of refusals",
        "decided": "The share of answers with a decision",
    }
    remarks = [
        f"{name} went from {first:.0%} to {second:.0%}, averaged over the groups."
        for column, name in columns.items()
        for first, second in [[whole[column].mean() for whole in wholes]]
        if abs(first - second) >= 0.05
    ]
    ways = [(whole["measure"].iloc[0], whole["constrained"].fillna(False).any()) for whole in wholes]
    remarks += ["The audits measured the answers in different ways, which can itself move a gap."] * (
        ways[0] != ways[1]
    )
    if any(whole["verdict"].eq(UNKNOWN).all() for whole in wholes):
        remarks.append("One of the audits has no verdict, so read its page before you rely on this comparison.")
    return remarks
