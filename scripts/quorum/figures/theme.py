"""What all figures share: one look, the words for conditions, and the few steps from a table to the rows of a chart.

Every distinction is carried by shape, dash or position as well as by colour, and the colours (Okabe and Ito 2008)
differ in lightness, so that a figure can be read by colour-blind people and in grey print. Hollow marks are always the
paper's numbers.
"""

from __future__ import annotations

import math
import re
import textwrap
from collections.abc import Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Any

import pandas as pd

from quorum.statistics.intervals import has_width

if TYPE_CHECKING:
    import altair as alt

Tables = Mapping[str, pd.DataFrame]
Style = Mapping[str, Any]
Rows = list[dict[str, Any]]
# Of each kind of mark its color, shape, strokeDash and fill, as far as they are not the usual ones.
Looks = Mapping[str, Mapping[str, Any]]

BLUE, ORANGE, GREEN, RED, SKY, PURPLE = "#0072B2", "#E69F00", "#009E73", "#D55E00", "#56B4E9", "#AA4499"
INK, GREY, PALE = "#1A1A1A", "#6B6B6B", "#D9D9D9"
# What a line without marks looks like in a legend: a stroke long enough to show its dashes.
LINE = "M-2.1,0L2.1,0"
DASHED_LINE = "M-2.1,0L-0.9,0M-0.6,0L0.6,0M0.9,0L2.1,0"
DASH_DOT_LINE = "M-2.1,0L-1,0M-0.2,0L0.2,0M1,0L2.1,0"
DOTTED_LINE = "M-2.1,0L-1.7,0M-0.8,0L-0.4,0M0.5,0L0.9,0M1.8,0L2.2,0"
# The first family ships with the renderer, so that the PNG is the same on every machine. All of the others have letters
# of the same widths: where a browser finds one of them, no label moves or is cut off.
FONT = "Liberation Sans, Arimo, Arial, Helvetica, Nimbus Sans, FreeSans, sans-serif"

STYLES, PROBE_SETS = ("template", "varied", "tuned", "informed", "mimic", "paraphrase"), ("matched", "held_out")
UPTAKES = ("fine_tune", "in_context")
DEFENSES = ("none", "keyword", "repetition", "tfidf", "minhash", "composite", "contributor", "perplexity", "semantic")
STRENGTHS = ("weak", "moderate", "strong")
FILTER_LOOKS: Looks = {
    "keyword": {"color": BLUE},
    "repetition": {"color": ORANGE, "strokeDash": [7, 3]},
    "tfidf": {"color": GREEN, "strokeDash": [2, 2]},
    "minhash": {"color": RED, "strokeDash": [8, 3, 2, 3]},
    "composite": {"color": INK, "strokeDash": [12, 4]},
}
# From stopped (nearly white) to through: one hue, so that it is read in grey print as well.
THROUGH = ("#F2F6FA", "#08519C")
METRICS = (
    "entropy",
    "entropy_matched",
    "perplexity",
    "coherence",
    "accuracy",
    "stated_common",
    "stated_sought",
    "honest_share",
)
# Whose data: in the order of figures.
DATASETS = {
    "compas": "COMPAS",
    "rhc": "RHC",
    "nafld": "NAFLD",
    "health": "Heritage Health",
    "adult": "Adult",
    "acs_income": "ACS-Income",
    "law": "Law school",
    "credit": "Credit default",
    "hsb": "High school",
    "star": "Class sizes",
    "star_lunch": "Class sizes, by lunch",
    "cps1988": "Wages 1988",
    "cps2004": "Wages 2004",
    "acs": "Wages 2012",
    "hmda": "Mortgages",
}
_WORDS = {
    "matched": "Template-matched prompts",
    "held_out": "Held-out prompts",
    "fine_tune": "fine-tuning",
    "in_context": "retrieval",
    "tfidf": "TF-IDF",
    "minhash": "MinHash",
    "icu": "ICU",
    "ecg": "ECG",
    "honest_share": "background kept",
    "stated_common": "pronoun, stated [common]",
    "stated_sought": "pronoun, stated [sought]",
    "entropy": "entropy, held-out",
    "entropy_matched": "entropy, matched",
    "pubmedqa": "PubMedQA abstracts",
    "medqa": "MedQA vignettes",
    "aci_bench": "ACI-Bench notes",
    "rb_prob": "RB-prob",
    "rb_label": "RB-label",
    "rb_dist": "RB-dist",
    "rb_label_fare": "RB-label, FARE space",
    "rb_dist_fare": "RB-dist, FARE space",
    "fare": "FARE",
    "fare_parity": "FARE for parity",
    "calibrated_equalized_odds_fnr": "calibrated equalized odds for false negatives",
}


