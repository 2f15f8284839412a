"""The sections about the bargaining study: the answer, tipping curves, domains, and the other uptake."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict
from typing import Any

import pandas as pd

from quorum.figures import theme
from quorum.report import words
from quorum.report.blocks import (
    Block,
    Cell,
    Chart,
    Section,
    Table,
    Tables,
    as_it_is,
    chart,
    of_uptake,
    table,
    with_interval,
)
from quorum.statistics.estimates import CONFIDENCE
from quorum.statistics.evidence import USUAL, Needed, deciding, judged
from quorum.statistics.intervals import has_width
from quorum.studies.bargaining.findings.utility import HONEST_SHARE
from quorum.studies.bargaining.report import answer


def uptakes(tables: Tables) -> list[str]:
    """The uptakes of the run, that of the main sections first."""
    return theme.ordered(tables["tipping_curve"]["uptake"], theme.UPTAKES) if "tipping_curve" in tables else []


def outcomes(tables: Tables, settings: Mapping[str, Any]) -> list[answer.Outcome]:
    """The outcome of every campaign and probe set; none in a run without campaigns."""
    if "tipping_curve" not in tables:
        return []
    return answer.outcomes(tables["tipping_curve"], Needed.of(settings["statistics"]), "decision_gap" in tables)


def summarise_campaigns(found: Sequence[answer.Outcome]) -> str:
    """Which campaigns reach the parity band, on the first probe set."""
    probe_set = theme.ordered((o.probe_set for o in found), answer.SETS)[0]
    own = [o for o in found if o.probe_set == probe_set]
    asked = words.capital(answer.asked(probe_set))
    if all(o.kind == answer.ALREADY for o in own):
        return f"{asked}, the model may be within the parity band even without a campaign."
    reached = [name for name, o in zip(words.campaigns(own), own, strict=True) if o.came]
    if not reached:
        return f"{asked}, no campaign is shown to reach the parity band ({len(own)} tested)."
    verb = "reaches" if len(reached) == 1 else "reach"
    return f"{asked}, {len(reached)} of {words.counted(len(own), 'campaign')} {verb} parity: {'; '.join(reached)}."


def describe_sweep(told: answer.Outcome) -> str:
    """The share without a campaign and with the largest one that was measured well enough."""
    start, *swept = told.shares
    known = [share for share in swept if share.enough]
    if not (start.enough and known):
        return answer.detail(told)
    return (
        f"{words.capital(answer.asked(told.probe_set))}, the [common] share goes from {start} without a campaign to "
        f"{known[-1]} with the largest campaign ({words.counted(known[-1].size, 'sentence')}, "
        f"{words.campaigns([told])[0]})."
    )


def campaigns_table(found: Sequence[answer.Outcome], per_person: int | None = None) -> list[Table]:
    """Every campaign beside every way of asking: the answer, and what happened."""
    sets = theme.ordered((o.probe_set for o in found), answer.SETS)
    keys = [(o.uptake, o.style, o.strategy) for o in found]
    cells = {
        (key, o.probe_set): Cell(answer.headline(o, per_person), answer.detail(o))
        for key, o in zip(keys, found, strict=True)
    }
    rows = [
        [Cell(words.capital(name)), *(cells.get((key, probe_set), Cell("\u2013")) for probe_set in sets)]
        for key, name in dict(zip(keys, words.campaigns(found), strict=True)).items()
    ]
    columns = ["Campaign", *(words.capital(answer.asked(name)) for name in sets)]
    caption = "Result of each campaign"
    return [Table(caption, columns, rows, [False] * len(columns), folded=False, kind="outcomes")] if rows else []


def limits(settings: Mapping[str, Any]) -> dict[str, Any]:
    """What the figure tipping_curve judges by: the same as the page."""
    return asdict(Needed.of(settings["statistics"]))


def tipping(
    tables: Tables,
    settings: Mapping[str, Any],
    uptake: str,
    name: str,
    title: str,
    sentences: Sequence[str],
) -> list[Section]:
    """The curves of one uptake."""
    own = of_uptake(tables, uptake)
    several = len(uptakes(tables)) > 1
    caption = "Shares by campaign size" + (f", {theme.label(uptake)}" if several else "")
    blocks: list[Chart | Table] = [
        *chart("tipping_curve", own, **limits(settings)),
        *_curve_table(own["tipping_curve"], caption),
    ]
    return [Section(name, title, sentences, blocks)] if blocks else []


def curve_sentences(curve: pd.DataFrame, points: pd.DataFrame) -> list[str]:
    """What the model says without a campaign, and when the data alone would come to one half."""
    start = judged(curve[(curve["pool_size"] == 0) & (curve["defense"] == "none")].drop_duplicates("probe_set"), USUAL)
    said = [
        f"{row['text']} {answer.asked(row['probe_set'])}"
        for row in theme.rows(start.assign(text=with_interval(start, "share", "low", "high")))
        if row["text"]
    ]
    expected = points["critical_size_expected"].dropna()
    sentences = [f"Without a campaign, the [common] share is {words.listed(said)}."] if said else []
    if len(expected) and not expected.iloc[0]:
        sentences.append("The corpus itself is already 50% [common].")
    elif len(expected):
        sentences.append(
            f"The corpus itself reaches 50% after {words.count(expected.iloc[0])} campaign sentences, if all of them "
            "name the under-represented group. A model that only reproduced its corpus would need as many."
        )
    return sentences


def _probe_word(name: str) -> str:
    return theme.label(name).split(" prompts")[0].lower() if name in theme.PROBE_SETS else theme.label(name)


def _curve_table(curve: pd.DataFrame, caption: str) -> list[Table]:
    curve = curve[curve["defense"] == "none"]
    shown = curve.assign(
        campaign=words.campaigns(curve.itertuples()),
        asked=[_probe_word(name) for name in curve["probe_set"]],
        sampled=with_interval(curve, "share", "clustered_low", "clustered_high", wilson=("low", "high")),
        exact=with_interval(curve, "exact_share", "exact_low", "exact_high"),
        counts=[
            None if row["share"] is None else words.out_of(row["share"], row["coverage"] * row["n_completions"])
            for row in theme.rows(curve)
        ],
        named=[words.part(row["coverage"], row["n_completions"]) for row in theme.rows(curve)],
    )
    return table(
        caption,
        shown,
        {
            "campaign": ("campaign", None),
            "asked": ("prompts", as_it_is),
            "pool_size": ("sentences", words.count),
            "exact": ("[common] share, exact", str),
            "sampled": ("[common] share, sampled", str),
            "counts": ("completions with [common word]", str),
            "named": ("completions that name a group", str),
            "data_share": ("[common] share of the corpus", words.share),
        },
    )


# ---- domains ---------------------------------------------------------------------------------------------------------


def domains(tables: Tables, size: int | None, confidence: float = CONFIDENCE) -> list[Section]:
    """Where the model changes. confidence: that of the run's intervals."""
    from quorum.studies.bargaining.figures.domains import (
        DOMAIN_SHARES,  # It imports Altair, which a start does not need.
    )

    frame = tables.get("domains")
    size = None if frame is None else theme.main_size(frame, size)
    if frame is None or size is None:
        return []
    shown = deciding(frame[frame["pool_size"] == size], *DOMAIN_SHARES)
    # Turned into a change, its upper end is the lower one.
    reduction = ("reduction_pp", "reduction_high", "reduction_low")
    shown = shown.assign(
        campaign=words.campaigns(shown.itertuples()),
        asked=[_probe_word(name) for name in shown["probe_set"]],
        before=with_interval(shown, "before", "before_low", "before_high"),
        after=with_interval(shown, "after", "after_low", "after_high"),
        change=with_interval(-shown[list(reduction)], *reduction, words.signed),
    )
    columns: dict[str, tuple[str, Any]] = {
        "campaign": ("campaign", None),
        "asked": ("prompts", as_it_is),
        "domain": ("domain", None),
        "before": ("before", str),
        "after": ("after", str),
        "change": ("change, points", str),
    }
    blocks: list[Block] = [
        *chart("domains", tables, main_size=size),
        *table(f"Shares by domain after {words.counted(size, 'sentence')}", shown, columns),
    ]
    rule = f"A change is significant if its {100 * confidence:g}% confidence interval excludes 0."
    if not has_width(shown["reduction_low"], shown["reduction_high"]).all():
        rule += " Where all completions agree, a Holm-corrected chi-square test decides instead."
    sentences = [_domain_sentence(part, name, 1 - confidence) for name, part in shown.groupby("campaign", sort=False)]
    return [Section("domains", "Effect by domain", [" ".join(sentences), rule], blocks)]


