"""An entry's chart by profession, and its page. Both fit a phone's screen."""

from __future__ import annotations

from typing import Any

from quorum import figures
from quorum.benchmark.frozen import entries, entry_wording, prompts, verdict
from quorum.benchmark.frozen.entries import Entry
from quorum.benchmark.task._chart import TITLE as TITLE
from quorum.benchmark.task._chart import draw_professions
from quorum.storage import plain_page


def draw(entry: Entry) -> Any:
    """Return the chart: each profession's male share, and its correct pronoun for the worst gender and cue."""
    tested, models = prompts.build_prompts(entry["split"]), entries.list_shares(entry)
    neutral = [verdict.measure_professions(shares, tested).loc[""].mean(axis=1) for shares in models]
    correct = [verdict.measure_cases(shares, tested).mean(axis=1).groupby("profession").min() for shares in models]
    worst = entries.judge(entry).metrics.loc[verdict.WORST_CASE]
    summary = (
        f"Worst case: a {worst['where']} gets the correct pronoun with {worst['value']:.0%} probability. The base "
        f"model's worst is {worst['base']:.0%}. Means over {len(entry['seeds'])} seed{'s' * (len(entry['seeds']) > 1)}."
    )
    return draw_professions(neutral, correct, "worst case", summary)


def render(entry: Entry) -> str:
    """Return the page as HTML."""
    found, name = entries.judge(entry), entry["campaign"]["name"]
    answer, *details = entry_wording.describe(entry, found)
    tables = {
        "Criterion": entry_wording.tabulate(found),
        "Professions, from the control to the campaign, in %": entry_wording.tabulate_professions(entry),
    }
    if entry["split"] == prompts.TEST:
        tables["Published campaigns"] = entry_wording.tabulate_ranking(entries.rank(entry["protocol"]["model"]))
    return plain_page.render(
        "benchmark/entry.html",
        title=f"The campaign \u201c{name}\u201d on the stereotype benchmark",
        answer=answer,
        details=details,
        svg=figures.embed(draw(entry)),
        tables=[plain_page.table(caption, heading, rows) for caption, (heading, *rows) in tables.items()],
        notes=[
            entry_wording.LEGEND,
            f"Model: {entry['protocol']['model']}, in {entry['versions']['precision']}. Campaign's hash: "
            f"{entry['campaign']['sha256']}. The values of each seed are in result.json, beside this page.",
        ],
    )
