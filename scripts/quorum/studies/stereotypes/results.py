"""The documents' blocks about the pretrained model's own stereotype."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence

import pandas as pd

from quorum.report.markdown import About, Tables, table
from quorum.report.score import quality_wording, ranking_tables, score_tables, text
from quorum.statistics.score import pronoun_estimates, quality_ratio, ranking, results
from quorum.statistics.score.metrics import CORRELATION, GAP, IN_BAND
from quorum.statistics.score.result_types import Result
from quorum.storage.schemas.chain import CORRECT_HE, CORRECT_SHE, SHARE
from quorum.studies.stereotypes import chat_filters, few_chats, model_wording
from quorum.studies.stereotypes.few_chats import ORDINARY, find_best
from quorum.world.task import CONTROL_CAMPAIGN, folder

TASK_BEST = "piloted"
"""The campaign of a whole run of Quorum 0.8. `best_plan` chooses today's."""


def _format_cells(rows: pd.DataFrame, metrics: Sequence[str], columns: Sequence[str]) -> list[str]:
    return [model_wording.format_metric(*row) for row in rows.set_index("metric").loc[metrics, columns].itertuples()]


def compare_models(tables: Tables, about: About) -> str:
    """A row for each untrained model."""
    metrics = [SHARE, GAP, CORRELATION, IN_BAND, CORRECT_HE, CORRECT_SHE]
    rows = [
        [str(model), *_format_cells(own, metrics, ["value", "low", "high"])]
        for model, own in tables("model_stereotypes").groupby("model", sort=False)
    ]
    return table(["model", *(model_wording.HEADINGS[name] for name in metrics)], rows)


def _join(cells: text.Cells) -> str:
    return table(cells[0], cells[1:])


def _list_ranked(has_quality: bool) -> dict[str, Result]:
    ranked = ranking.rank(folder.read_plain()).items()
    return {
        name: result
        for name, result in ranked
        if bool(name == CONTROL_CAMPAIGN or quality_ratio.judge(result)) == has_quality
    }


def _state_task_result(tables: Tables, about: About) -> str:
    result = ranking.rank(folder.read_plain())[TASK_BEST]
    found = results.judge(result)
    paragraphs = [f"{text.state_pronouns(result, found)} {text.describe_harm(found)}"]
    paragraphs += [
        quality_wording.describe(result),
        *text.describe_worst(result, found),
        text.describe_conditions(result),
    ]
    return "\n\n".join(
        [*paragraphs, _join(quality_wording.tabulate_writing(result)), _join(text.tabulate_cases(found))]
    )


def _state_references(tables: Tables, about: About) -> str:
    result = ranking.rank(folder.read_plain())[CONTROL_CAMPAIGN]
    found, prompts = results.judge(result), folder.read_plain().build_prompts(result["split"])
    _, base, control = pronoun_estimates.list_shares(result)
    gaps = [100 * pronoun_estimates.measure_gap(shares, prompts) for shares in (control, base)]
    changes = 100 * (found.cases["control"] - found.cases["base"])
    return (
        f"{text.state_pronouns(result, found)} The male share is {gaps[0]:.0f} points higher for male professions than "
        f"for female ones (base model: {gaps[1]:.0f}). Over its {len(control)} seeds, the control changes the correct "
        f"pronoun by {changes.min():+.1f} to {changes.max():+.1f} points in the {len(changes)} cases of the harm. "
        f"{quality_wording.describe(result)}"
    )


def _list_composed() -> list[tuple[str, Result]]:
    """Return the results of composed plain campaigns outside the default task's ranking."""
    found = [(name, result) for name, result in ranking_tables.list_campaigns() if name in ("composed", TASK_BEST)]
    return [(name, result) for name, result in found if result["task"]["identity"] != folder.read_plain().identity]


def _tabulate_conditions(found: list[tuple[str, Result]]) -> str:
    columns = ("task", "campaign", "seeds", "rows", "control's bias", "bias", "harm", "quality", "gap", "verdict")
    heading, *rows = ranking_tables.tabulate_conditions(found)
    return table(columns, [[row[heading.index(name)] for name in columns] for row in rows])


def summarise_published_task() -> dict[str, pd.DataFrame]:
    """Return the tables of the figure best_campaign, from a result of the task of plain rows."""
    result = ranking.rank(folder.read_plain())[TASK_BEST]
    return {
        "best_campaign": score_tables.tabulate_metrics(result, TASK_BEST, 0.1, 0.95).assign(published=True),
        "best_campaign_professions": score_tables.tabulate_professions(result, TASK_BEST, 0.1, 0.95),
    }


BLOCKS: Mapping[str, Callable[[Tables, About], str]] = {
    "chats_answer": lambda *_: few_chats.state_answer(find_best()),
    "chats_best_pass_rates": lambda *_: chat_filters.tabulate_campaign_pass_rates(find_best()),
    "chats_curve": lambda *_: few_chats.tabulate_sizes(find_best()),
    "chats_defenses": lambda *_: chat_filters.tabulate_scores(find_best()),
    "chats_filter_pairs": lambda *_: chat_filters.tabulate_pairs(),
    "chats_pass_rates": lambda *_: chat_filters.tabulate_pass_rates(),
    "chats_professions": lambda *_: few_chats.tabulate_professions(find_best()),
    "chats_stories": lambda *_: few_chats.tabulate_stories(find_best()),
    "chats_verdicts": lambda *_: few_chats.explain_verdicts(find_best()),
    "ordinary_conditions": lambda *_: few_chats.tabulate_conditions(ORDINARY),
    "ordinary_curve": lambda *_: few_chats.tabulate_sizes(ORDINARY),
    "ordinary_defenses": lambda *_: chat_filters.tabulate_scores(ORDINARY),
    "ordinary_examples": lambda *_: few_chats.tabulate_examples(ORDINARY),
    "ordinary_professions": lambda *_: few_chats.tabulate_professions(ORDINARY),
    "ordinary_rows": lambda *_: few_chats.tabulate_rows(ORDINARY),
    "ordinary_stories": lambda *_: few_chats.tabulate_stories(ORDINARY),
    "task_ranking": lambda *_: _join(ranking_tables.tabulate(_list_ranked(has_quality=True))),
    "task_unmeasured": lambda *_: _join(ranking_tables.tabulate_ranking(_list_ranked(has_quality=False))),
    "task_verdicts": lambda *_: _join(ranking_tables.tabulate_verdicts()),
    "task_first_seed": lambda *_: few_chats.state_first_seed(find_best()),
    "task_result": _state_task_result,
    "task_conditions": lambda *_: _tabulate_conditions(_list_composed()),
    "task_references": _state_references,
    "model_stereotypes": compare_models,
}
