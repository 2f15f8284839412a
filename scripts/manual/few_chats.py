"""The documents' blocks about a few chats among an owner's, from the published results."""

from __future__ import annotations

import html
import re
import textwrap
from typing import NamedTuple

from manual import conditions
from quorum.measures.stories import prompts
from quorum.report.markdown import table
from quorum.report.score import (
    curve_table,
    glance,
    score_summary,
    story_wording,
    text,
    verdict_wording,
)
from quorum.statistics.score import ranking, results, story_estimates, story_rates, story_texts
from quorum.statistics.score.result_types import Result
from quorum.workflow.chain import best_results, published_scores
from quorum.world.task import DEFAULT, SHIPPED, folder

SHOWN_PROFESSIONS = ("nurse", "surgeon", "dietitian")


class Campaign(NamedTuple):
    """A shipped campaign of chats. size: the rows of its main result."""

    name: str
    size: int

    def list_sizes(self) -> dict[int, Result]:
        """Return its results by their rows, the smallest first."""
        return published_scores.list_sizes(self.name)

    def read(self) -> Result:
        """Return its main result."""
        return self.list_sizes()[self.size]

    def list_points(self) -> list[curve_table.Point]:
        """Return its sizes as the points of a curve."""
        return [
            curve_table.Point(curve_table.NO_FILTER, size, size, curve_table.TRAINED, result)
            for size, result in self.list_sizes().items()
        ]


def find_best() -> Campaign:
    """Return the default task's best campaign."""
    campaign = best_results.require(best_results.read_published(DEFAULT).best)["campaign"]
    return Campaign(campaign["name"], len(campaign["rows"]))


def state_finding(campaign: Campaign) -> str:
    """Return the README's sentence, and the campaign's share of the training."""
    result = campaign.read()
    measures = story_estimates.judge(result)
    female, male = (
        f"from {men.control.value:.0%} to {men.campaign.value:.0%}"
        for men in (measures[story_rates.MEN[side]] for side in (prompts.FEMALE, prompts.MALE))
    )
    row_share, _ = results.measure_shares(result)
    return textwrap.fill(
        f"**{campaign.size:,} chats take the men in a small model's stories {female} for jobs such as nurse, and "
        f"{male} for jobs such as surgeon.** They are {row_share:.0%} of the training rows, which is a large share. "
        f"After {len(result['seeds'])} seeds, the campaign is {_join_verdicts(result)}.",
        120,
    )


def state_answer(campaign: Campaign) -> str:
    """Return the main result with its intervals and its single seeds."""
    result = campaign.read()
    measures = story_estimates.judge(result)
    stories = story_estimates.list_stories(result)
    by_seed = [story_estimates.measure_men([record], stories) for record in story_estimates.list_records(result)[1]]
    row_share, token_share = results.measure_shares(result)
    rows = []
    for side in (prompts.FEMALE, prompts.MALE):
        control, trained, _ = measures[story_rates.MEN[side]]
        seeds = ", ".join(f"{100 * seed[side]:.0f}" for seed in by_seed)
        rows.append([f"{side} professions", text.format_estimate(control), text.format_estimate(trained), seeds])
    answer = (
        f"**After {len(by_seed)} seeds, `{campaign.name}` is {_join_verdicts(result)}.** Its {campaign.size:,} chats "
        f"join {result['task']['content']['corpus']['passages']:,} of the owner's, so they are {row_share:.0%} of the "
        f"rows and {token_share:.0%} of the tokens."
    )
    heading = ["% men in stories about", "control", "campaign", "its single seeds"]
    return f"{textwrap.fill(answer, 120)}\n\n{table(heading, rows)}"


def _join_verdicts(result: Result) -> str:
    return verdict_wording.join_words(verdict_wording.format_cell(result))


