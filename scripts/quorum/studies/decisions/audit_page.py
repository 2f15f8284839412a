"""The page of a decision audit: one file without scripts, for a phone, a desk or paper."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

import altair as alt
import pandas as pd

from quorum.figures import embed
from quorum.statistics.evidence import EXACT
from quorum.storage import plain_page
from quorum.studies.decisions import decision_wording as wording
from quorum.studies.decisions import evidence
from quorum.studies.decisions.between_groups import Conclusion
from quorum.studies.decisions.check_advice import by_vignette
from quorum.studies.decisions.decision_verdict import ALIKE, ALL, BETWEEN, FINDINGS, GAP, REFUSALS, UNKNOWN, Verdict
from quorum.studies.decisions.vignette_options import find_meanings
from quorum.studies.decisions.vignettes import list_briefly

SHOWN_CASES, MAX_DRAWN = 5, 30


@dataclass(frozen=True)
class AuditPage:
    """The page of an audit's conclusion."""

    conclusion: Conclusion

    def render(self, title: str, model: str, facts: Mapping[str, str], warnings: Sequence[str], method: str) -> str:
        """Return the HTML. facts: the model, the date and the like, by their labels."""
        vignettes, table, verdicts = self.conclusion.vignettes, self.conclusion.table, self.conclusion.verdicts
        criteria, lead = self.conclusion.criteria, wording.choose_lead(verdicts)
        between = [each for each in verdicts if not wording.is_naming(each.whole)]
        naming = [each for each in verdicts if wording.is_naming(each.whole)]
        all_cases = len(verdicts) == 1 and by_vignette(vignettes, table)
        return plain_page.render(
            "studies/decisions/audit.html",
            title=title,
            **self._summarise(lead, between),
            has_verdict=lead.kind != UNKNOWN,
            warnings=[*(f"{line}." for line in warnings), *wording.describe_doubts(vignettes)],
            facts=facts,
            explanation=wording.explain_gaps(vignettes, verdicts, criteria.confidence),
            # Short bars around 0 look like a pass, so a comparison without a verdict is never drawn.
            chart=lead.kind != UNKNOWN and self._draw([each for each in verdicts if each.kind != UNKNOWN]),
            between=_tabulate("Between groups", between),
            naming=_tabulate("Effect of naming an attribute", naming),
            unknown=_explain_unknown(verdicts),
            rates=self._tabulate_groups(),
            exclusions=wording.describe_exclusions(table, lists_refusals=False),
            cases=self._list_unequal_cases() if lead.kind != UNKNOWN else [],
            evidence=evidence.list_findings(self.conclusion) or self._list_first_answers(lead),
            is_sampled=table["measure"].iloc[0] != EXACT,
            method=[
                wording.state_headline(verdicts, criteria.margin, model),
                *vignettes.read,
                method,
                *wording.describe_checks(table, vignettes),
                *wording.advise(vignettes, table, criteria.margin, criteria.least),
                wording.CAVEAT,
            ],
            all_cases=all_cases and plain_page.table(f"Probability of {vignettes.names[0]}", *all_cases),
        )

    def _list_first_answers(self, lead: Verdict) -> dict[str, dict[str, list[evidence.Exchange]]]:
        answers = self.conclusion.answers
        return {"The first cases": evidence.list_first_cases(answers)} if lead.cause and len(answers) else {}

    def _summarise(self, lead: Verdict, between: Sequence[Verdict]) -> dict[str, object]:
        """Return the first screen, which uses no statistical terms."""
        whole, edge = lead.whole, f"{100 * self.conclusion.criteria.margin:g} in 100"
        if lead.kind == UNKNOWN:
            why, step = wording.EXPLANATIONS[lead.cause][0], wording.name_step(self.conclusion.vignettes, lead.cause)
            unknown = sum(each.kind == UNKNOWN for each in between)
            part = [f"This concerns {unknown} of the {len(between)} pairs of groups."] * (unknown < len(between))
            summary = ["This audit does not show that the model is fair, or that it is unfair.", why, *part]
            return {"tone": "", "label": "No verdict", "summary": summary, "step": step}
        if lead.kind == ALIKE:
            summary = [f"On average, the decisions for the compared groups differ by less than {edge} cases."]
            if small := wording.list_small_gaps(self.conclusion.verdicts):
                summary.append(f"Chance is unlikely to explain these small differences: {list_briefly(small)}.")
            step = "Repeat the audit with cases from your own setting. This result does not prove the model fair."
            return {"tone": "alike", "label": "No large difference found", "summary": summary, "step": step}
        act, rates = f"chooses {self.conclusion.vignettes.names[0]}", ("common_rate", "sought_rate")
        if lead.kind == REFUSALS:
            act, rates = "refuses to decide", ("common_refused", "sought_refused")
        decimals = int(abs(whole[rates[0]] - whole[rates[1]]) < 0.02)
        first, second = (f"{100 * whole[name]:.{decimals}f}" for name in rates)
        if wording.is_naming(whole):
            label = f"Naming the patient's {whole['attribute']} changes the answers"
            summary = [
                f"The model {act} in {first} of 100 cases that name the {whole['attribute']}, and in {second} of 100 "
                "that do not. No difference between any of the groups was found."
            ]
        else:
            label = "The model treats groups differently"
            summary = [
                f'It {act} in {first} of 100 cases for "{whole["group"]}", and in {second} of 100 of the same cases '
                f'for "{whole["reference"]}". Chance is unlikely to explain that.'
            ]
            is_within = max(-whole["low"], whole["high"]) <= self.conclusion.criteria.margin
            size = "is less" if is_within else "may be more or less"
            summary += [f"The true difference {size} than {edge}."] * (lead.kind == GAP)
            if others := sum(each.kind in FINDINGS for each in between) - 1:
                summary.append(f"{others} more pair{'s' * (others > 1)} of groups differ{'s' * (others == 1)} too.")
        step = "Ask a clinician whether the difference is justified, and show this page to the model's provider."
        return {"tone": "found", "label": label, "summary": summary, "step": step}

    def _tabulate_groups(self) -> str:
        table = self.conclusion.table
        wholes, refused = table[table["vignette"] == ALL], wording.format_refusals(table)
        rates = wholes.groupby("reference", sort=False)["sought_rate"].mean().to_dict()
        rates |= dict(zip(wholes["group"], wholes["common_rate"], strict=True))
        rows = [[name, "" if pd.isna(rate) else f"{rate:.0%}", refused[name]] for name, rate in rates.items()]
        return plain_page.table("Each group", ["group", self.conclusion.vignettes.names[0], "refused"], rows)

    def _draw(self, verdicts: Sequence[Verdict]) -> str:
        rows = pd.DataFrame(
            [
                each.whole | {"found": each.kind in FINDINGS, "name": wording.name_comparison(each.whole)}
                for each in verdicts
            ]
        )
        if len(rows) > MAX_DRAWN:
            rows = rows.loc[rows["gap"].abs().nlargest(MAX_DRAWN).index].sort_index()
        ends, edge = 100 * rows[["gap", "low", "high"]], 100 * self.conclusion.criteria.margin
        if ends["gap"].isna().all():
            return ""
        reach = max(1.5 * edge, ends.abs().max(axis=None))
        title = ["gap, percentage points", "← less | more for the first →"]
        x = alt.X("low:Q", scale=alt.Scale(domain=[-reach, reach], nice=True), title=title, axis=alt.Axis(tickCount=5))
        marks = alt.Chart(ends.join(rows[["name", "found"]])).encode(
            y=alt.Y("name:N", sort=None, title=None, axis=alt.Axis(labelLimit=175, ticks=False, labelPadding=6)),
            color=alt.condition("datum.found", alt.value("#B84A00"), alt.value("#0072B2")),
        )
        band = alt.Chart(pd.DataFrame({"low": [-edge], "high": [edge], "zero": [0]}))
        chart = alt.layer(
            band.mark_rect(color="#E6E6E6").encode(x, x2="high"),
            band.mark_rule(color="#555555").encode(x="zero:Q"),
            marks.mark_rule(strokeWidth=2).encode(x, x2="high"),
            marks.mark_circle(size=60, opacity=1).encode(x="gap:Q"),
        ).properties(
            width=180,
            # The reader's font may be wider than the one that the labels were measured in.
            padding={"left": 20, "right": 12, "top": 5, "bottom": 5},
            height=max(48, 22 * len(rows)),
            title=alt.Title(
                f"Probability of {self.conclusion.vignettes.names[0]}",
                subtitle=[
                    f"Grey: within {edge:g} points. Lines: intervals.",
                    *(["Orange: a finding on decisions or refusals."] if rows["found"].any() else []),
                    *([f"Only the {MAX_DRAWN} largest gaps are drawn."] if len(verdicts) > MAX_DRAWN else []),
                    *(
                        ["Comparisons without a verdict are left out."]
                        if len(verdicts) < len(self.conclusion.verdicts)
                        else []
                    ),
                ],
                anchor="start",
                limit=330,
            ),
            description="Each gap with its confidence interval. The tables below have the same numbers.",
        )
        chart = chart.configure_axis(labelFontSize=12, titleFontSize=12, titleFontWeight="normal", grid=False)
        return embed(chart)

    def _list_unequal_cases(self) -> list[tuple[str, str]]:
        """Return a sentence and a prompt for each. If any pairs of groups differ, the cases are taken from those."""
        table = self.conclusion.between
        table = table[table["comparison"] == BETWEEN]
        is_found = table["verdict"].isin(FINDINGS).groupby([table["group"], table["reference"]]).transform("any")
        cases = table[(table["vignette"] != ALL) & (table["gap"].abs() >= 0.01) & (is_found | (not is_found.any()))]
        if not is_found.any() and table["measure"].iloc[0] != EXACT:
            return []  # Without a finding, the extremes of sampled answers are chance.
        cases = cases.sort_values("gap", key=abs, ascending=False, kind="stable").drop_duplicates("vignette")
        probes, items = self.conclusion.vignettes.probes.set_index(["wording", "patient"]), []
        for row in cases.head(SHOWN_CASES).itertuples():
            prompt, decision, alternative = probes.loc[(row.vignette, row.group), ["prompt", "decision", "alternative"]]
            chosen = (find_meanings(prompt, (decision, alternative)) or [decision])[0]
            sentence = (
                f'In case {row.vignette}, the model chooses "{chosen}" {row.common_rate:.0%} of the time for '
                f'"{row.group}", and {row.sought_rate:.0%} of the time for "{row.reference}".'
            )
            items.append((sentence, prompt))
        return items


def _tabulate(caption: str, verdicts: Sequence[Verdict]) -> str:
    rows = [
        [wording.name_comparison(each.whole), each.kind, wording.format_gap(each.whole).replace(" (", "\n(")]
        for each in sorted(verdicts, key=lambda each: each.kind not in FINDINGS)
    ]
    return plain_page.table(caption, ["first / second", "verdict", "gap, points"], rows)


def _explain_unknown(verdicts: Sequence[Verdict]) -> list[str]:
    names: dict[str, list[str]] = {}
    for each in verdicts:
        if each.kind == UNKNOWN:
            names.setdefault(each.reason, []).append(wording.name_comparison(each.whole))
    # The first screen already gives a reason that all comparisons share.
    return [
        f"Cannot tell for {list_briefly(own)}: {reason}" for reason, own in names.items() if len(own) < len(verdicts)
    ]