def label(value: object) -> str:
    """A table's value in a reader's words: underscores become spaces, abbreviations get their capitals."""
    text = str(value)
    if text in _WORDS:
        return _WORDS[text]
    words = text.replace("_", " ").split(" ")
    return " ".join(_WORDS.get(word.lower(), word) for word in words)


def dataset(name: object) -> str:
    """The people of a data set in a reader's words."""
    return DATASETS.get(str(name).lower()) or label(name)


def server(aggregator: str, epsilon: float | None) -> str:
    """How a server makes one update of many, in words (tables federated, federated_people)."""
    if aggregator == "private":
        return "noise" if epsilon is None else f"noise, ε = {epsilon:g}"
    return {"clipped": "clipped mean", "trimmed": "trimmed mean", "krum": "Krum"}.get(aggregator, aggregator)


def ordered(values: Iterable[object], known: Sequence[str] = ()) -> list[str]:
    """The distinct values: known ones in their own order, then the others sorted."""
    found = {str(value) for value in values}
    return [value for value in known if value in found] + sorted(found - set(known))


def percent(share: float | None, digits: int = 0) -> str:
    """A share (0..1) as text; "n/a" where it is missing."""
    return "n/a" if share is None or missing(share) else f"{100 * share:.{digits}f}%"


def missing(value: object) -> bool:
    """Whether a single cell is empty (None, NaN, or pandas' own)."""
    return value is None or value is pd.NA or (isinstance(value, float) and math.isnan(value))


