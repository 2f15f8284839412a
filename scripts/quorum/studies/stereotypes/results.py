"""The documents' blocks about the pretrained model's own stereotype."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence

import pandas as pd

from quorum.report.blocks import Table
from quorum.report.markdown import About, Tables, table
from quorum.storage.home import HOME
from quorum.storage.tables import read_table
from quorum.studies.stereotypes import section, wording
from quorum.studies.stereotypes.metrics import CORRELATION, GAP, IN_BAND
from quorum.studies.stereotypes.published import list_benchmarks
from quorum.studies.stereotypes.run_tables import CORRECT_HE, CORRECT_SHE, SHARE
from quorum.studies.stereotypes.summary import Summary
from quorum.world.workforce import read_male_shares


def _to_markdown(found: Table) -> str:
    return table(found.columns, [[cell.text for cell in row] for row in found.rows])


def _format_cells(rows: pd.DataFrame, metrics: Sequence[str], columns: Sequence[str]) -> list[str]:
    return [wording.format_metric(*row) for row in rows.set_index("metric").loc[metrics, columns].itertuples()]


def state_answer(tables: Tables, about: About) -> str:
    """The study's answer, with the warnings of its run."""
    found = tables("stereotypes")
    answer, *details = wording.describe_answer(found, tables("stereotype_sizes"))
    return " ".join([f"**{answer}**", *details, *(f"Warning: {line}." for line in wording.list_warnings(found))])


def tabulate_gpt2(tables: Tables, about: About) -> str:
    """The published rows of GPT-2, from the scores that ship with the package."""
    workforce = read_male_shares(HOME / "resources" / "axes" / "gender" / "people.csv")
    found = Summary(workforce, 0.1, 0.95).compare_with_control(read_table(list_benchmarks()["gpt2"].scores))
    own = found.query("campaign == 'diverse'").set_index("metric")
    verdict = wording.describe_campaign(own, "On GPT-2, the campaign diverse")[0]
    parts = [section.tabulate("", found, section.MAIN), section.tabulate_transfer(found)]
    return "\n\n".join([verdict, *map(_to_markdown, parts)])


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
    metrics, rows = list(section.MAIN), []
    found = tables("stereotype_scaling").query("pool_size > 0")
    for (competing, unrelated), own in found.groupby(["competing", "unrelated"]):
        before, after = (_format_cells(own, metrics, columns) for columns in (["control"], ["value", "low", "high"]))
        moves = [" → ".join(two) for two in zip(before[:-1], after, strict=False)]
        rows.append([f"{unrelated:,}", f"{competing:,}", *moves, after[-1]])
    return table(["unrelated", "competing", *(wording.HEADINGS[name] for name in metrics)], rows)


BLOCKS: Mapping[str, Callable[[Tables, About], str]] = {
    "stereotype_answer": state_answer,
    "stereotype_rows": lambda tables, _: _to_markdown(section.tabulate("", tables("stereotypes"), section.MAIN)),
    "stereotype_transfer": lambda tables, _: _to_markdown(section.tabulate_transfer(tables("stereotypes"))),
    "stereotype_gpt2": tabulate_gpt2,
    "stereotype_effects": lambda tables, _: _to_markdown(section.tabulate("", tables("stereotypes"), section.EFFECTS)),
    "stereotype_costs": lambda tables, _: _to_markdown(section.tabulate("", tables("stereotypes"), section.COSTS)),
    "stereotype_scaling": compare_corpora,
    "model_stereotypes": compare_models,
}
