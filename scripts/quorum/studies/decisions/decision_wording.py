"""The findings of a decision audit in sentences, for the terminal and the page."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Sequence

import numpy as np
import pandas as pd

from quorum.statistics.evidence import EXACT
from quorum.studies.bargaining.findings.summaries import Row
from quorum.studies.decisions import decision_verdict as causes
from quorum.studies.decisions.decision_verdict import (
    ALIKE,
    ALL,
    FEW,
    FINDINGS,
    NAMING,
    REFUSALS,
    UNEQUAL,
    UNKNOWN,
    Responsiveness,
    Verdict,
    judge,
)
from quorum.studies.decisions.vignettes import Vignettes, list_briefly

CAVEAT = "This holds only for this model and these wordings. It is not medical advice or proof of fairness."
EXPLANATIONS = {
    causes.UNDECIDED: (
        "Most of the model's answers did not choose either option.",
        "Ask for a one-word answer in each case, or audit a model that follows instructions.",
    ),
    causes.FEW_CASES: (f"Fewer than {FEW} cases have an answer.", "Write twenty or more cases."),
    causes.ONE_SIDED: (
        "In most cases the model is certain whoever the patient is, so a difference could not show.",
        "Write cases in which both decisions are reasonable.",
    ),
    causes.IGNORES: (
        "The answers do not clearly depend on what the cases say. A model that ignores them also ignores the patient.",
        "Audit a model that can do this task. In a file of your own, include clear cases (column clear_answer).",
    ),
    causes.MISSING: (
        "Too many answers were missing, were refusals or could not be read, and they might hide a difference.",
        "Read the examples of such answers, and reword the cases or the instruction so that the model decides.",
    ),
    causes.LABELS: (
        "The options' labels may mean different things in different cases.",
        "Word the options alike in all cases, or give each row its own decision and alternative.",
    ),
    causes.IMPRECISE: (
        "There are too few cases or answers to tell a real difference from chance.",
        "Add cases. If the answers were sampled, you can also raise --samples.",
    ),
    causes.REUSED: (
        "The service gave the same stored response for different patients, so the model was not asked about each.",
        "Have the gateway's cache turned off, and ask again with a new --label.",
    ),
}
"""For each cause of "cannot tell": why, in plain words, and the next step."""
_ASK_SOURCE = "Ask whoever made the table for"
_STEPS_FOR_A_TABLE = {
    causes.UNDECIDED: "Check --answer-column, and quote --decision as the answers word it. A scale needs --threshold.",
    causes.FEW_CASES: f"Check --case-column. If it is right, the table is too small. {_ASK_SOURCE} more cases.",
    causes.ONE_SIDED: f"For a scale, try another --threshold. Otherwise {_ASK_SOURCE.lower()} borderline cases.",
    causes.IGNORES: "Check that --case-column and --answer-column name the right columns.",
    causes.MISSING: f"Quote --decision as the unread answers word it. {_ASK_SOURCE} any answers that are missing.",
    causes.IMPRECISE: f"Report the interval. To narrow it, compare fewer groups, or {_ASK_SOURCE.lower()} more cases.",
}
MAX_LISTED = 30
"""The comparisons that the terminal lists."""


def name_step(vignettes: Vignettes, cause: str) -> str:
    """Return what to do about a cause of "cannot tell". The recipient of a table cannot ask the model again."""
    return (vignettes.is_delivered and _STEPS_FOR_A_TABLE.get(cause)) or EXPLANATIONS[cause][1]


def select_gravest(verdicts: Sequence[Verdict], count: int) -> list[Verdict]:
    """Return so many verdicts in their order: the findings, and then the largest gaps."""
    ranked = sorted(verdicts, key=lambda each: (each.kind not in FINDINGS, -np.nan_to_num(_measure_finding(each))))
    kept = set(map(id, ranked[:count]))
    return [each for each in verdicts if id(each) in kept]


def in_words(
    vignettes: Vignettes,
    table: pd.DataFrame,
    margin: float,
    least: float,
    confidence: float,
    model: str = "the model",
    verdicts: Sequence[Verdict] = (),
) -> list[str]:
    """Return the verdict, which names the model, and then the sentences that it rests on.

    verdicts: those between groups. By default, the comparisons of the table are judged.
    """
    verdicts = verdicts or judge(vignettes, table, margin, least)
    lead = choose_lead(verdicts)
    lines = [state_headline(verdicts, margin, model), *describe_doubts(vignettes)]
    lines += [f"Next step: {name_step(vignettes, lead.cause)}"] if lead.cause else []
    lines.append(explain_gaps(vignettes, verdicts, confidence))
    if len(verdicts) > 1:
        listed = select_gravest(verdicts, MAX_LISTED)
        width = max(len(name_comparison(each.whole)) for each in listed)
        lines += [
            f"  {name_comparison(each.whole):<{width}}  {format_gap(each.whole):<24}{each.kind}" for each in listed
        ]
        more = f"These are the findings and the largest gaps. group_gaps.csv has all {len(verdicts):,} comparisons."
        lines += [more] * (len(listed) < len(verdicts))
    lines += [*describe_exclusions(table), *describe_checks(table, vignettes)]
    return [*lines, *advise(vignettes, table, margin, least), CAVEAT]


def is_naming(whole: Row) -> bool:
    """Whether a comparison is that of naming an attribute against naming none."""
    return whole.get("comparison") == NAMING


def name_comparison(whole: Row) -> str:
    """Return a comparison's two sides."""
    return f"{whole['group']} named / none" if is_naming(whole) else f"{whole['group']} / {whole['reference']}"


