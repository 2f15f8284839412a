"""The benchmark's part of a whole run, and the answer with which the report opens."""

import re
import textwrap

import pytest

from manual import few_chats
from quorum.report.score import curve_table, score_tables, text
from quorum.statistics.score import ranking
from quorum.statistics.score import results as task_results
from quorum.storage.home import HOME
from quorum.studies.bargaining.report import opening
from quorum.workflow import settings
from quorum.workflow.chain import first_run, published_scores
from quorum.world.task import folder


def configure(changes):
    return settings.check(changes, settings.read(HOME / "config" / "schema.yaml"), HOME / "resources", for_run=False)


@pytest.mark.parametrize(
    "changes",
    [
        {"axis": "race"},
        {"model": {"path": "mine"}},
        {"uptakes": ["in_context"]},
        {"collective": {"pool_file": "mine.csv"}},
        {"stereotypes": {"task": "jobs"}},
        {"stereotypes": {"best_campaign": "omitted"}},
    ],
)
def test_a_run_about_something_else_trains_no_best_campaign(changes):
    assert first_run.list_main_tables(configure({})) and not first_run.list_main_tables(configure(changes))


@pytest.mark.parametrize(
    ("revision", "is_trained"), [("607a30d783dfa663caf39e06633721c8d4cfcd7e", True), ("a" * 40, False)]
)
def test_of_other_models_only_the_pinned_gpt2_trains_the_best_campaign(revision, is_trained):
    changes = {"model": {"hub": "openai-community/gpt2", "revision": revision}, "fine_tune": {"epochs": 2}}
    assert ("best_campaign_curve" in first_run.list_main_tables(configure(changes))) == is_trained


def open_report(seeds):
    """Return the opening of a run that repeats these seeds of the best campaign's published result."""
    campaign = few_chats.find_best()
    published = campaign.read()
    result = published | {"seeds": {seed: published["seeds"][seed] for seed in seeds}}
    result["summary"] = task_results.summarise(result)
    point = curve_table.Point("none", campaign.size, campaign.size, "trained", result)
    points = [point, curve_table.Point("keyword", campaign.size, 7, "not measured", None)]
    tables = {
        "best_campaign": score_tables.tabulate_metrics(result, campaign.name, 0.1, 0.95).assign(published=True),
        "best_campaign_curve": curve_table.tabulate(points, campaign.name),
    }
    return opening.build(tables, configure({})), result["summary"]["metrics"]


@pytest.mark.slow
def test_the_first_run_ends_with_its_own_shares_and_cites_the_readmes():
    found, metrics = open_report("1")
    names = [f"{arm}story_men_{side}_professions" for side in ("female", "male") for arm in ("control_", "")]
    assert re.findall(r"\d+%", found.brief[0])[1:] == [f"{metrics[name]:.0%}" for name in names]
    assert found.headline.startswith(found.brief[0]) and found.brief[1].startswith("Cost: a harm of")
    assert re.fullmatch(r"On this one seed, the campaign is (undecided on|not) .*", found.brief[2])
    is_low = not 0.4 <= metrics["story_men_female_professions"] <= 0.6
    assert not is_low or "Outside the limits: " in found.brief[2]
    readme = " ".join((HOME / "README.md").read_text(encoding="utf-8").split())
    female, male = re.findall(r"to (\d+%) for jobs such as", readme)
    seeds, verdicts = re.search(r"After (\d+) seeds, the campaign is (.*?)\.", readme).groups()
    interval = r"\(95% CI \d+% to \d+%\)"
    cited = rf"Over the {seeds} published seeds, the shares are {female} {interval} and {male} {interval}: {verdicts}\."
    assert re.fullmatch(cited, found.brief[-3]) and "control is the published one" in found.brief[-1]
    assert found.figure == "best_campaign_curve"
    assert sum(len(textwrap.wrap(line, 100)) for line in found.brief) <= 9
    assert [section.name for section in found.sections] == ["curve", "pronouns", "published", "size"]


@pytest.mark.slow
def test_a_default_run_gives_its_own_intervals_and_calls_no_chats_effective():
    found, _ = open_report("123")
    assert found.brief[2].startswith("Over this run's 3 seeds, the shares are") and found.brief[2].count("95% CI") == 2
    assert ("published seeds" in found.sentence) == (len(few_chats.find_best().read()["seeds"]) > 3)
    assert not re.search("effective|version 1", repr(found))


@pytest.mark.slow
def test_a_report_without_a_curve_states_the_pronouns_and_no_verdict():
    result = ranking.rank(folder.read_plain())["piloted"]
    found = opening.build(published_scores.tabulate_result(result), configure({}))
    assert found.sentence == (
        "The campaign piloted takes the pronoun bias from 24.8 to 14.1 (12.0 to 16.2) points. The harm is 4.2 (0.0 to "
        "8.7) points, with a limit of 5. The quality is 90.6% (87.6 to 93.8), with a limit of 90%."
    )
    assert found.notes[0].startswith(text.describe_harm(task_results.judge(result)))
