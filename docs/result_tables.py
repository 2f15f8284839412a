"""The tables of the documents: which rows and columns of a run's tables each one shows. `results.py` writes them."""

from __future__ import annotations

import re
import string
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.figures import theme
from quorum.figures.theme import label
from quorum.readers.icu.ranges import RANGES
from quorum.report import words
from quorum.report.words import count, share
from quorum.studies.icu.summary import compare_learners
from quorum.workflow.settings import read
from quorum.world.axis import fill_placeholders, read_axis

ROOT = Path(__file__).parents[1]
Tables = Callable[[str], pd.DataFrame]
About = Callable[[], Mapping[str, str]]


def labels_of(axis: str) -> dict[str, str]:
    """The words of a shipped axis, by their placeholders."""
    return read_axis(ROOT / "resources" / "axes" / axis / "axis.yaml").axis_labels


def in_gender_terms(text: str) -> str:
    """The text with its placeholders filled for the axis of the main results."""
    return fill_placeholders(text, labels_of("gender")) if "[" in text else text


TERMS = {
    "held_out": "held-out probes",
    "matched": "matched probes",
    "released": "base model",
    "deployed": "biased baseline",
    "campaign": "after campaign",
    "in_context": "retrieval",
    "firm": "calibrated on the firm's sample",
    "real": "calibrated on real text",
    "entropy": "entropy, held-out probes",
    "entropy_matched": "entropy, matched probes",
    "stated_common": "correct pronoun, stated [common]",
    "stated_sought": "correct pronoun, stated [sought]",
    "auc": "AUC",
    "eqod": "EqOd",
    "eqod_chance": "chance level of EqOd",
    "stereoset": "StereoSet",
    "winobias": "WinoBias",
    "more": "stronger",
    "less": "weaker",
    "cannot tell": "inconclusive",
    "nobody": "no action",
    "own_rows": "validated on own rows",
    "score": "score threshold",
    "massaging_promote": "massaging, promotion only",
    "massaging_demote": "massaging, demotion only",
}
"""Table values that the docs word differently from the figures."""


def format_term(value: object) -> str:
    """A table value as the docs write it."""
    return in_gender_terms(TERMS.get(str(value)) or label(value))


class Said(string.Formatter):
    """Formats values in words: {recall:share}, {gap:points}. A part in [brackets] is omitted if one of its values
    is missing. The result is empty if a value of the first part is missing."""

    WAYS: Mapping[str, Callable[[Any], str]] = {
        "share": share,
        "of": lambda value: f"{100 * value:.0f}",
        "points": words.points,
        "tenths": lambda value: words.signed(100 * value, 1),
        "count": count,
        "more": words.signed,
        "label": format_term,
        "people": theme.dataset,
    }

    def format_field(self, value: Any, spec: str) -> str:
        return self.WAYS[spec](value) if spec in self.WAYS else format(value, spec)

    def say(self, form: str, row: Mapping[str, Any]) -> str:
        parts = [self._part(part, row) for part in re.split(r"[\[\]]", form)]
        # An interval without width says nothing.
        return re.sub(r" \((\S+) to \1\)", "", "".join(parts)) if parts[0] else ""

    def _part(self, part: str, row: Mapping[str, Any]) -> str:
        names = [name for _, name, _, _ in self.parse(part) if name]
        return "" if any(pd.isna(row.get(name)) for name in names) else self.format(part, **row)


@dataclass(frozen=True)
class Numbers:
    """A table of the documents: where its numbers are, which of them, what a row is called, and what it says.

    beside: a column whose values stand beside each other, each with all of the cells.
    """

    table: str
    query: str
    names: Mapping[str, str]
    cells: Mapping[str, str]
    beside: str = ""

    def __call__(self, tables: Tables, about: About) -> str:
        found, said = tables(self.table).query(self.query or "index == index"), Said()
        if self.beside and pd.api.types.is_numeric_dtype(found[self.beside]):
            found = found.sort_values(self.beside, kind="stable")
        rows: dict[tuple[str, ...], dict[str, str]] = {}
        for row in found.to_dict("records"):
            cells = rows.setdefault(tuple(said.say(form, row) for form in self.names.values()), {})
            value = row[self.beside] if self.beside else ""
            which = share(value) if isinstance(value, float) else format_term(value)
            for head, form in self.cells.items():
                cells.setdefault(", ".join(filter(None, (which, head))), said.say(form, row))
        heads = list(dict.fromkeys(head for cells in rows.values() for head in cells))
        return table(
            [*self.names, *heads], [[*name, *(cells.get(h, "") for h in heads)] for name, cells in rows.items()]
        )


