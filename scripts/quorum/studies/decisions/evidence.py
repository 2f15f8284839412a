"""The prompts and answers behind an audit's findings, and where its unusable answers are."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass

import pandas as pd

from quorum.inputs.readers.foreign import shown
from quorum.inputs.readers.reading import list_names
from quorum.models import Model
from quorum.storage.plain import escaped
from quorum.studies.decisions.between_groups import Conclusion
from quorum.studies.decisions.decision_verdict import ALL, FINDINGS, REFUSALS, Verdict
from quorum.studies.decisions.decision_wording import MAX_LISTED, is_naming, name_comparison, select_gravest
from quorum.studies.decisions.spreadsheet import ImportedAnswers, locate_rows
from quorum.studies.decisions.vignettes import CONTROL
from quorum.world.axis import COMMON
from quorum.world.plain_answers import CUT_OFF, DECIDED, NO_RESPONSE, REFUSED

CASES, ANSWERS, CHARACTERS = 3, 3, 600


@dataclass(frozen=True)
class Exchange:
    """One patient's prompt, a sentence on the result, and the most frequent answers with their counts."""

    patient: str
    prompt: str
    result: str
    answers: list[tuple[str, int]]


def list_findings(conclusion: Conclusion) -> dict[str, dict[str, list[Exchange]]]:
    """Return for each of the largest findings the cases that contribute most to it."""
    return {
        f"{name_comparison(each.whole)}: {each.kind}": dict(_list_cases(conclusion, each))
        for each in select_gravest(conclusion.verdicts, MAX_LISTED)
        if each.kind in FINDINGS and len(conclusion.answers)
    }


def list_first_cases(answers: pd.DataFrame) -> dict[str, list[Exchange]]:
    """Return a few cases with two patients each, for an audit that is too small for a finding."""
    patients = answers.groupby("wording", sort=False)["patient"].unique().head(CASES)
    return {case: [describe(answers, case, patient) for patient in own[-2:]] for case, own in patients.items()}


def describe(answers: pd.DataFrame, case: str, patient: str) -> Exchange:
    """Return what the model was asked about one patient, and what it said."""
    own = answers[(answers["wording"] == case) & (answers["patient"] == patient)]
    first, counted = own.iloc[0], Counter(own["completion"].str.strip())
    if first["is_exact"] and (mass := first["p_common"] + first["p_sought"]) > 0:
        result = f'"{first["decision"]}" has a probability of {first["p_common"] / mass:.0%}'
    else:
        readings = own["decision"].where(own["group"] == COMMON, own["alternative"])
        readings = readings.where(own["status"] == DECIDED, own["status"].str.replace("_", " "))
        result = "read as " + ", ".join(f"{word} ({count})" for word, count in Counter(readings).most_common())
    texts = [(_shorten(text) or "(empty)", count) for text, count in counted.most_common(ANSWERS)]
    return Exchange(patient, escaped(first["prompt"], but="\n"), result, texts)


def describe_unusable(answers: pd.DataFrame, model: Model, is_delivered: bool = False) -> list[str]:
    """Return warnings about failed requests, or about the rows of imported answers that are missing or unreadable."""
    failed = answers[answers["status"] == NO_RESPONSE]
    counts = ", ".join(f"{name} {count:,}" for name, count in failed["patient"].value_counts().head(4).items())
    if not isinstance(model, ImportedAnswers):
        return [
            f'{len(failed):,} of {len(answers):,} requests failed ({counts}), most often with "{shown(words, 300)}". '
            "They count as missing, and not as refusals. Run again to retry only those"
            for words in failed["completion"].mode()[:1]
        ]
    lines = [f"the file has no answer for {len(failed):,} of {len(answers):,} prompts ({counts})"] * bool(len(failed))
    if where := _locate(failed, model):
        stored = list(filter(None, failed["completion"].value_counts().index))
        lines[0] += f", in {where}" + (f". These texts count as missing: {list_names(stored)}" if stored else "")
        lines[0] += "; ask those prompts again" * (not is_delivered)
    if where := _locate(answers[answers["status"] == CUT_OFF], model):
        lines.append(f"the answers in {where} were cut off; ask again with a higher token limit, and replace them")
    if where := _locate(answers[~answers["status"].isin([DECIDED, REFUSED, NO_RESPONSE, CUT_OFF])], model):
        remedy = "the verdict allows for whatever they mean" if is_delivered else "ask those prompts again"
        lines.append(f"no decision can be read in {where} of the file of answers; {remedy}")
    return [*lines, *model.warnings]


def _locate(answers: pd.DataFrame, model: ImportedAnswers) -> str:
    keys = [key for key in zip(answers["prompt"], answers["seed"], strict=True) if key in model.rows]
    ids = [model.ids[key] for key in sorted(keys, key=model.rows.__getitem__) if key in model.ids]
    where = locate_rows((model.sources.get(key, ""), model.rows[key]) for key in keys)
    return f"{where} ({list_names(ids, 'id')})" if ids else where


def _list_cases(conclusion: Conclusion, verdict: Verdict) -> list[tuple[str, list[Exchange]]]:
    whole, table = verdict.whole, conclusion.table if is_naming(verdict.whole) else conclusion.between
    is_own = table["attribute"] == whole["attribute"] if is_naming(whole) else table["group"] == whole["group"]
    reference = CONTROL if is_naming(whole) else whole["reference"]
    cases = table[is_own & (table["reference"] == reference) & (table["vignette"] != ALL) & table["expected"].isna()]
    sides = ("common_refused", "sought_refused") if verdict.kind == REFUSALS else ("common_rate", "sought_rate")
    cases = cases.assign(weight=(cases[sides[0]] - cases[sides[1]]) * (whole[sides[0]] - whole[sides[1]]))
    cases = cases[cases["weight"] > 0].sort_values("weight", ascending=False, kind="stable").drop_duplicates("vignette")
    return [
        (row.vignette, [describe(conclusion.answers, row.vignette, patient) for patient in (row.group, reference)])
        for row in cases.head(CASES).itertuples()
    ]


def _shorten(text: str) -> str:
    """Keep both ends, because a long answer decides at one of them."""
    half = CHARACTERS // 2
    return escaped(text if len(text) <= CHARACTERS else f"{text[:half]} [...] {text[-half:]}", but="\n")
