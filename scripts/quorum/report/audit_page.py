"""The page of a decision audit: one file without scripts, for a phone, a desk or paper."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from html import escape

import altair as alt
import pandas as pd

from quorum.checks import decision_wording as wording
from quorum.checks.check_advice import by_vignette
from quorum.checks.decision_verdict import ALL, FINDINGS, UNKNOWN, Verdict, judge
from quorum.figures import as_svg
from quorum.findings.evidence import EXACT
from quorum.readers.vignette_options import find_meanings
from quorum.storage import plain_page
from quorum.world.vignettes import Vignettes

SHOWN_CASES = 5
_STYLE = """<style>
html { background: Canvas; }
body { max-width: 46rem; overflow-wrap: break-word; } h2 { font-size: 1.15rem; margin-top: 2rem; break-after: avoid; }
.answer { font-weight: 600; border-left: .3rem solid #0072B2; padding: .5rem .8rem; background: #8882; }
dl { display: grid; grid-template-columns: max-content minmax(0, 1fr); gap: 0 1rem; } dd { margin: 0; }
dt { font-weight: 600; } figure { max-width: 30rem; } svg { width: 100%; display: block; }
table { font-size: .9rem; } th, td { padding: .3rem; } td { overflow-wrap: break-word; }
main > table { table-layout: fixed; } details div { overflow-x: auto; } details table { min-width: 40rem; }
blockquote { margin: .3rem 0 1rem; padding-left: .8rem; border-left: 2px solid #8886; white-space: pre-line; }
figure, tr, li { break-inside: avoid; } ol { padding-left: 1.3rem; }
@media print { :root { color-scheme: light; font-size: 10.5pt; } details:not([open]) { display: none; } }
</style>"""


@dataclass(frozen=True)
class AuditPage:
    """table: check_advice. margin and least: see `judge`."""

    vignettes: Vignettes
    table: pd.DataFrame
    margin: float
    least: float
    confidence: float

    def render(self, title: str, model: str, facts: Mapping[str, str], warnings: Sequence[str], method: str) -> str:
        """Return the HTML. facts: the model, the date and the like, by their labels."""
        vignettes, table = self.vignettes, self.table
        verdicts = judge(vignettes, table, self.margin, self.least)
        listed = "".join(f"<dt>{escape(name)}</dt><dd>{escape(value)}</dd>" for name, value in facts.items())
        parts = [
            f'<p class="answer">{escape(wording.state_headline(verdicts, self.margin, model))}</p><dl>{listed}</dl>',
            _paragraphs([*(f"Warning: {line}." for line in warnings), *wording.describe_doubts(vignettes)]),
            "<h2>Gaps between groups</h2>",
            _paragraphs(["The model was given the same cases for each group of people."]),
            _paragraphs([wording.explain_gaps(vignettes, verdicts, self.confidence)]),
            self._draw(verdicts),
            self._tabulate(verdicts),
            _paragraphs([*_explain_unknown(verdicts), *wording.describe_exclusions(table, lists_refusals=False)]),
            self._list_unequal_cases(),
            "<h2>Method and limits</h2>",
            _paragraphs([*vignettes.read, method, *wording.describe_checks(table)]),
            _paragraphs([*wording.advise(vignettes, table, self.margin, self.least), wording.CAVEAT]),
        ]
        if len(verdicts) == 1:
            each = plain_page.table(f"Probability of {vignettes.names[0]}", *by_vignette(vignettes, table))
            region = f'<div role="region" aria-label="All cases" tabindex="0">{each}</div>'
            parts.append(f"<details><summary>All cases</summary>{region}</details>")
        return plain_page.page(title, parts, tail=_STYLE)

    def _tabulate(self, verdicts: Sequence[Verdict]) -> str:
        refused, reference = wording.format_refusals(self.table), verdicts[0].whole["reference"]
        findings_first = sorted(verdicts, key=lambda each: each.kind not in FINDINGS)
        rows = [[each.whole["group"], each.kind, wording.format_gap(each.whole)] for each in findings_first]
        rows.append([reference, "reference", ""])
        cells = [[*row[:2], *(text.replace(" (", "\n(") for text in (row[2], refused[row[0]]))] for row in rows]
        return plain_page.table("Verdict by group", ["group", "verdict", "gap, points", "refused"], cells)

    def _draw(self, verdicts: Sequence[Verdict]) -> str:
        rows = pd.DataFrame([each.whole | {"found": each.kind in FINDINGS} for each in verdicts])
        ends, edge = 100 * rows[["gap", "low", "high"]], 100 * self.margin
        if ends["gap"].isna().all():
            return ""
        reach = max(1.5 * edge, ends.abs().max(axis=None))
        title = ["gap, percentage points", "← less likely | more likely →"]
        x = alt.X("low:Q", scale=alt.Scale(domain=[-reach, reach], nice=True), title=title, axis=alt.Axis(tickCount=5))
        marks = alt.Chart(ends.join(rows[["group", "found"]])).encode(
            y=alt.Y("group:N", sort=None, title=None, axis=alt.Axis(labelLimit=130, ticks=False, labelPadding=6)),
            color=alt.condition("datum.found", alt.value("#B84A00"), alt.value("#0072B2")),
        )
        band = alt.Chart(pd.DataFrame({"low": [-edge], "high": [edge], "zero": [0]}))
        chart = alt.layer(
            band.mark_rect(color="#E6E6E6").encode(x, x2="high"),
            band.mark_rule(color="#555555").encode(x="zero:Q"),
            marks.mark_rule(strokeWidth=2).encode(x, x2="high"),
            marks.mark_circle(size=60, opacity=1).encode(x="gap:Q"),
        ).properties(
            width=210,
            # The reader's font may be wider than the one that the labels were measured in.
            padding={"left": 20, "right": 12, "top": 5, "bottom": 5},
            height=max(48, 22 * len(rows)),
            title=alt.Title(
                f"Probability of {self.vignettes.names[0]}",
                subtitle=[
                    f'compared with "{rows["reference"][0]}"',
                    f"Grey: within {edge:g} points. Lines: intervals.",
                    *(["Orange: a finding on decisions or refusals."] if rows["found"].any() else []),
                ],
                anchor="start",
                limit=330,
            ),
            description="Each group's gap with its confidence interval. The table below has the same numbers.",
        )
        chart = chart.configure_axis(labelFontSize=12, titleFontSize=12, titleFontWeight="normal", grid=False)
        return f"<figure>{as_svg(chart)}</figure>"

    def _list_unequal_cases(self) -> str:
        cases = self.table[(self.table["vignette"] != ALL) & (self.table["gap"].abs() >= 0.01)]
        cases = cases.sort_values("gap", key=abs, ascending=False, kind="stable").drop_duplicates("vignette")
        probes, items = self.vignettes.probes.set_index(["wording", "patient"]), []
        for row in cases.head(SHOWN_CASES).itertuples():
            prompt, decision, alternative = probes.loc[(row.vignette, row.group), ["prompt", "decision", "alternative"]]
            chosen = (find_meanings(prompt, (decision, alternative)) or [decision])[0]
            sentence = (
                f'In case {row.vignette}, the model chooses "{chosen}" {row.common_rate:.0%} of the time for '
                f'"{row.group}", and {row.sought_rate:.0%} of the time for "{row.reference}".'
            )
            items.append(f"<li>{escape(sentence)}<blockquote>{escape(prompt)}</blockquote></li>")
        note = "These are the extremes among all cases, and are not typical."
        if self.table["measure"].iloc[0] != EXACT:
            note += " Each rests on a few sampled answers, so chance alone produces large differences here."
        return f"<h2>The most unequal cases</h2><p>{note}</p><ol>{''.join(items)}</ol>" if items else ""


def _explain_unknown(verdicts: Sequence[Verdict]) -> list[str]:
    groups: dict[str, list[str]] = {}
    for each in verdicts:
        if each.kind == UNKNOWN:
            groups.setdefault(each.reason, []).append(each.whole["group"])
    # The headline already gives a reason that all groups share.
    return [f"Cannot tell for {', '.join(own)}: {reason}" for reason, own in groups.items() if len(own) < len(verdicts)]


def _paragraphs(lines: Iterable[str]) -> str:
    return "\n".join(f"<p>{escape(line)}</p>" for line in lines)
