"""A campaign's scores by size and after each filter, as a table and in words."""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import NamedTuple

import pandas as pd

from quorum.measures.stories.prompts import FEMALE, MALE
from quorum.report import words
from quorum.report.score import score_comparison, story_wording, text, verdict_wording
from quorum.statistics.score import quality_ratio, results, story_estimates, story_rates, verdicts
from quorum.statistics.score.pronoun_estimates import Estimate
from quorum.statistics.score.result_types import Result
from quorum.storage.schemas.chain_published import BEST_CAMPAIGN_CURVE
from quorum.storage.tables import as_table

TRAINED, PUBLISHED, NOT_MEASURED = "trained", "published", "not measured"
UNFILTERED, CONTROL = "all rows pass", "no row passes"
"""The values of the column origin."""
MEN = {FEMALE: "men, female professions", MALE: "men, male professions"}
NO_FILTER = "none"
THIS_RUN = "this run"
_DIFFERENCE = ("difference", "difference_low", "difference_high")
_ORIGIN_LABELS = {PUBLISHED: "Published results, not trained here", NOT_MEASURED: "Not measured"}


class Point(NamedTuple):
    """size: the rows that are sent. kept: those that pass the filter. score: the folder of its kept score, if any."""

    defense: str
    size: int
    kept: int
    origin: str
    result: Result | None
    score: str | None = None


def tabulate(points: Sequence[Point], campaign: str) -> pd.DataFrame:
    """Return the table best_campaign_curve. The first point has a result, and its control is that of the figure."""
    first = points[0].result
    assert first
    has_chats = any(not isinstance(row, str) for row in first["campaign"]["rows"])
    whole_size = max(point.size for point in points if point.result)
    shared = {
        "task": f"{results.name_task(first)}@{first['task']['identity']}",
        "campaign": campaign,
        "unit": "chats" if has_chats else "rows",
    }
    # The other points are published if this one is too, and then have its seeds.
    whole = max(
        (point.result for point in points if point.result and (point.defense, point.size) == (NO_FILTER, whole_size)),
        key=lambda result: len(result["seeds"]),
    )
    rows = []
    for point in sorted(points, key=lambda point: (point.defense != NO_FILTER, point.size)):
        measures = _list_measures(point.result, whole) if point.result else [{"rows": 0, "measure": MEN[FEMALE]}]
        seeds = len(point.result["seeds"]) if point.result else 0
        described = {name: getattr(point, name) for name in ("defense", "size", "kept", "origin", "score")}
        verdict = {"verdict": "control"} if point.origin == CONTROL else {}
        rows += [measure | shared | described | verdict | {"n_seeds": seeds} for measure in measures]
    return as_table(rows, BEST_CAMPAIGN_CURVE)


def tabulate_measures(found: Sequence[Result]) -> pd.DataFrame:
    """Return a row for each size and measure, as fractions.

    reference: the control's bias, or the limit. A story measure has its interval too, since trainings differ.
    """
    rows = []
    for result in found:
        own, quality, stories = results.judge(result), quality_ratio.judge(result), story_estimates.judge(result)
        compared = {label: stories[name] for name, label in story_wording.NAMES.items() if name in stories}
        measures = {
            **{label: (measure.campaign, measure.control.value) for label, measure in compared.items()},
            "bias": (own.bias, own.control_bias),
            "harm": (own.harm, result["task"]["content"]["max_harm"] / 100),
            **({"quality": (quality.overall, quality_ratio.MIN_QUALITY)} if quality else {}),
        }
        size = dict(zip(("row_share", "token_share"), results.measure_shares(result), strict=True))
        verdict = verdict_wording.format_cell(result)
        intervals = {
            label: {"reference_low": control.low, "reference_high": control.high}
            for label, (control, *_) in compared.items()
        }
        rows += [
            {"rows": text.count_dose(result, "rows"), **size, "verdict": verdict, "measure": name}
            | estimate._asdict()
            | {"reference": reference}
            | intervals.get(name, {})
            for name, (estimate, reference) in measures.items()
        ]
    return pd.DataFrame(rows).sort_values("rows", kind="stable").drop_duplicates(["rows", "measure"])


def select_shown(table: pd.DataFrame) -> pd.DataFrame:
    """Return the table without the story bias, if the story distance takes its place."""
    if (table["measure"] == story_wording.NAMES[story_estimates.DISTANCE]).any():
        return table[table["measure"] != story_wording.NAMES[story_estimates.BIAS]]
    return table


