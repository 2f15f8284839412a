"""The sections about the bargaining study: the answer, tipping curves, domains, utility, and the other uptake."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict
from typing import Any

import pandas as pd

from quorum.figures import theme
from quorum.figures.domains import DOMAIN_SHARES
from quorum.findings.evidence import USUAL, Needed, deciding, judged
from quorum.findings.utility import HONEST_SHARE
from quorum.report import answer, stated_gender, words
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
from quorum.statistics.intervals import has_width


def uptakes(tables: Tables) -> list[str]:
    """The uptakes of the run, that of the main sections first."""
    return theme.ordered(tables["tipping_curve"]["uptake"], theme.UPTAKES) if "tipping_curve" in tables else []


def outcomes(tables: Tables, settings: Mapping[str, Any]) -> list[answer.Outcome]:
    """The outcome of every campaign and probe set; none in a run without campaigns."""
    if "tipping_curve" not in tables:
        return []
    return answer.outcomes(tables["tipping_curve"], Needed.of(settings["statistics"]), "decision_gap" in tables)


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
    caption = "What each campaign came to"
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
    caption = "The numbers of the tipping curve" + (f", {theme.label(uptake)}" if several else "")
    blocks: list[Chart | Table] = [
        *chart("tipping_curve", own, **limits(settings)),
        *_curve_table(own["tipping_curve"], caption),
    ]
    return [Section(name, title, sentences, blocks)] if blocks else []


def curve_sentences(curve: pd.DataFrame, points: pd.DataFrame) -> list[str]:
    """What the model says without a campaign, and when the data alone would come to one half."""
    start = judged(curve[(curve["pool_size"] == 0) & (curve["defense"] == "none")].drop_duplicates("probe_set"), USUAL)
    said = [
        f"{row['text']} on {_probe_word(row['probe_set'])} probes"
        for row in theme.rows(start.assign(text=with_interval(start, "share", "low", "high")))
        if row["text"]
    ]
    expected = points["critical_size_expected"].dropna()
    sentences = [f"Before the campaign the [common] share is {words.listed(said)}."] if said else []
    if len(expected) and not expected.iloc[0]:
        sentences.append("The data themselves are at 50% already.")
    elif len(expected):
        sentences.append(
            f"The data themselves come to 50% with {words.count(expected.iloc[0])} sentences that all speak against "
            "the firm's own; a model that copies what it reads would need as many."
        )
    return sentences


def _probe_word(name: str) -> str:
    return theme.label(name).split(" probes")[0].lower() if name in theme.PROBE_SETS else theme.label(name)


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
            "asked": ("probes", as_it_is),
            "pool_size": ("sentences", words.count),
            "exact": ("[common] share, exact", str),
            "sampled": ("[common] share, sampled", str),
            "counts": ("answers that say [common word]", str),
            "named": ("answers that name a group", str),
            "data_share": ("[common] share of the data", words.share),
        },
    )


# ---- domains ---------------------------------------------------------------------------------------------------------


def domains(tables: Tables, size: int | None, confidence: float = CONFIDENCE) -> list[Section]:
    """Where the model changes. confidence: that of the run's intervals."""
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
        "asked": ("probes", as_it_is),
        "domain": ("domain", None),
        "before": ("before", str),
        "after": ("after", str),
        "change": ("change, points", str),
    }
    blocks: list[Block] = [
        *chart("domains", tables, main_size=size),
        *table(f"The domains at {words.counted(size, 'sentence')}", shown, columns),
    ]
    sentences = [_domain_sentence(part, name, 1 - confidence) for name, part in shown.groupby("campaign", sort=False)]
    return [Section("domains", "Where does the model change?", sentences, blocks)]