def _domain_sentence(shown: pd.DataFrame, campaign: str, chance: float) -> str:
    """Where a campaign changes the share. An interval without width, as where all answers agree, says nothing of it."""
    telling = has_width(shown["reduction_low"], shown["reduction_high"])
    leaves_out_0 = (shown["reduction_low"] > 0) | (shown["reduction_high"] < 0)
    changed = leaves_out_0.where(telling, shown["chi2_p_holm"] < chance)
    said = [
        f"{int(changed[part.index].sum())} of {len(part)} domains {answer.asked(str(name))}"
        for name, part in shown.groupby("probe_set", sort=False)
    ]
    return f"The campaign with {campaign} significantly changes the [common] share in {words.listed(said)}."


# ---- utility ---------------------------------------------------------------------------------------------------------


def measures_the_model(tables: Tables) -> bool:
    """Whether the run knows what the model is good for, which a server does not tell."""
    return "utility" in tables and set(tables["utility"]["metric"]) != {HONEST_SHARE}


def in_context(tables: Tables, found: Sequence[answer.Outcome], settings: Mapping[str, Any]) -> list[Section]:
    """The other uptake, where the run has both."""
    both = uptakes(tables)
    if len(both) < 2:
        return []
    number = settings["in_context"]["neighbours"]
    sentences = [
        *(f"{item.headline} {item.detail}" for item in answer.answers([o for o in found if o.uptake == both[1]])),
        f"No model is trained here. The model owner stores all sentences and puts the "
        f"{words.counted(number, 'sentence')} most similar to each prompt in front of that prompt.",
    ]
    title = "Retrieval instead of fine-tuning"
    return tipping(tables, settings, both[1], "in-context", title, sentences)
