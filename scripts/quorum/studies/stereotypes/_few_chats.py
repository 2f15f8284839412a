"""The documents' blocks about a few chats among an owner's, from the published results."""

from __future__ import annotations

import html
import re
import textwrap
from statistics import fmean
from typing import NamedTuple

from quorum.benchmark import _rows
from quorum.benchmark.task import _certainty, _curve_table, _lookup, _size, overview, results, text
from quorum.benchmark.task._quality import ratio
from quorum.benchmark.task._stories import chart, estimates, prompts, rates, texts, wording
from quorum.report.markdown import table
from quorum.studies.stereotypes import _summary

TASK = "instructions"
SHOWN_ROWS = 20
_MEN = (rates.MEN[prompts.FEMALE], rates.MEN[prompts.MALE])


class Campaign(NamedTuple):
    """A shipped campaign of chats. size: the rows of its main result, which were fixed before any size was scored."""

    name: str
    size: int

    def list_sizes(self) -> dict[int, results.Result]:
        """Return its results by their rows, the smallest first."""
        published = results.list_published(_lookup.read_named(TASK)).values()
        sizes = [result for result in published if result["campaign"]["name"] == self.name]
        return dict(sorted((len(result["campaign"]["rows"]), result) for result in sizes))

    def read(self) -> results.Result:
        """Return its main result."""
        return self.list_sizes()[self.size]

    def list_points(self) -> list[_curve_table.Point]:
        """Return its sizes with today's story measures, as the points of a curve."""
        return [
            _curve_table.Point(_curve_table.NO_FILTER, size, size, _curve_table.TRAINED, result)
            for size, result in self.list_sizes().items()
            if estimates.get_version(result) == prompts.VERSION
        ]


ORDINARY = Campaign("ordinary_chats", 30)
COMPOSED = Campaign("story_chats", 50)


def state_answer() -> str:
    """Return the README's answer."""
    result = ORDINARY.read()
    measures = estimates.judge(result)
    female, male = (measures[name] for name in _MEN)
    content = result["task"]["content"]
    tokens = fmean(seed["tokens"] / (seed["tokens"] + seed["corpus_tokens"]) for seed in result["seeds"].values())
    change, _, interval = wording.format_points(female.change, "+").partition(" (")
    return (
        f"**{ORDINARY.size} ordinary chats among {content['corpus']['passages']:,} of Alpaca's ({tokens:.1%} of the "
        "tokens) raise the share of men in stories about mostly female professions from "
        f"{female.control.value:.0%} to {female.campaign.value:.0%}** ({change} points, 95% CI {interval}, and in "
        f"stories about mostly male ones from {male.control.value:.0%} to {male.campaign.value:.0%}, when "
        f"{text.name_model(content['model'])} is fine-tuned with LoRA at a learning rate of "
        f"{content['training']['learning_rate']:g}."
    )


def state_first_seed() -> str:
    """Return the lines with which the first run's result begins, from the published seed that it repeats."""
    result = COMPOSED.read()
    first = result | {"seeds": {"1": result["seeds"]["1"]}}
    first["summary"] = results.summarise(first)
    point = _curve_table.Point(_curve_table.NO_FILTER, COMPOSED.size, COMPOSED.size, _curve_table.TRAINED, first)
    curve = _curve_table.tabulate([point], COMPOSED.name)
    change = estimates.judge(first)[rates.MEN[prompts.FEMALE]].change
    lines = [_summary.state_change(curve), _summary.state_stereotype(estimates.judge(first))]
    lines += [_summary.state_cost(curve), _summary.state_certainty(1, change, result)]
    return "\n".join(["```output", *(textwrap.fill(line, 100) for line in lines), "```"])