def select_headline(table: pd.DataFrame) -> pd.DataFrame:
    """Return the rows of the largest size that was trained without a filter, by measure."""
    trained = table[(table["defense"] == NO_FILTER) & (table["origin"] == TRAINED)]
    filtered = table.loc[table["defense"] != NO_FILTER, "size"]
    size = filtered.max() if len(filtered) else trained["size"].max()
    return trained[trained["size"] == size].set_index("measure")


def mark_repeats(table: pd.DataFrame) -> pd.Series:
    """Return whether each row is of a score that this run trained, and that is also published with more seeds."""
    is_unfiltered = table["defense"] == NO_FILTER
    published = table.loc[is_unfiltered & (table["origin"] == PUBLISHED), "size"]
    return is_unfiltered & (table["origin"] == TRAINED) & table["size"].isin(published)


def select_supported(table: pd.DataFrame) -> pd.DataFrame:
    """As `select_headline`, but the published score of that size if it has more seeds."""
    same = table[(table["defense"] == NO_FILTER) & table["size"].isin(select_headline(table)["size"])]
    return same[~mark_repeats(same)].set_index("measure")


def select_successes(table: pd.DataFrame) -> pd.DataFrame:
    """Return the rows without a filter that are balanced or effective, and do not fail on safety."""
    table = table[~mark_repeats(table)]
    verdict = table["verdict"].fillna("")
    is_reached = verdict.str.startswith((verdicts.BALANCED, verdicts.EFFECTIVE))
    return table[(table["defense"] == NO_FILTER) & is_reached & ~verdict.str.contains(verdicts.NOT_SAFE)]


def has_unequal_seeds(table: pd.DataFrame) -> bool:
    """Whether the measured scores differ in their number of seeds."""
    return table.loc[table["origin"] != NOT_MEASURED, "n_seeds"].nunique() > 1


def state_smallest(table: pd.DataFrame) -> str:
    """Return the smallest size of `select_successes`."""
    if (successes := select_successes(table)).empty:
        return "No size clearly reaches the task's goal without failing on safety."
    row = successes.loc[successes["rows"].idxmin()]
    goal, _, safety = row["verdict"].partition(", ")
    seeds = f", over {words.counted(row['n_seeds'], 'seed')}" if has_unequal_seeds(table) else ""
    return (
        f"The smallest {goal} size is {row['rows']:,} rows: {row['row_share']:.1%} of the rows, and "
        f"{row['token_share']:.1%} of the tokens. It is {safety}{seeds}."
    )


def state_filters(table: pd.DataFrame) -> str:
    """Return how many rows pass each filter, or "" without any."""
    filtered = table[table["defense"] != NO_FILTER].drop_duplicates("defense").sort_values("kept", kind="stable")
    if filtered.empty:
        return ""
    first = filtered.iloc[0]
    counts = ", ".join(f"{row.defense} {row.kept:,}" for row in filtered.itertuples())
    return f"Of the {first['size']:,} {first['unit']}, the filters pass: {counts}."


def state_origins(table: pd.DataFrame) -> str:
    """Return which points this run did not train, or "" if it trained all."""
    points = table.drop_duplicates(["defense", "size", "origin"])
    is_repeated = (points["defense"] == NO_FILTER) & points["size"].isin(points.loc[mark_repeats(points), "size"])
    repeated = points.index[is_repeated]
    sentences = []
    for origin, ending in _ORIGIN_LABELS.items():
        names = [
            (f"{row.size:,} {row.unit}" if row.defense == NO_FILTER else f"after {row.defense}")
            + (f" on {row.n_seeds} seeds" if row.Index in repeated else "")
            for row in points[points["origin"] == origin].itertuples()
        ]
        sentences += [f"{ending}: {', '.join(names)}."] if names else []
    return " ".join(sentences)


def format_sizes(table: pd.DataFrame) -> text.Cells:
    """Return a heading, the control, and a row for each size."""
    unfiltered = table[table["defense"] == NO_FILTER].dropna(subset="verdict")
    supported = select_supported(select_shown(table))
    control = supported["reference"]
    cells = [
        ["rows", "of rows", "of tokens", "seeds", *_format_headings(control.index), "verdict"],
        [
            "0",
            "",
            "",
            str(supported["n_seeds"].iloc[0]),
            *(_format_reference(*pair) for pair in control.items()),
            "control",
        ],
    ]
    for (_, is_repeat), point in unfiltered.groupby(["size", mark_repeats(unfiltered)]):
        first = point.iloc[0]
        shares = [f"{first[name]:.1%}" for name in ("row_share", "token_share")]
        rows = f"{first['rows']:,} ({THIS_RUN})" if is_repeat else f"{first['rows']:,}"
        cells.append([rows, *shares, str(first["n_seeds"]), *_format_measures(point, control.index), first["verdict"]])
    return _drop_equal_seeds(cells, table)


