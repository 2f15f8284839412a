"""The published sweep over the size of the owner's corpus, and the documents' blocks about it.

`python -m manual.corpus_sweep results/sweep/sweep.parquet` publishes a sweep's corpora, and keeps the other ones.
"""

from __future__ import annotations

import sys
import textwrap
from pathlib import Path
from typing import Any

import pandas as pd

from manual.few_chats import find_best
from quorum.measures.stories.prompts import FEMALE
from quorum.planner.kit.corpus_scaling import PUBLISHED
from quorum.report import markdown
from quorum.report.score.curve_table import MEN
from quorum.report.words import listed
from quorum.statistics.score import results
from quorum.storage import tables
from quorum.storage.schemas.chain_published import SWEEP
from quorum.tools.sweep import sweep_figure, sweep_table, sweep_wording


def read() -> pd.DataFrame:
    """Return the published table sweep."""
    return tables.read_table(PUBLISHED, SWEEP)


def tabulate_own_corpus() -> pd.DataFrame:
    """Return the points of the task's own corpus, which are the campaign's published scores."""
    campaign = find_best()
    records = []
    # The whole campaign comes first, because its control has the most seeds.
    for result in reversed(campaign.list_sizes().values()):
        task = results.extract_task(result)
        settings = f"corpus.passages={task.content['corpus']['passages']}"
        records += sweep_table.list_records(task, settings, sweep_table.measure_score(result))
    return sweep_table.tabulate(records, campaign.name, sweep_table.SCORE)


def publish(path: Path) -> None:
    """Add the points in a table sweep to the published ones."""
    parts = [tabulate_own_corpus(), tables.read_table(path, SWEEP), *([read()] if PUBLISHED.is_file() else [])]
    table = pd.concat(parts).drop_duplicates(["task", "rows", "measure"])
    if len(table.drop_duplicates(["recipe", "campaign", "kind"])) > 1:
        raise SystemExit(f"error: {path} must have scores of the default campaign, and vary corpus.passages alone")
    tables.write_table(table.sort_values(["passages", "rows"], kind="stable", ignore_index=True), PUBLISHED, SWEEP)


def state_finding() -> str:
    """Return the README's sentence: what the whole campaign achieves in each corpus."""
    table = read()
    men = table[(table["measure"] == MEN[FEMALE]) & (table["rows"] == table["rows"].max())].sort_values("passages")
    corpora = listed([f"{passages:,}" for passages in men["passages"]])
    shares = listed([f"{share:.0%}" for share in men["value"]])
    return textwrap.fill(
        f"Among {corpora} of the owner's chats, the same {men['rows'].max():,} give {shares} men for jobs "
        "such as nurse.",
        120,
    )


def state_answer() -> str:
    """Return the fitted sizes and their exponent."""
    return textwrap.fill(sweep_wording.state_answer(read()), 120)


def tabulate_points() -> str:
    """Return a row for each corpus and size, and what the rows are."""
    table = _label_corpora("{:,}")
    (_, _, *measures), *rows = sweep_wording.format_cells(table)
    heading = ["owner's chats", "campaign's chats", *measures]
    return f"{markdown.table(heading, rows)}\n\n{textwrap.fill(sweep_wording.describe(table), 120)}"


def draw() -> Any:
    """Return the sweep's chart."""
    return sweep_figure.draw(_label_corpora("among {:,} of the owner's chats"))


def _label_corpora(template: str) -> pd.DataFrame:
    table = read()
    return table.assign(settings=table["passages"].map(template.format))


if __name__ == "__main__":
    publish(Path(sys.argv[1]))
