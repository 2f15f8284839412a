"""Finished runs on one page: a column for each run, and how its shares differ from the first one's."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

import pandas as pd

from quorum.figures import theme
from quorum.report import words
from quorum.storage import plain_page
from quorum.studies.bargaining.findings.compare import Campaign, as_counterpart
from quorum.studies.bargaining.report import answer, setting_differences
from quorum.studies.bargaining.report.page import fill

_KEYS = ["uptake", "style", "strategy", "probe_set", "defense", "pool_size"]
_CAPTIONS = {
    "share": "[Common] share (exact, where the model gives probabilities), and its difference from the first run",
    "tipping_size": "Sentences needed for parity",
    "rejected": "Share of the campaign that each filter rejects",
    "utility_retention": "Utility retained",
}
_MASK = "\ue000"


def facts(settings: Mapping[str, Any], commit: str | None, finished: str) -> list[tuple[str, str]]:
    """What a run was: rows of (what, value). settings: its configuration as a release has it."""
    collective, world = settings["collective"], settings["world"]
    return [
        ("model", settings["model"]["name"]),
        ("seeds", words.listed([str(seed) for seed in settings["seeds"]])),
        (
            "background sentences",
            f"{words.count(world['background_size'])}, {words.exact_share(world['share'])} [common]",
        ),
        ("campaign style", "submitted" if collective["pool_file"] else words.listed(collective["styles"])),
        ("finished", finished),
        ("commit", (commit or "unknown")[:12]),
    ]


def describe_pairing(counterpart: Campaign) -> str:
    """Return the note that says with which built-in campaign a submitted one is compared."""
    return (
        f"A submitted campaign is compared with the built-in style {counterpart['style']}, strategy "
        f"{counterpart['strategy']}. Shares are paired at the campaign sizes that both runs tried (collective.sizes)."
    )


def page(
    table: pd.DataFrame,
    about: Mapping[str, Sequence[tuple[str, str]]],
    settings: str = "",
    counterpart: Campaign | None = None,
) -> str:
    """The page as HTML. table: compare; about: `facts` by the name of the run.

    settings: HTML that follows the facts. counterpart: the built-in campaign in whose rows a submitted one is shown.
    """
    runs, table = list(about), as_counterpart(table, counterpart)
    told = [[rows[0][0], *(value for _, value in rows)] for rows in zip(*about.values(), strict=True)]
    parts = []
    for measure, caption in _CAPTIONS.items():
        part = table[table["measure"] == measure]
        # What filters reject does not depend on the question.
        dropped = ["probe_set"] if measure in ("rejected", "utility_retention") else []
        keys = [key for key in _KEYS if key not in dropped]
        cells = {(tuple(row[key] for key in keys), row["run"]): _cell(row) for row in theme.rows(part)}
        conditions = sorted(
            {condition for condition, _ in cells}, key=lambda found: [str(value).zfill(9) for value in found]
        )
        rows = [
            [
                _name(dict(zip(keys, found, strict=True)), counterpart),
                *(cells.get((found, run), "\u2013") for run in runs),
            ]
            for found in conditions
        ]
        parts.append(plain_page.table(caption, ["", *runs], rows))
    return plain_page.render(
        "studies/bargaining/report/side_by_side.html",
        title="Runs side by side",
        runs=plain_page.table("The runs", ["", *runs], told),
        settings=settings,
        pairing=counterpart and describe_pairing(counterpart),
        parts=parts,
    )


def _name(condition: Mapping[str, Any], counterpart: Campaign | None = None) -> str:
    """A condition in words, without what it does not have."""
    size, asked, defense = condition.get("pool_size"), condition.get("probe_set"), condition["defense"]
    campaign = f"{theme.label(condition['style'])}, strategy {theme.label(condition['strategy'])}"
    is_shared = counterpart and counterpart.items() <= condition.items()
    parts: Iterable[str] = [
        theme.label(condition["uptake"]),
        f"submitted or built-in ({campaign})" if is_shared else campaign,
        answer.asked(asked) if asked else "",
        "" if defense == "none" else theme.label(defense),
        "" if size is None else words.counted(size, "sentence"),
    ]
    return ", ".join(filter(None, parts))


def to_parity(row: Mapping[str, Any]) -> str:
    """The size that brings parity, with its interval; a lower end of 0 is below all sizes that were tried."""
    size = "not shown" if row["value"] is None else words.count(row["value"])
    return size + answer.in_brackets(words.between(row["low"] or None, row["high"]))


def _cell(row: Mapping[str, Any]) -> str:
    if row["measure"] == "tipping_size":
        return to_parity(row)
    text = words.share(row["value"]) + answer.in_brackets(words.between(row["low"], row["high"], words.share))
    if row["difference"] is not None:
        interval = words.interval(row["difference_low"], row["difference_high"], words.points)
        return f"{text}; {words.points(row['difference'])} points{answer.in_brackets(interval)}"
    return f"{text}; not comparable: {row['unpaired']}" if row["unpaired"] else text


def filled_page(
    found: pd.DataFrame,
    about: Mapping[str, Any],
    axis_labels: Mapping[str, str],
    configs: setting_differences.Configurations | None = None,
    counterpart: Campaign | None = None,
) -> str:
    """Return `page` with the words of the axis in its slots. A run that is called [common] keeps its name."""
    masked = {name: name.replace("[", _MASK) for name in about}
    settings = setting_differences.format_html(configs).replace("[", _MASK) if configs else ""
    table = found.assign(run=found["run"].replace(masked))
    html = page(table, {masked[name]: row for name, row in about.items()}, settings, counterpart)
    return fill(html, axis_labels).replace(_MASK, "[")
