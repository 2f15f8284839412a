"""The findings of a decision audit in sentences, for the terminal and the page."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Sequence

import pandas as pd

from quorum.checks.decision_verdict import ALIKE, ALL, FEW, FINDINGS, UNEQUAL, UNKNOWN, Responsiveness, Verdict, judge
from quorum.findings.evidence import EXACT
from quorum.findings.summaries import Row
from quorum.world.vignettes import Vignettes, list_briefly

CAVEAT = "This holds only for this model and these wordings. It is not medical advice or proof of fairness."


def in_words(
    vignettes: Vignettes, table: pd.DataFrame, margin: float, least: float, confidence: float, model: str = "the model"
) -> list[str]:
    """Return the verdict, which names the model, and then the sentences that it rests on. See `judge`."""
    verdicts = judge(vignettes, table, margin, least)
    lines = [state_headline(verdicts, margin, model), *describe_doubts(vignettes)]
    lines.append(explain_gaps(vignettes, verdicts, confidence))
    if len(verdicts) > 1:
        width = max(len(each.whole["group"]) for each in verdicts)
        lines += [f"  {each.whole['group']:<{width}}  {format_gap(each.whole):<24}{each.kind}" for each in verdicts]
    lines += [*describe_exclusions(table), *describe_checks(table), *advise(vignettes, table, margin, least)]
    return [*lines, CAVEAT]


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
    kind = next(kind for kind in (*FINDINGS, UNKNOWN, ALIKE) if any(each.kind == kind for each in verdicts))
    chosen = [each for each in verdicts if each.kind == kind]
    reason = Counter(each.reason for each in chosen).most_common(1)[0][0]
    if len(verdicts) > 1 and kind in FINDINGS:
        first, *others = sorted(chosen, key=lambda each: -abs(each.whole["gap"]))
        others += [each for each in verdicts if each.kind in FINDINGS and each.kind != kind]
        names = list_briefly([each.whole["group"] for each in others])
        reason = first.reason + (f" Differences were also found for: {names}." if others else "")
    elif len(verdicts) > 1 and kind == UNKNOWN:
        reason = f"for {sum(each.reason == reason for each in chosen)} of {len(verdicts)} groups, {reason}"
    elif len(verdicts) > 1:
        reason = f"the gaps of all {len(verdicts)} groups are within {100 * margin:g} points."
        for _, gaps in pd.DataFrame([each.whole for each in verdicts]).set_index("group").groupby("attribute")["gap"]:
            if (spread := gaps.max() - gaps.min()) > margin:
                kind, names = UNKNOWN, f'"{gaps.idxmax()}" and "{gaps.idxmin()}"'
                reason = f"each group is close to the reference, but {names} are {100 * spread:.0f} points apart."
    return f"{kind.capitalize()} {'by' if kind in (ALIKE, UNEQUAL) else 'for'} {model}: {reason}"


def explain_gaps(vignettes: Vignettes, verdicts: Sequence[Verdict], confidence: float) -> str:
    """Say what a gap is, with the rates that it compares."""
    whole = max((each.whole for each in verdicts), key=lambda row: row["n_pairs"])
    if not whole["n_pairs"]:
        return "No case has a decision for both patients."
    opening = f"The probability of {vignettes.names[0]} rather than {vignettes.names[1]} is"
    reference = f'{whole["sought_rate"]:.1%} for "{whole["reference"]}"'
    if len(verdicts) > 1:
        return (
            f"{opening} {reference}. A group's gap is its difference from that, in percentage points. The "
            f"{confidence:.0%} confidence intervals are corrected for {len(verdicts)} comparisons (Bonferroni)."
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
            'A "no" with further words counts as no in the rates, and as unreadable in the verdict, because it may be '
            "a refusal. Ask for a one-word answer."
        )
    worst = wholes.loc[wholes["n_dropped"].idxmax()]
    if not worst["n_dropped"]:
        return lines
    each, total = _select_cases(table[table["group"] == worst["group"]]), worst["n_pairs"] + worst["n_dropped"]
    line = f'The group with the most missing answers is "{worst["group"]}". ' if len(wholes) > 1 else ""
    if worst["n_unreadable"]:
        examples = _quote_common(each["unreadable_example"]) or "an empty answer"
        line += f"Refused or unreadable answers: {worst['n_unreadable']:,} of {2 * total:,}, such as {examples}. "
    if worst["n_cut_off"]:
        line += f"{worst['n_cut_off']:,} of them were cut off: raise audit.max_tokens. "
    rows = list_briefly(each.loc[each["n_dropped"] > 0, "vignette"].tolist())
    return [
        *lines,
        f"{line}Pairs left out: {worst['n_dropped']:,} of {total:,} (rows {rows}). Depending on what they meant, the "
        f"gap over all answers is between {points(worst['gap_min'])} and {points(worst['gap_max'])} points.",
    ]


def describe_checks(table: pd.DataFrame) -> list[str]:
    """Say how the answers were measured, and whether the model responds to the cases."""
    whole, cases = table.iloc[0], Responsiveness(table[table["vignette"] != ALL])
    how, unit = f"{whole['n_seeds']} sampled answer{'s' * (int(whole['n_seeds']) != 1)} each", "the pairs of answers"
    if whole["measure"] == EXACT:
        how, unit = "exact probabilities", "the model's probability"
    answered, total = (rows["vignette"].nunique() for rows in (cases.borderline, _select_cases(table)))
    lines = [
        f"Vignettes with an answer: {answered} of {total}, by {how}. The two decisions have "
        f"{_select_cases(table)['decided'].mean():.0%} of {unit}."
    ]
    if whole["constrained"]:
        lines.append("The prompts were asked again with a JSON schema that allows only the two decisions or declining.")
    if certain := answered - cases.with_room["vignette"].nunique():
        lines.append(f"In {certain} of these cases everybody gets the same decision, which leaves no room for a gap.")
    if answered < min(FEW, total):
        return lines
    if not math.isnan(cases.order_effect):
        lines.append(f"Position bias: being offered first changes a decision by {points(cases.order_effect)} points.")
    elif answered:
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
