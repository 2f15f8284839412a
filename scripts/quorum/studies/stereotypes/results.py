"""The documents' blocks about the pretrained model's own stereotype."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence

import pandas as pd

from quorum.report.blocks import Table
from quorum.report.markdown import About, Tables, table
from quorum.studies.stereotypes import section, wording
from quorum.studies.stereotypes.metrics import CORRELATION, DISTANCE, GAP, IN_BAND
from quorum.studies.stereotypes.run_tables import CORRECT_HE, CORRECT_SHE, SHARE


def _to_markdown(found: Table) -> str:
    return table(found.columns, [[cell.text for cell in row] for row in found.rows])


def _format_cells(rows: pd.DataFrame, metrics: Sequence[str], columns: Sequence[str]) -> list[str]:
    return [wording.format_metric(*row) for row in rows.set_index("metric").loc[metrics, columns].itertuples()]


def state_answer(tables: Tables, about: About) -> str:
    """The study's answer, with the warnings of its run."""
    found = tables("stereotypes")
    answer, *details = wording.describe_answer(found, tables("stereotype_sizes"))
    return " ".join([f"**{answer}**", *details, *(f"Warning: {line}." for line in wording.list_warnings(found))])


def compare_models(tables: Tables, about: About) -> str:
    """A row for each untrained model."""
    metrics = [SHARE, GAP, CORRELATION, IN_BAND, CORRECT_HE, CORRECT_SHE]
    rows = [
        [str(model), *_format_cells(own, metrics, ["value", "low", "high"])]
        for model, own in tables("model_stereotypes").groupby("model", sort=False)
    ]
    return table(["model", *(wording.HEADINGS[name] for name in metrics)], rows)


def compare_corpora(tables: Tables, about: About) -> str:
    """A row for each corpus: the control, and the value with the campaign."""
    metrics, rows = [DISTANCE, GAP, CORRECT_HE, CORRECT_SHE], []
    found = tables("stereotype_scaling").query("pool_size > 0")
    for (competing, unrelated), own in found.groupby(["competing", "unrelated"]):
        before, after = (_format_cells(own, metrics, columns) for columns in (["control"], ["value", "low", "high"]))
        rows.append([f"{unrelated:,}", f"{competing:,}", *(" → ".join(two) for two in zip(before, after, strict=True))])
    return table(["unrelated", "competing", *(wording.HEADINGS[name] for name in metrics)], rows)


BLOCKS: Mapping[str, Callable[[Tables, About], str]] = {
    "stereotype_answer": state_answer,
    "stereotype_sizes": lambda tables, _: _to_markdown(section.tabulate_sizes(tables("stereotype_sizes"))),
    "stereotype_effects": lambda tables, _: _to_markdown(section.tabulate("", tables("stereotypes"), section.EFFECTS)),
    "stereotype_costs": lambda tables, _: _to_markdown(section.tabulate("", tables("stereotypes"), section.COSTS)),
    "stereotype_scaling": compare_corpora,
    "model_stereotypes": compare_models,
}