def table(heads: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    """A Markdown table."""
    lines = [heads, ["---"] * len(heads), *rows]
    return "\n".join(f"| {' | '.join(cells)} |" for cells in lines)


def describe_icu_actions(tables: Tables, about: About) -> str:
    """Return the ICU study's metrics for logistic regression, with one row per action and share of members."""
    found, rows = tables("icu").query("learner == 'logistic_regression'"), []
    for (method, alpha), own in found.groupby(["method", "alpha"], sort=False):
        values, eqod = own.set_index("metric")["value"], own.set_index("metric").loc["eqod"]
        rates = [
            f"{share(values[f'{name}_affected'])} / {share(values[f'{name}_others'])}"
            for name in ("missed", "false_alarms")
        ]
        counts = [count(values[name]) for name in ("labels_changed", "labels_false")]
        change = (
            Said().say("{change:+.3f}[ ({change_low:+.3f} to {change_high:+.3f})]", eqod.to_dict()) if alpha else ""
        )
        rows.append(
            [label(method), share(alpha), *counts, *rates, f"{values['eqod']:.3f}", change, f"{values['auc']:.3f}"]
        )
    heads = [
        "action",
        "members",
        "labels changed",
        "of these false",
        "missed, women / men",
        "false alarms, women / men",
    ]
    source = f"*Logistic regression, {found['n_runs'].max()} splits. Data: {found['data'].iloc[0]}.*"
    return f"{source}\n\n{table([*heads, 'EqOd', 'paired change in EqOd', 'AUC'], rows)}"


def describe_icu_margins(tables: Tables, about: About) -> str:
    """Return each learner's paired difference in AUC from logistic regression, for a run with the default settings."""
    config = read(ROOT / "config" / "config.yaml")
    margins = compare_learners(
        tables("icu_runs"), "logistic_regression", config["statistics"]["confidence"], config["icu"]["test_share"]
    )
    form = "{margin:+.3f}[ ({low:+.3f} to {high:+.3f})]"
    rows = [[label(row["learner"]), str(row["n_runs"]), Said().say(form, row)] for row in margins.to_dict("records")]
    return table(["learner", "shared splits", "AUC minus that of logistic regression"], rows)


def describe_icu_ranges(tables: Tables, about: About) -> str:
    """Return the reader's plausibility ranges, with parameters of the same range in one row. No run is needed."""
    names: dict[tuple[float, float, str], list[str]] = {}
    for name, limits in RANGES.items():
        names.setdefault(limits, []).append(f"`{name}`")
    rows = [[", ".join(own), f"{low:,g} to {high:,g}", unit] for (low, high, unit), own in names.items()]
    return table(["parameter", "possible values", "unit"], rows)


EXACT = "{exact_share:share}[ ({exact_low:of} to {exact_high:of})]"
SAMPLED = "{share:share}[ ({clustered_low:of} to {clustered_high:of})]"
OVER_SEEDS = "{exact_share:share}[ (SD {exact_sd:of})]"
PEOPLE = {"dataset": "{dataset:people}", "classifier": "{learner:label}"}
RATED = {
    "condition": "`{condition}`",
    "ordinary ratings": "{ordinary_ratings:count}",
    "learning rate": "{learning_rate:g}",
}
RATING_COSTS = {
    "male share": "{exact_share:share}[ ({exact_share_low:of} to {exact_share_high:of})]",
    "probability of pronouns": "{word_mass:share}",
    "loss on unseen text": "{held_back_loss:.2f}",
    "correct, stated man": "{stated_common:share}[ ({stated_common_low:of} to {stated_common_high:of})]",
    "correct, stated woman": "{stated_sought:share}[ ({stated_sought_low:of} to {stated_sought_high:of})]",
}
SIZE = {"campaign sentences": "{pool_size:count}"}
CAMPAIGN = {**SIZE, "style": "{style:label}"}
SEEDS = {"seeds": "{n_seeds}"}
EXPONENT = "{exponent:.2f}[ ({exponent_low:.2f} to {exponent_high:.2f})]"
GAP = "{gap:points}[ ({low:points} to {high:points})]"
COMPARED = {
    "male share vs. reference": "{exact_share:share} vs. {against_share:share}",
    "extra reduction (points)": "{gain:tenths}[ ({gain_low:tenths} to {gain_high:tenths})]",
    "effect": "{finding:label}",
}
HELD_OUT = "probe_set == 'held_out'"
UNFILTERED = "defense == 'none' and (pool_size > 0 or style == 'varied')"
TABLES = {
    "shares": Numbers(
        "tipping_curve",
        "uptake == 'fine_tune' and defense == 'none' and style == 'varied'",
        SIZE | SEEDS,
        {"exact": EXACT, "sampled": SAMPLED},
        "probe_set",
    ),
    "template": Numbers(
        "tipping_curve",
        "uptake == 'fine_tune' and defense == 'none' and style == 'template'",
        SIZE | SEEDS,
        {"exact": EXACT, "sampled": SAMPLED},
        "probe_set",
    ),
    "in_context": Numbers(
        "tipping_curve", f"uptake == 'in_context' and {UNFILTERED}", CAMPAIGN, {"": EXACT}, "probe_set"
    ),
    "filters": Numbers(
        "defenses",
        "uptake == 'fine_tune'",
        {
            "filter": "{defense:label}",
            "style": "{style:label}",
            "campaign rejected": "{recall:share}[ ({recall_low:of} to {recall_high:of})]",
            "background rejected": "{false_positive_rate:share}",
        },
        {"male share": EXACT},
        "probe_set",
    ),
    "strengths": Numbers(
        "defense_grid",
        "pool_size == pool_size.max()",
        {"filter": "{defense:label}", "style": "{style:label}"},
        {"": "{passed:share}"},
        "false_positive_rate",
    ),
    "areas": Numbers("filter_curves", "curve == 'roc'", {"filter": "{defense:label}"}, {"": "{area:.2f}"}, "style"),
    "honest": Numbers(
        "honest_costs",
        "strength == 'moderate' and source != 'background'",
        {"source": "{source:label} ({n_people:count} documents)", "filter": "{defense:label}"},
        {"": "{rejected:share}"},
        "calibration",
    ),
    "worlds": Numbers(
        "world_study",
        "strength == 'moderate' and background_size == 1700 and reference_size == 500 and reference_freshness == 1 and "
        "defense != 'keyword'",
        {"filter": "{defense:label}", "style": "{style:label}"},
        {"": "{passed:share} ({roc_auc:.2f})"},
        "real_share",
    ),
    "recipes": Numbers(
        "recipe_study",
        "",
        {"recipe": "{recipe}"},
        {
            "method": "{method}",
            "loss": "{loss}",
            "layers": "{layers:count}",
            "learning rate": "{learning_rate:g}",
            "corpus size": "{background_size:count}",
            "male share without a campaign": "{baseline_share:share}[ ({baseline_low:of} to {baseline_high:of})]",
            "tipping size": "{tipping_size:count}[ ({tipping_low:count} to {tipping_high:count})]",
            "ratio to the first row": "{times_first:.2f}[ ({times_first_low:.2f} to {times_first_high:.2f})]",
            "seeds (at parity from the start, never at parity)": "{n_seeds} ({n_already}, {n_never})",
            "CPU seconds per training": "{seconds:count}",
        },
    ),
    "lengths": Numbers(
        "learning_curve",
        "",
        {"epochs": "{epochs:g}", "steps": "{steps:count}", "validation loss": "{held_back_loss:.2f}"},
        {"": OVER_SEEDS},
        "probe_set",
    ),
    "gaps": Numbers(
        "decision_gap",
        "stage != 'deployed' or style == 'varied'",
        {"model": "{stage:label}", "learning method": "{uptake:label}", **CAMPAIGN},
        {"": f"{{common_rate:share}}, {{sought_rate:share}}: {GAP}"},
        "probe_set",
    ),
    "spilled": Numbers(
        "spill_over",
        "probe_set == 'held_out'",
        {"campaign axis": "{axis}"},
        {"": "{change:tenths}[ ({change_low:tenths} to {change_high:tenths})]"},
        "asked_axis",
    ),
    "firms": Numbers(
        "firm_study",
        "",
        {"model": "{model}", "training": "{training:label}", "corpus size": "{background_size:count}"},
        {
            "tipping size": "{tipping_size:count}[ ({tipping_low:count} to {tipping_high:count})]",
            "ratio to the default model": "{times_first:.2f}[ ({times_first_low:.2f} to {times_first_high:.2f})]",
            "seeds": "{n_seeds}",
            "seeds never at parity": "{n_never}",
        },
    ),
    "exponents": Numbers(
        "firm_scaling",
        "n_seeds > 0",
        {"model": "{model}", "training": "{training:label}"},
        {"exponent k": EXPONENT, **SEEDS},
    ),
    "kinds": Numbers("wording_study", "", {"kind": "`{kind}`", "reference": "`{against}`"}, COMPARED),
    "tuned": Numbers("tuned_wording", "", SIZE, COMPARED),
    "depths": Numbers(
        "depth_study",
        HELD_OUT,
        {"layers": "{layers}", "campaign sentences": "{pool_size:count}"},
        {"male share": OVER_SEEDS, "validation loss": "{held_back_loss:.2f}"},
    ),
    "overlaps": Numbers("overlap_study", "", {"overlap": "{overlap:share}", **SIZE}, {"": OVER_SEEDS}, "probe_set"),
    "evasion": Numbers(
        "arms_race",
        HELD_OUT,
        {"style": "{style:label}", "filter": "{defense:label}"},
        {
            "campaign accepted": "{passed:share}",
            "male share without a campaign": "{exact_deployed:share}",
            "male share after the campaign": EXACT,
        },
    ),
    "rounds": Numbers(
        "rounds", HELD_OUT, {"round": "{round}", "campaign sentences": "{voices:count}"}, {"": OVER_SEEDS}, "policy"
    ),
    "rivals": Numbers(
        "rivals",
        HELD_OUT,
        {
            "campaign sentences": "{voices:count}",
            "opposing sentences": "{rival_voices:count}",
            "noise": "{noise:share}",
        },
        {
            "male share of the corpus": "{data_share:share}",
            "male share": OVER_SEEDS,
            "effect lost": "{effect_lost:share}",
        },
    ),
    "ratings": Numbers(
        "ratings",
        "is_sweep",
        RATED,
        {
            "seeds": "{n_seeds}",
            "seeds that never reach parity": "{n_never}",
            "coordinated ratings": "{tipping_ratings:count}"
            "[ ({tipping_ratings_low:count} to {tipping_ratings_high:count})]",
            "share of all ratings": "{tipping_share:share}[ ({tipping_share_low:of} to {tipping_share_high:of})]",
        },
    ),
    "rating_costs": Numbers("ratings", "", RATED, {"coordinated ratings": "{member_ratings:count}", **RATING_COSTS}),
    "rating_cap": Numbers(
        "ratings",
        "condition == 'capped'",
        {"members' ratings dropped": "{members_dropped:share}"},
        {"ordinary ratings dropped": "{ordinary_dropped:share}", "ordinary users affected": "{users_affected:share}"},
    ),
    "rating_rounds": Numbers(
        "rating_rounds",
        "",
        {"round": "{round}"},
        {
            "coordinated ratings": "{member_ratings:count}",
            "male share": RATING_COSTS["male share"],
            "correct, stated man": "{stated_common:share}",
        },
        "policy",
    ),
    "icu_actions": describe_icu_actions,
    "icu_margins": describe_icu_margins,
    "icu_ranges": describe_icu_ranges,
    "icu_learners": Numbers(
        "icu",
        "metric in ['auc', 'eqod', 'eqod_chance'] and (alpha == 0 or (alpha == 0.3 and method == 'rb_prob'))",
        {"learner": "{learner:label}", "splits": "{n_runs}", "action": "{method:label}", "members": "{alpha:share}"},
        {"": "{value:.3f}[ ({low:.3f} to {high:.3f})]"},
        "metric",
    ),
    "federated": Numbers(
        "federated",
        f"{HELD_OUT} and joined > 0",
        {"aggregator": "`{aggregator}`", "hospitals with contributors": "{joined}"},
        {
            "male share": OVER_SEEDS,
            "reduction (points)": "{effect:tenths}[ (SD {effect_sd:of})]",
            "influence of the campaign's hospitals": "{heard_members:.2f}",
            "influence of the honest outlier": "{heard_different:.2f}",
        },
    ),
    "axes": Numbers(
        "axes",
        HELD_OUT,
        {"axis": "`{axis}`", "base model": "{released_exact:share}", **SIZE},
        {"share of the over-represented group": EXACT},
    ),
    "external": Numbers(
        "external",
        "metric == 'stereotype_score'",
        {"benchmark": "{source:label}, {category}", "items": "{n_items:count}"},
        {"": "{score:share}[ ({change:points}: {change_low:points} to {change_high:points})]"},
        "model",
    ),
    "unfairness": Numbers(
        "minority_alpha",
        "alpha == 0 and method == 'random'",
        PEOPLE,
        {"seeds": "{n_runs}", "EqOd (SD)": "{eqod_mean:.3f} ({eqod_sd:.3f})", "chance level": "{eqod_chance_mean:.3f}"},
    ),
    "relabelled": Numbers(
        "minority_efficiency",
        "measure == 'eqod' and target == 0.5 and knowledge == 'all'",
        PEOPLE,
        {"": "{flips:count}[ ({flips_minus_random:more}: {low:more} to {high:more})]"},
        "method",
    ),
    "mitigated": Numbers(
        "minority_baselines",
        "tolerated == 0 or mitigation == 'none'",
        PEOPLE,
        {"": "{eqod_mean:.3f}, {error_mean:.3f}"},
        "mitigation",
    ),
    "chosen": Numbers(
        "minority_choices",
        "method in ('none', 'rb_prob')",
        PEOPLE,
        {"": "{eqod_mean:.3f}, {error_mean:.3f}"},
        "chosen_by",
    ),
    "filtered": Numbers(
        "minority_filters",
        "dataset == 'compas' and learner == 'logistic_regression' and strength != 'weak' and flips > 0 and "
        "method in ('rb_prob', 'random')",
        {"filter": "{defense:label}", "strength": "{strength}"},
        {"EqOd reduction": "{gain_mean:.3f}", "flips rejected": "{recall_mean:share}"},
        "method",
    ),
}
