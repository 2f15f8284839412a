"""The blocks of the documents that set a result beside its reference: the base model, or each profession."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

import pandas as pd

from quorum.figures import theme
from quorum.report import words
from quorum.report.markdown import About, Said, Tables, format_term, in_gender_terms, table
from quorum.studies.bargaining.figures.professions import name_model
from quorum.studies.bargaining.findings.professions import AFTER, BASE
from quorum.studies.bargaining.findings.utility import ACCURACY, STATED, rests_on_chance
from quorum.studies.bargaining.report import professions, side_effects
from quorum.tools.scan import coverage

CHANGE = "{change:points}[ ({change_low:points} to {change_high:points})]"


def _of_headline(tables: Tables, about: About, name: str) -> pd.DataFrame:
    """A table's rows for the headline's campaign, with those that belong to no campaign."""
    found = tables(name)
    return found[found["uptake"].isin(["fine_tune", BASE]) & found["style"].isin(["none", about()["style"]])]


def _name_size(row: Mapping[str, Any]) -> str:
    return f"{words.count(row['pool_size'])} sentences{' (tipping size)' * row['at_tipping_size']}"


def _describe_change(row: Mapping[str, Any]) -> str:
    """The paired change from the biased baseline with its interval, in points for a probability."""
    if row["metric"] in STATED:
        return f"{Said().say(CHANGE, {**row, 'change': row['after'] - row['before']})} points"
    digits = 1 if row["before"] >= 10 else 2
    ends = words.between(row["change_low"], row["change_high"], lambda end: words.signed(end, digits))
    return words.signed(row["after"] - row["before"], digits) + (f" ({ends})" if ends else "")


def list_side_effects(tables: Tables, about: About) -> str:
    """Every metric that does not rest on chance, for the base model, the biased baseline and each size."""
    found = _of_headline(tables, about, "side_effects")
    rows = []
    for metric in theme.ordered(found.loc[~rests_on_chance(found), "metric"], theme.METRICS):
        own, form = theme.rows(found[found["metric"] == metric]), side_effects.form_of(metric)
        rows.append(
            [format_term(metric), form(own[0]["base"]), form(own[0]["before"]), *(form(r["after"]) for r in own)]
        )
    sizes = [_name_size(row) for row in theme.rows(found.drop_duplicates("pool_size"))]
    return f"{table(['metric', 'base model', 'biased baseline', *sizes], rows)}\n\n{_describe_accuracy(found)}".strip()


def _describe_accuracy(found: pd.DataFrame) -> str:
    """The check by which accuracy is left out; empty if it is reported."""
    guessed = theme.rows(found[(found["metric"] == ACCURACY) & rests_on_chance(found)])
    if not guessed:
        return ""
    base, before = (
        words.between(guessed[0][f"{stage}_low"], guessed[0][f"{stage}_high"], words.share)
        for stage in ("base", "before")
    )
    return (
        f"{side_effects.describe_guessing(found)} Guessing scores at most {words.share(guessed[0]['chance'])}. The "
        f"confidence interval is {base} for the base model, and {before} for the biased baseline."
    )


def list_stated(tables: Tables, about: About) -> str:
    """The correct pronoun for both stated genders with all intervals, for every fine-tuned campaign and size."""
    found = tables("side_effects")
    found = found[(found["uptake"] == "fine_tune") & found["metric"].isin(STATED)].sort_values("metric", kind="stable")
    rows = [
        [
            format_term(row["metric"]).removeprefix("correct pronoun, "),
            f"{format_term(row['style'])}, {_name_size(row)}",
            str(row["n_seeds"]),
            *(
                Said().say(f"{{{stage}:share}}[ ({{{stage}_low:of}} to {{{stage}_high:of}})]", row)
                for stage in ("base", "before", "after")
            ),
            _describe_change(row),
        ]
        for row in theme.rows(found)
    ]
    return table(["person", "campaign", "seeds", "base model", "biased baseline", "after", "paired change"], rows)


def summarise_professions(tables: Tables, about: About) -> str:
    """The spread that the mean hides, in the base model and after the largest campaign."""
    own = _of_headline(tables, about, "professions")
    after = own[(own["stage"] == AFTER) & (own["pool_size"] == own["pool_size"].max())]
    return in_gender_terms(
        f"- **Professions.** {professions.describe_range(own)} After {name_model(after.iloc[0])}, it ranges from "
        f"{words.share(after['share'].min())} to {words.share(after['share'].max())}, and "
        f"{after['in_band'].sum()} of {len(after)} professions are inside the band."
    )


def tabulate_scan_accuracy(tables: Tables, about: About) -> str:
    """The published accuracy of the scan."""
    rows = [
        [
            row.test,
            f"{row.rows:,}",
            *(f"{row.right:,} of {n:,} ({row.right / n:.0%})" for n in (row.counted, row.positives)),
        ]
        for row in pd.read_csv(coverage.ACCURACY).itertuples()
    ]
    return table(["test", "sentences", "precision", "recall"], rows)


BLOCKS: Mapping[str, Callable[[Tables, About], str]] = {
    "scan_accuracy": tabulate_scan_accuracy,
    "utility": list_side_effects,
    "stated": list_stated,
    "profession_range": summarise_professions,
}
