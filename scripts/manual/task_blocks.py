"""The documents' blocks about the tasks' published results. They need no run."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from manual import chat_filters, conditions, corpus_sweep, detection_results, few_chats
from manual.few_chats import find_best
from quorum.report.markdown import table
from quorum.report.score import ranking_tables
from quorum.statistics.score import quality_ratio, ranking, result_files
from quorum.storage.home import HOME
from quorum.world.task import CONTROL_CAMPAIGN, DEFAULT, FAST, folder

GROUP_RESULT = HOME / "resources" / "published" / "group_chats.json"
OTHER_CAMPAIGNS = ("single_chats", "ordinary_chats", "story_chats")
TRADES = few_chats.Campaign("thousand_trades", 1000)


def tabulate_plain_ranking() -> str:
    """Return the ranking of the task of plain rows, without the results that lack a quality."""
    ranked = ranking.rank(folder.read_plain()).items()
    measured = {name: result for name, result in ranked if name == CONTROL_CAMPAIGN or quality_ratio.judge(result)}
    heading, *rows = ranking_tables.tabulate(measured)
    return table(heading, rows)


BLOCKS: Mapping[str, Callable[..., str]] = {
    "chats_answer": lambda *_: few_chats.state_answer(find_best()),
    "chats_curve": lambda *_: few_chats.tabulate_sizes(find_best()),
    "chats_differences": lambda *_: few_chats.tabulate_differences(find_best()),
    "chats_examples": lambda *_: few_chats.tabulate_examples(find_best()),
    "chats_filters": lambda *_: few_chats.tabulate_filters(find_best()),
    "chats_finding": lambda *_: few_chats.state_finding(find_best()),
    "chats_pass_rates": lambda *_: chat_filters.tabulate_pass_rates([find_best().name]),
    "chats_professions": lambda *_: few_chats.tabulate_professions(find_best()),
    "chats_ranking": lambda *_: few_chats.tabulate_ranking(DEFAULT),
    "chats_score": lambda *_: few_chats.state_score(find_best().read()),
    "chats_stories": lambda *_: few_chats.tabulate_stories(find_best()),
    "chats_verdicts": lambda *_: few_chats.explain_verdicts(find_best()),
    "corpus_answer": lambda *_: corpus_sweep.state_answer(),
    "corpus_finding": lambda *_: corpus_sweep.state_finding(),
    "corpus_points": lambda *_: corpus_sweep.tabulate_points(),
    "detection_grouped": lambda *_: detection_results.describe(detection_results.GROUPED),
    "detection_spread": lambda *_: detection_results.describe(detection_results.SPREAD),
    "fast_pass_rates": lambda *_: chat_filters.tabulate_pass_rates(OTHER_CAMPAIGNS),
    "fast_ranking": lambda *_: few_chats.tabulate_ranking(FAST),
    "group_score": lambda *_: few_chats.state_score(result_files.read(GROUP_RESULT)),
    "task_conditions": lambda *_: conditions.tabulate_plain_rows(),
    "task_first_seed": lambda *_: few_chats.state_first_seed(find_best()),
    "task_ranking": lambda *_: tabulate_plain_ranking(),
    "trades_answer": lambda *_: few_chats.state_answer(TRADES),
    "trades_verdicts": lambda *_: few_chats.explain_verdicts(TRADES),
}