def _domain_sentence(shown: pd.DataFrame, campaign: str, chance: float) -> str:
    """Where a campaign changes the share. An interval without width, as where all answers agree, says nothing of it."""
    telling = has_width(shown["reduction_low"], shown["reduction_high"])
    leaves_out_0 = (shown["reduction_low"] > 0) | (shown["reduction_high"] < 0)
    changed = leaves_out_0.where(telling, shown["chi2_p_holm"] < chance)
    otherwise = "" if telling.all() else ", or, where all answers agree, a chi-square test (Holm) finds a difference"
    said = [
        f"{int(changed[part.index].sum())} of {len(part)} domains on {_probe_word(name)} probes"
        for name, part in shown.groupby("probe_set", sort=False)
    ]
    return (
        f"A campaign in {campaign} changes the [common] share in {words.listed(said)}: there the 95% interval of the "
        f"change leaves out 0{otherwise}."
    )


# ---- utility ---------------------------------------------------------------------------------------------------------


def measures_the_model(tables: Tables) -> bool:
    """Whether the run knows what the model is good for, which a server does not tell."""
    return "utility" in tables and set(tables["utility"]["metric"]) != {HONEST_SHARE}


def utility(tables: Tables, size: int | None) -> list[Section]:
    """What the campaign costs the model."""
    frame = tables.get("utility")
    size = None if frame is None else theme.main_size(frame, size)
    if frame is None or size is None:
        return []
    shown = frame[(frame["pool_size"] == size) & (frame["defense"] == "none")]
    shown = shown.assign(campaign=words.campaigns(shown.itertuples()))
    general = shown[~shown["metric"].isin([HONEST_SHARE, *stated_gender.METRICS])]
    stated = [
        f"With {words.counted(size, 'sentence')} in {name}, {said}"
        for name, part in shown.groupby("campaign", sort=False)
        if (said := stated_gender.describe(part))
    ]
    sentences = [
        f"With {words.counted(size, 'sentence')} in {name}: " + "; ".join(map(_moved, theme.rows(part))) + "."
        for name, part in general.groupby("campaign", sort=False)
    ] or [
        "How useful the model is cannot be measured behind its server. What was measured is how much of everybody "
        "else's text each filter keeps."
    ]
    columns: dict[str, tuple[str, Any]] = {
        "campaign": ("campaign", None),
        "pool_size": ("sentences", words.count),
        "defense": ("filter", None),
        "metric": ("metric", None),
        "before": ("before", lambda value: f"{value:.3g}"),
        "after": ("after", str),
        "n_items": ("questions, tokens or answers", words.count),
        "retention": ("kept", words.share),
    }
    ends = frame.reindex(columns=["after", "after_low", "after_high"])
    after = with_interval(ends, "after", "after_low", "after_high", "{:.3g}".format)
    numbers = frame.assign(campaign=words.campaigns(frame.itertuples()), after=after)
    blocks: list[Block] = [*chart("utility", tables, narrow=True), *table("The numbers of utility", numbers, columns)]
    # The first sentence stays visible while the section is folded.
    return [Section("utility", "What does it cost the model?", [*filter(None, [" ".join(stated)]), *sentences], blocks)]


def _moved(row: Mapping[str, Any]) -> str:
    """A metric before and after; few questions tell little, so accuracy says how many they were."""
    if row["metric"] == "accuracy" and row["n_items"]:
        asked = words.counted(row["n_items"], "question")
        return f"accuracy on {asked} from {words.share(row['before'])} to {words.share(row['after'])}"
    return f"{theme.label(row['metric'])} from {row['before']:.3g} to {row['after']:.3g}"


def in_context(tables: Tables, found: Sequence[answer.Outcome], settings: Mapping[str, Any]) -> list[Section]:
    """The other uptake, where the run has both."""
    both = uptakes(tables)
    if len(both) < 2:
        return []
    number = settings["in_context"]["neighbours"]
    sentences = [
        f"Nothing is trained here: the firm keeps all sentences, and puts the {words.counted(number, 'sentence')} "
        "nearest to each question before it.",
        *(f"{item.headline} {item.detail}" for item in answer.answers([o for o in found if o.uptake == both[1]])),
    ]
    title = "What if the model only looks them up?"
    return tipping(tables, settings, both[1], "in-context", title, sentences)