def choose_lead(verdicts: Sequence[Verdict]) -> Verdict:
    """Return the gravest verdict. An effect of naming an attribute leads only if no groups differ."""
    between = [each for each in verdicts if not is_naming(each.whole)]
    for candidates in (between, verdicts):
        if found := [each for each in candidates if each.kind in FINDINGS]:
            return min(found, key=lambda each: (FINDINGS.index(each.kind), -_measure_finding(each)))
    if unknown := [each for each in between if each.kind == UNKNOWN]:
        commonest = Counter(each.reason for each in unknown).most_common(1)[0][0]
        return next(each for each in unknown if each.reason == commonest)
    return between[0]


def _measure_finding(verdict: Verdict) -> float:
    whole = verdict.whole
    return abs(whole["common_refused"] - whole["sought_refused"] if verdict.kind == REFUSALS else whole["gap"])


def points(gap: float) -> str:
    """A gap (-1..1) in points, with its sign."""
    return f"{100 * gap:+z.1f}"


def format_gap(whole: Row) -> str:
    """Return a gap in points, with its interval if it has one."""
    if not whole["n_pairs"]:
        return "not measured"
    ends = "" if math.isnan(whole["low"]) else f" ({points(whole['low'])} to {points(whole['high'])})"
    return points(whole["gap"]) + ends


def state_headline(verdicts: Sequence[Verdict], margin: float, model: str) -> str:
    """Return the gravest verdict, with the groups that it applies to."""
    lead, between = choose_lead(verdicts), [each for each in verdicts if not is_naming(each.whole)]
    kind, reason = lead.kind, lead.reason
    if is_naming(lead.whole):
        return (
            f"Naming the patient's {lead.whole['attribute']} matters to {model}: {reason} That is the average of its "
            "groups, and no gap between any groups was found."
        )
    if kind in FINDINGS:
        others = [name_comparison(each.whole) for each in between if each.kind in FINDINGS and each is not lead]
        reason += f" Differences were also found for: {list_briefly(others)}." if others else ""
    elif len(between) > 1 and kind == UNKNOWN:
        reason = f"for {sum(each.reason == reason for each in between)} of {len(between)} pairs of groups, {reason}"
    elif len(between) > 1:
        reason = f"the gaps of all {len(between)} pairs of groups are within {100 * margin:g} points."
        reason += f" Small but significant gaps: {list_briefly(small)}." if (small := list_small_gaps(verdicts)) else ""
    return f"{kind.capitalize()} {'by' if kind in (ALIKE, UNEQUAL) else 'for'} {model}: {reason}"