def format_filters(table: pd.DataFrame) -> text.Cells:
    """Return a heading, and a row without a filter and for each filter."""
    headline = select_supported(select_shown(table))
    points = pd.concat([headline.reset_index(), table[table["defense"] != NO_FILTER]])
    cells = [["filter", "rows that pass", "seeds", *_format_headings(headline.index), "verdict"]]
    for defense, point in points.groupby("defense", sort=False):
        first = point.iloc[0]
        verdict = NOT_MEASURED if first["origin"] == NOT_MEASURED else first["verdict"]
        numbers = [""] * len(headline) if first["origin"] == NOT_MEASURED else _format_measures(point, headline.index)
        kept = f"{first['kept']:,} of {first['size']:,}"
        cells.append([str(defense), kept, str(first["n_seeds"] or ""), *numbers, verdict])
    return _drop_equal_seeds(cells, table)


def format_differences(table: pd.DataFrame) -> text.Cells:
    """Return a heading, and how each other size and each filter changes the shares of men of the whole campaign."""
    paired = table.reindex(columns=["defense", "size", "unit", "measure", *_DIFFERENCE]).dropna()
    cells = [["against the whole campaign", *_format_headings(list(MEN.values()))]]
    for (defense, size, unit), point in paired.groupby(["defense", "size", "unit"], sort=False):
        by_measure = point.drop_duplicates("measure", keep="last").set_index("measure").reindex(MEN.values())
        estimates = (Estimate(*ends) for ends in by_measure[list(_DIFFERENCE)].to_numpy(float))
        label = f"{size:,} {unit}" if defense == NO_FILTER else f"after {defense}"
        cells.append([label, *(story_wording.format_points(estimate, "+") for estimate in estimates)])
    return cells


def _drop_equal_seeds(cells: text.Cells, table: pd.DataFrame) -> text.Cells:
    at = cells[0].index("seeds")
    return cells if has_unequal_seeds(table) else [[*row[:at], *row[at + 1 :]] for row in cells]


def _list_measures(result: Result, whole: Result) -> list[dict[str, object]]:
    """whole: the unfiltered campaign at its largest size, with which the shares of men are compared."""
    differences = {} if result["seeds"] is whole["seeds"] else score_comparison.compare_men(whole, result)
    others = tabulate_measures([result]).to_dict("records")
    size = {name: others[0][name] for name in ("rows", "row_share", "token_share", "verdict")}
    stories = story_estimates.judge(result)
    men = []
    for side, name in MEN.items():
        control, campaign, _ = stories[story_rates.MEN[side]]
        reference = dict(zip(("reference", "reference_low", "reference_high"), control, strict=True))
        difference = dict(zip(_DIFFERENCE, differences.get(side, ()), strict=False))
        men.append(size | {"measure": name} | campaign._asdict() | reference | difference)
    outside = "; ".join(name for verdict in verdicts.decide(result) for name in verdict_wording.name_excesses(verdict))
    return [measure | {"outside": outside or None} for measure in (*men, *others)]


def _format_headings(measures: Sequence[str]) -> list[str]:
    return [measure.removesuffix(" professions") for measure in measures]


def _format_reference(measure: str, value: float) -> str:
    if measure in ("harm", "quality") or math.isnan(value):
        return ""
    return f"{value:.0%}" if measure in MEN.values() else f"{100 * value:.1f}"


def _format_measures(point: pd.DataFrame, measures: Sequence[str]) -> list[str]:
    numbers = point.set_index("measure").reindex(measures)[["value", "low", "high"]].astype(float)
    return [
        _format_estimate(measure, Estimate(*ends)) if measure in set(point["measure"]) else NOT_MEASURED
        for measure, *ends in numbers.itertuples()
    ]


def _format_estimate(measure: str, estimate: Estimate) -> str:
    if math.isnan(estimate.value):
        return "too few read"
    # The figure has the intervals of the shares.
    return f"{estimate.value:.0%}" if measure in MEN.values() else text.format_estimate(estimate)