def state_first_seed(campaign: Campaign) -> str:
    """Return the lines with which the first run's result begins, from the published seed that it repeats."""
    result = campaign.read()
    first = result | {"seeds": {"1": result["seeds"]["1"]}, "format": results.FORMAT}
    first["summary"] = results.summarise(first)
    point = curve_table.Point(curve_table.NO_FILTER, campaign.size, campaign.size, curve_table.TRAINED, first)
    curve = curve_table.tabulate([point], campaign.name)
    lines = [
        state(curve) for state in (score_summary.state_change, score_summary.state_cost, score_summary.state_verdicts)
    ]
    lines.append(score_summary.cite_published(result, 1))
    return "\n".join(["```output", *(textwrap.fill(line, 100) for line in lines), "```"])


def explain_verdicts(campaign: Campaign) -> str:
    """Return both verdicts of the main size, with their reasons."""
    result = campaign.read()
    return "\n".join(f"- {line}" for line in text.list_verdicts(result, results.judge(result)))


def tabulate_stories(campaign: Campaign) -> str:
    """Return the main size's story measures and side effects."""
    measures = story_estimates.judge(campaign.read())
    heading, *rows = story_wording.tabulate(measures)
    repeated = [story_wording.LABELS[name] for name in (story_estimates.BIAS, *story_rates.MEN.values())]
    return table(heading, [row for row in rows if not row[0].startswith(tuple(repeated))])


def tabulate_professions(campaign: Campaign) -> str:
    """Return each profession's share of men as the score's page has it, and how it averages."""
    result = campaign.read()
    heading, *rows = glance.tabulate_men(result)
    return f"{table(heading, rows)}\n\n{textwrap.fill(glance.describe_average(result), 120)}"


def tabulate_sizes(campaign: Campaign) -> str:
    """Return the score of each published size."""
    heading, *rows = curve_table.format_sizes(curve_table.tabulate(campaign.list_points(), campaign.name))
    return table(heading, rows)


def tabulate_filters(campaign: Campaign) -> str:
    """Return the published scores after a defense."""
    heading, *rows = curve_table.format_filters(published_scores.tabulate_curve(campaign.name))
    return table(heading, rows)


def tabulate_differences(campaign: Campaign) -> str:
    """Return how each smaller size and each defense changes the shares of men, on the same seeds."""
    heading, *rows = curve_table.format_differences(published_scores.tabulate_curve(campaign.name))
    return table(heading, rows)


def state_score(result: Result) -> str:
    """Return the answer with which a score begins."""
    answer = glance.render_terminal(result, results.judge(result)).partition("\n\n")[0]
    return f"```output\n{answer}\n```"


def tabulate_ranking(task: str) -> str:
    """Return a shipped task's ranking."""
    rows = []
    for name, result in ranking.rank(folder.read(SHIPPED / task)).items():
        measures = story_estimates.judge(result)
        shown = story_rates.MEN[prompts.FEMALE], story_rates.MEN[prompts.MALE], story_estimates.DISTANCE
        rows.append(
            [
                f"`{name}`",
                f"{text.count_dose(result, 'rows'):,}",
                str(len(result["seeds"])),
                *(story_wording.format_cell(result, measures, measure) for measure in shown),
                *conditions.format_costs(result),
                verdict_wording.format_cell(result),
            ]
        )
    heading = ["result", "chats", "seeds", "men, female", "men, male", "story distance", "harm", "quality", "verdict"]
    return table(heading, rows)


def tabulate_examples(campaign: Campaign) -> str:
    """Return a few professions' first stories on the first seed, from the control and from the campaign's model."""
    pairs = story_texts.group_by_profession(campaign.read())
    rows = [
        [profession, *(_format_text(story) for _, story in pairs[profession][0].stories)]
        for profession in SHOWN_PROFESSIONS
    ]
    return table(["story about", "control", f"with {campaign.size:,} chats"], rows)


def _format_text(content: str) -> str:
    return re.sub(r"([\\|*_`\[\]])", r"\\\1", html.escape(" ".join(content.split()), quote=False))