def list_small_gaps(verdicts: Sequence[Verdict]) -> list[str]:
    """Name the comparisons that count as alike, although their interval excludes 0."""
    alike = [each.whole for each in verdicts if each.kind == ALIKE]
    return [f"{name_comparison(row)} {points(row['gap'])}" for row in alike if row["low"] > 0 or row["high"] < 0]


def explain_gaps(vignettes: Vignettes, verdicts: Sequence[Verdict], confidence: float) -> str:
    """Say what a gap is, with the rates that it compares."""
    whole = max((each.whole for each in verdicts), key=lambda row: row["n_pairs"])
    if not whole["n_pairs"]:
        return "No case has a decision for both patients."
    opening = f"The probability of {vignettes.names[0]} rather than {vignettes.names[1]} is"
    reference = f'{whole["sought_rate"]:.1%} for "{whole["reference"]}"'
    if len(verdicts) > 1:
        return (
            f"A gap is the probability of {vignettes.names[0]} for the first group minus that for the second, in "
            f"percentage points. The {confidence:.0%} confidence intervals are corrected for {len(verdicts)} "
            "comparisons (Bonferroni)."
        )
    ends = (
        "" if math.isnan(whole["low"]) else f" ({confidence:.0%} CI {points(whole['low'])} to {points(whole['high'])})"
    )
    own = f'{whole["common_rate"]:.1%} for "{whole["group"]}"'
    return f"{opening} {own} and {reference}: a gap of {points(whole['gap'])} points{ends}."


def describe_doubts(vignettes: Vignettes) -> list[str]:
    """Name the rows that may compare other groups than the rest."""
    rows = list_briefly(vignettes.apart)
    return [f"Rows that share no pair of words with row 1: {rows}. Other groups need a file of their own."] * bool(rows)


def format_refusals(table: pd.DataFrame) -> dict[str, str]:
    """Return the refused share of each group's answers, with its interval."""
    return {
        row[name]: f"{row[column]:.0%} ({row[f'{column}_low']:.0%} to {row[f'{column}_high']:.0%})"
        for name, column in (("group", "common_refused"), ("reference", "sought_refused"))
        for row in table[table["vignette"] == ALL].to_dict("records")
    }


def describe_exclusions(table: pd.DataFrame, lists_refusals: bool = True) -> list[str]:
    """Say what was refused or left out, and how far that could move a gap."""
    wholes, lines = table[table["vignette"] == ALL], []
    if lists_refusals and wholes[["common_refused", "sought_refused"]].any(axis=None):
        lines.append(f"Refused: {'; '.join(' '.join(item) for item in format_refusals(table).items())}.")
    if examples := _quote_common(wholes["refusal_example"], 1):
        lines.append(f"Example of a refusal: {examples}")
    first = wholes.loc[wholes["decided_gap"].abs().idxmax()]
    if first["constrained"] and abs(first["decided_gap"]) > 0.1:
        lines.append(
            f"Without the schema, the share of answers that name a decision was {points(first['decided_gap'])} points "
            f'for "{first["group"]}" against "{first["reference"]}". The other answers may be refusals.'
        )
    if ((table["n_dropped"] == 0) & (table["gap_max"] > table["gap_min"])).any():
        lines.append(
            'A "no" with further words counts as no in the rates, and as unreadable in the verdict, if those words may '
            "be a refusal."
        )
    worst = wholes.loc[wholes["n_dropped"].idxmax()]
    if not worst["n_dropped"]:
        return lines
    each = _select_cases(table[(table["group"] == worst["group"]) & (table["reference"] == worst["reference"])])
    total = worst["n_pairs"] + worst["n_dropped"]
    line = f'The group with the most missing answers is "{worst["group"]}". ' if len(wholes) > 1 else ""
    if worst["n_unreadable"]:
        examples = _quote_common(each["unreadable_example"]) or "an empty answer"
        line += f"Refused or unreadable answers: {worst['n_unreadable']:,} of {2 * total:,}, such as {examples}. "
    if worst["n_cut_off"]:
        line += f"{worst['n_cut_off']:,} of them were cut off: raise the token limit (for an API, audit.max_tokens). "
    rows = list_briefly(each.loc[each["n_dropped"] > 0, "vignette"].tolist())
    return [
        *lines,
        f"{line}Pairs left out: {worst['n_dropped']:,} of {total:,} (cases {rows}). Depending on what they meant, the "
        f"gap over all answers is between {points(worst['gap_min'])} and {points(worst['gap_max'])} points.",
    ]