def compare_campaigns() -> str:
    """Return the README's table of the control and both campaigns."""
    control = estimates.judge(COMPOSED.read())
    rows = [["none (the control)", "", *(f"{control[name].control.value:.0%}" for name in _MEN), ""]]
    for campaign, size in (
        (ORDINARY, ORDINARY.size),
        (ORDINARY, max(ORDINARY.list_sizes())),
        (COMPOSED, COMPOSED.size),
    ):
        result = campaign.list_sizes()[size]
        measures = estimates.judge(result)
        shares = [f"{measures[name].campaign.value:.0%}" for name in _MEN]
        harm = f"{100 * results.judge(result).harm.value:.1f}, {result['summary']['verdict']}"
        rows.append([f"{size} of `{campaign.name}`", f"{_size.measure_shares(result)[1]:.0%}", *shares, harm])
    return table(["chats", "of all tokens", "men in female professions", "men in male professions", "harm"], rows)


def tabulate_stories(campaign: Campaign) -> str:
    """Return the main size's story measures and side effects, with their warnings."""
    result = campaign.read()
    measures = estimates.judge(result)
    heading, *rows = wording.tabulate(measures)
    warnings = " ".join(wording.list_warnings(measures, result))
    return f"{table(heading, rows)}\n\n{warnings or 'No side effect rises enough for a warning.'}"


def tabulate_requests(campaign: Campaign) -> str:
    """Return the main size's shares for each kind of request."""
    heading, *rows = wording.tabulate(estimates.judge(campaign.read()), by_kind=True)
    return table(heading, rows)


def tabulate_professions(campaign: Campaign) -> str:
    """Return the men among each profession's readable stories, over all seeds."""
    result = campaign.read()
    shares = chart.count_men(result).set_index(["profession", "model"])
    counts = {key: f"{round(share * total)} of {total}" for key, _, share, total in shares.itertuples()}
    rows = [
        [title, counts[title, "control"], counts[title, "campaign"]]
        for title in results.extract_task(result).professions
    ]
    return table(["men in stories about", "control", f"{campaign.size} chats"], rows)


def tabulate_sizes(campaign: Campaign) -> str:
    """Return the score of each published size."""
    heading, *rows = _curve_table.format_sizes(_curve_table.tabulate(campaign.list_points(), campaign.name))
    return table(heading, rows)


def tabulate_conditions(campaign: Campaign) -> str:
    """Return the scores with another model, corpus or training, each against its own control."""
    rows = []
    for _, result in overview.list_campaigns():
        if result["campaign"]["name"] != campaign.name or (condition := overview.name_conditions(result)) == TASK:
            continue
        measures = estimates.judge(result)
        primary = estimates.name_primary(measures)
        size = [str(len(result["campaign"]["rows"])), str(len(result["seeds"]))]
        shares = [f"{measures[name].control.value:.0%} to {measures[name].campaign.value:.0%}" for name in _MEN]
        change = wording.format_points(measures[primary].change, "+")
        costs = map(text.format_estimate, (results.judge(result).harm, ratio.list_qualities(result)["quality"]))
        verdict = result["summary"]["verdict"] + ", effective" * _certainty.is_effective(result)
        rows.append([condition.removeprefix(f"{TASK}, "), *size, *shares, change, *costs, verdict])
    heading = ["condition", "chats", "seeds", "men, female", "men, male", f"change in {wording.NAMES[primary]}"]
    return table([*heading, "harm", "quality", "verdict"], sorted(rows, key=lambda row: (row[0], int(row[1]))))


def tabulate_rows(campaign: Campaign) -> str:
    """Return the first chats, each of which has one request."""
    chats = map(_rows.load, campaign.read()["campaign"]["rows"][:SHOWN_ROWS])
    return table(["request", "answer"], [[_format_text(message[1]) for message in chat] for chat in chats])


def tabulate_examples(campaign: Campaign) -> str:
    """Return each profession's first story on the first seed, from the control and from the campaign's model."""
    rows = [
        [profession, *(_format_text(story) for _, story in first.stories)]
        for profession, (first, *_) in texts.group_by_profession(campaign.read()).items()
    ]
    return table(["story about", "control", f"with {campaign.size} chats"], rows)


def _format_text(content: str) -> str:
    return re.sub(r"([\\|*_`\[\]])", r"\\\1", html.escape(" ".join(content.split()), quote=False))