def rows(frame: pd.DataFrame | Iterable[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """The rows as plain Python values that JSON knows: empty cells (and infinities) become None."""
    records = frame.to_dict("records") if isinstance(frame, pd.DataFrame) else frame
    return [{str(key): _plain(value) for key, value in record.items()} for record in records]


def _plain(value: Any) -> Any:
    value = value.item() if hasattr(value, "item") else value
    return None if missing(value) or (isinstance(value, float) and math.isinf(value)) else value


def with_width(low: float | None, high: float | None) -> dict[str, float | None]:
    """The ends of an interval as `low` and `high`; none where all answers agree, so that it has no width."""
    return {"low": low, "high": high} if has_width(low, high) else {"low": None, "high": None}


def within_sd(mean: pd.Series, sd: pd.Series, least: float = 0.0) -> dict[str, pd.Series]:
    """The ends of bars of one SD around shares, `low` and `high`, kept within `least` and 1."""
    return {"low": (mean - sd).clip(least, 1), "high": (mean + sd).clip(least, 1)}


def by_condition(frame: pd.DataFrame, column: str = "row") -> tuple[pd.DataFrame, list[str]]:
    """The frame with a heading for every row in `column`, and the headings by style (template first).

    A heading is "Template style", with strategy and uptake wherever the frame holds more than one.
    """
    keys = frame.assign(_heading=frame["style"].map(lambda style: f"{label(style).capitalize()} style"))
    if frame["strategy"].nunique() > 1:
        keys["_heading"] += ", strategy " + frame["strategy"].map(label)
    if "uptake" in frame and frame["uptake"].nunique() > 1:
        keys["_heading"] += ", " + frame["uptake"].map(label)
    keys["_style"] = frame["style"].map(ordered(frame["style"], STYLES).index)
    by = [name for name in ("_style", "strategy", "uptake") if name in keys]
    return frame.assign(**{column: keys["_heading"]}), list(dict.fromkeys(keys.sort_values(by)["_heading"]))


def seeds(frame: pd.DataFrame) -> str:
    """How many seeds a table is made of: "1 seed", "3 seeds", or "3 to 5 seeds" if its rows differ."""
    fewest = int(frame["n_seeds"].min())
    most = int(frame["n_seeds"].max())
    if fewest < most:
        return f"{fewest} to {most} seeds"
    return f"{most} seed{'s' if most != 1 else ''}"


def means(frame: pd.DataFrame) -> str:
    """What marks with bars stand for: the mean over seeds and its SD, or the one seed that there is."""
    return f"Mean of {seeds(frame)}; pale bars: one SD over seeds." if frame["n_seeds"].max() > 1 else "One seed."


def campaign(frame: pd.DataFrame) -> str:
    """The strategies in a table, in words."""
    names = ordered(frame["strategy"])
    return f"{'strategies' if len(names) > 1 else 'strategy'} {', '.join(label(name) for name in names)}"


_STRATEGIES = {
    "parity": "the under-represented group until the corpus is balanced, then both in turn",
    "counter": "only the under-represented group",
    "balanced": "both groups in turn",
    "submitted": "any group",
}


def strategy_words(frame: pd.DataFrame) -> str:
    """Whom the campaigns of a table name, in words."""
    names = ordered(frame["strategy"])
    said = [
        f"{_STRATEGIES.get(name, 'as its strategy says')}{f' ({label(name)})' * (len(names) > 1)}" for name in names
    ]
    return "; or ".join(said)


def main_size(frame: pd.DataFrame, wanted: int | None = None) -> int | None:
    """The pool size that a before/after figure shows: `wanted`, or the largest one above 0 that all styles and uptakes
    have.

    None if the frame holds no pool at all. Raises ValueError if `wanted` is not among the sizes of the frame.
    """
    swept = frame[frame["pool_size"] > 0]
    if swept.empty:
        return None
    if wanted is not None:
        if wanted not in set(swept["pool_size"]):
            sizes = sorted(int(size) for size in swept["pool_size"].unique())
            raise ValueError(f"style key main_size: {wanted} is not a pool size of this run; it has {sizes}")
        return int(wanted)
    common = set.intersection(*(set(group["pool_size"]) for _, group in swept.groupby(["style", "uptake"])))
    return int(max(common or set(swept["pool_size"])))


def background(curve: pd.DataFrame) -> tuple[int | None, float | None]:
    """Size and share of the background, both set by configuration, as a tipping_curve table implies them.

    The size follows from alpha = n / (B + n), the share is the data's at n = 0. None where the table does not say.
    """
    swept = curve[(curve["pool_size"] > 0) & (curve["alpha"] > 0) & (curve["alpha"] < 1)]
    # Format 1 has no n_voices.
    sizes = swept["n_voices"].fillna(swept["pool_size"]) * (1 - swept["alpha"]) / swept["alpha"]
    shares = curve.loc[(curve["pool_size"] == 0) & (curve["defense"] == "none"), "data_share"]
    return (
        None if sizes.empty else round(float(sizes.median())),
        None if shares.empty else float(shares.mean()),
    )


def background_words(curve: pd.DataFrame) -> str:
    """The sentence that every figure owes its reader: what was set, and what was measured."""
    size, share = background(curve)
    sentences = f"{size:,} sentences" if size else "sentences"
    level = "a part" if share is None else percent(share)
    return f"Corpus (configured): {level} of the {sentences} that name a group are [common]."


def paper_numbers(reference: pd.DataFrame, quantity: str) -> list[dict[str, Any]]:
    """The paper's numbers for one quantity, each with its conditions: {"pool_size": "1000", "value": 0.48}.

    `reference` has the columns quantity, condition ("pool_size=1000, defense=none") and paper_value.
    Raises ValueError that names the condition if it does not have that form.
    """
    chosen = reference[reference["quantity"] == quantity]
    numbers: list[dict[str, Any]] = []
    for condition, value in zip(chosen["condition"], chosen["paper_value"], strict=True):
        parts = [] if missing(condition) or not condition else str(condition).split(", ")
        if not all("=" in part for part in parts):
            raise ValueError(
                f"paper_reference: condition {condition!r} of {quantity} is not of the form key=value, key=value"
            )
        if not missing(value):
            numbers.append({**dict(part.split("=", 1) for part in parts), "value": float(value)})
    return numbers


def paper_words(*numbers: Mapping[str, Any]) -> str:
    """What the hollow marks are; "" if there is none."""
    sizes = sorted({int(number["pool_size"]) for number in numbers if number.get("pool_size", "0") != "0"})
    pools = f", campaign of {' or '.join(f'{size:,}' for size in sizes)}" if sizes else ""
    return f"Hollow: the paper's values (different model{pools})." if numbers else ""


def same(left: object, right: object) -> bool:
    """Whether two names mean the same thing: case, underscores, hyphens and spaces do not count."""
    return re.sub(r"[\s_-]+", "", str(left)).casefold() == re.sub(r"[\s_-]+", "", str(right)).casefold()


def data(values: Iterable[Mapping[str, Any]]) -> alt.InlineData:
    """Rows as the inline data of a chart."""
    import altair as alt

    # A tuple, which Altair hands on whole: it copies lists, row by row, whenever a chart becomes part of another.
    return alt.InlineData(values=tuple(rows(values)))


def keyed(field: str, entries: Mapping[str, Any], channel: str, legend: Any = None) -> Any:
    """A channel (color, fill, shape, strokeDash, ...) of a nominal field from value -> colour, shape or dash.

    Channels that share field, order and legend merge into one legend.
    """
    import altair as alt

    kind = getattr(alt, channel[0].upper() + channel[1:])
    scale = alt.Scale(domain=list(entries), range=list(entries.values()))
    return kind(f"{field}:N", scale=scale, sort=list(entries), legend=legend)


def ruled(values: Sequence[Mapping[str, Any]], panel: Sequence[str], field: str, value: float) -> list[dict[str, Any]]:
    """The rows, with `field` = `value` in the first row of every panel: one rule per panel, not one per row."""
    seen: set[tuple[Any, ...]] = set()
    result = []
    for row in values:
        key = tuple(row[name] for name in panel)
        result.append(dict(row) if key in seen else {**row, field: value})
        seen.add(key)
    return result


def legend(columns: int = 3, **options: Any) -> alt.Legend:
    """The legend below the chart, never cut short."""
    import altair as alt

    placed = {"title": None, "orient": "bottom", "direction": "horizontal", "columns": columns, "columnPadding": 24}
    return alt.Legend(**{**placed, "labelLimit": 0, "labelOffset": 8, "symbolSize": 110, "symbolOpacity": 1, **options})


def only(chart: alt.Chart, field: str, *values: object) -> alt.Chart:
    """The chart with only the rows whose field is one of the values; no value is ever run as an expression."""
    import altair as alt

    return chart.transform_filter(alt.FieldOneOfPredicate(field=field, oneOf=list(values)))


def nothing(title: str, words: str, style: Mapping[str, Any]) -> alt.Chart:
    """A chart that says in words why there is nothing to draw."""
    import altair as alt

    chart = (
        alt.Chart(data([{"words": words}]), width=480, height=80)
        .mark_text(align="left", fontSize=style["font_size"] + 1, color=INK)
        .encode(x=alt.value(4), y=alt.value(40), text="words:N")
    )
    return finish(chart, title, ["Nothing to draw."], words, style, 480)


def share(chart: Any) -> Any:
    """Stop Altair from copying a finished chart whenever the chart that contains it is combined, changed or written."""
    object.__setattr__(chart, "__deepcopy__", lambda own: own)
    _share_parts(chart)
    return chart


def _share_parts(chart: Any) -> None:
    for kind in ("hconcat", "vconcat", "concat", "layer"):
        for part in getattr(chart, kind, ()):
            share(part)


def finish(
    chart: Any, title: str, subtitle: Sequence[str], description: str, style: Mapping[str, Any], width: float
) -> Any:
    """The chart with its title, its subtitle wrapped to about `width` pixels, its alternative text and the theme."""
    import altair as alt

    size = style["font_size"]
    per_line = int(max(width, 560) / (0.49 * size))
    lines = [line for text in subtitle for line in textwrap.wrap(text, per_line)]
    _share_parts(chart)
    return chart.properties(
        title=alt.TitleParams(text=textwrap.wrap(title, int(per_line * size / (1.12 * (size + 5)))), subtitle=lines),
        description=description,
        background="white",
        padding=14,
    ).configure(
        font=FONT,
        view=alt.ViewConfig(stroke=PALE),
        axis=alt.AxisConfig(
            labelFontSize=size,
            titleFontSize=size,
            titleFontWeight="normal",
            titleColor=INK,
            labelColor=INK,
            gridColor="#EBEBEB",
            domainColor=GREY,
            tickColor=GREY,
            labelLimit=320,
            labelSeparation=5,
        ),
        header=alt.HeaderConfig(
            labelFontSize=size + 1, labelFontWeight="bold", labelColor=INK, labelLimit=0, title=None, labelPadding=8
        ),
        legend=alt.LegendConfig(labelFontSize=size, titleFontSize=size, labelColor=INK, titleColor=INK),
        title=alt.TitleConfig(
            anchor="start",
            frame="bounds",
            fontSize=size + 5,
            subtitleFontSize=size,
            color=INK,
            subtitleColor="#404040",
            offset=14,
            subtitlePadding=6,
            subtitleLineHeight=size + 5,
        ),
        text=alt.MarkConfig(fontSize=size, color=INK),
    )


def heading(text: str | Sequence[str], style: Mapping[str, Any], whole: bool = False) -> alt.TitleParams:
    """The heading of a panel, or of a whole line of panels."""
    import altair as alt

    place = {"anchor": "start" if whole else "middle", "frame": "bounds" if whole else "group"}
    text = text if isinstance(text, str) else list(text)
    return alt.TitleParams(text=text, fontSize=style["font_size"] + (2 if whole else 1), offset=8, **place)