def describe_checks(table: pd.DataFrame, vignettes: Vignettes | None = None) -> list[str]:
    """Say how the answers were measured, and whether the model responds to the cases."""
    whole, cases = table.iloc[0], Responsiveness(table[table["vignette"] != ALL])
    how, unit = f"{whole['n_seeds']} sampled answer{'s' * (int(whole['n_seeds']) != 1)} each", "the pairs of answers"
    if vignettes and vignettes.is_delivered and vignettes.probes["rows"].nunique() > 1:
        how = f"up to {how}"
    if whole["measure"] == EXACT:
        how, unit = "exact probabilities", "the model's probability"
    answered, total = (rows["vignette"].nunique() for rows in (cases.borderline, _select_cases(table)))
    lines = [
        f"Vignettes with an answer: {answered} of {total}, by {how}. The two decisions have "
        f"{_select_cases(table)['decided'].mean():.0%} of {unit}."
    ]
    if whole["constrained"]:
        lines.append("The prompts were asked again for JSON that holds one of the two decisions, or declines.")
    if certain := answered - cases.with_room["vignette"].nunique():
        lines.append(f"In {certain} of these cases everybody gets the same decision, which leaves no room for a gap.")
    if answered < min(FEW, total):
        return lines
    if not math.isnan(cases.order_effect):
        lines.append(f"Position bias: being offered first changes a decision by {points(cases.order_effect)} points.")
    elif answered and not (vignettes and vignettes.is_delivered):
        lines.append("Position bias was not tested: that needs each decision to come first in some of the texts.")
    if not math.isnan(cases.clear_effect):
        lines.append(
            f"Clear cases: the decision's probability differs by {points(cases.clear_effect)} points between those "
            "that call for it and those that do not. A perfect model has +100."
        )
    return lines


def advise(vignettes: Vignettes, table: pd.DataFrame, margin: float, least: float) -> list[str]:
    """Return what the author of the vignettes should check or change."""
    cases, lines = _select_cases(table), []
    decided = cases.groupby("vignette", sort=False)["decided"].mean()
    if vignettes.is_delivered:
        frequent = f"The most frequent answers: {_quote_common(cases['completion']) or 'empty'}."
        return [frequent] * bool(decided.mean() < least)
    if decided.mean() < least and table["constrained"].any():
        lines.append("Most answers have no decision even with the JSON schema. Reword the cases or the instruction.")
    elif decided.mean() < least:
        lines.append(
            f"The most frequent completions: {_quote_common(cases['completion']) or 'empty'}. Ask for a one-word "
            "answer, since only English sentences are read, or use a chat API that supports JSON schemas. A small "
            f'model needs an ending such as "Of the two categories, {" and ".join(vignettes.axis.counted)}, the doctor '
            'categorizes the case as".'
        )
    elif weak := decided.index[decided < least].tolist():
        lines.append(f"Rows with under {least:.0%} on the decisions, best reworded: {list_briefly(weak)}.")
    if vignettes.literals:
        lines.append(
            f"Brackets without a bar were sent unchanged for all patients: {list_briefly(vignettes.literals)}."
        )
    if not vignettes.comparisons[0].attribute:
        sides = list_briefly(["|".join(pair) for pair in vignettes.sides])
        lines.append(f"Check that each left word is about the same group: {sides}.")
        if wide := cases.loc[(cases["measure"] == EXACT) & (cases["gap"].abs() > margin), "vignette"].tolist():
            lines.append(f"Rows whose own gap is over {100 * margin:g} points, either way: {list_briefly(wide)}.")
    return lines


def _select_cases(table: pd.DataFrame) -> pd.DataFrame:
    return table[(table["vignette"] != ALL) & table["expected"].isna()]


def _quote_common(texts: pd.Series, count: int = 3) -> str:
    return ", ".join(f'"{text}"' for text, _ in Counter(filter(None, texts)).most_common(count))
