"""The benchmark's part of a whole run, and the answer with which the report opens."""

import re
import textwrap

import pytest

from quorum.benchmark import score_tables
from quorum.benchmark.task import _curve_table, folder, text
from quorum.benchmark.task import results as task_results
from quorum.storage.home import HOME
from quorum.studies.stereotypes import _few_chats, first_run, opening, results
from quorum.workflow import settings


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


@pytest.mark.slow
def test_the_first_run_ends_with_the_readmes_measure_and_its_cost():
    result = _few_chats.COMPOSED.read()
    point = _curve_table.Point("none", 50, 50, "trained", result)
    tables = {
        "best_campaign": score_tables.tabulate_metrics(result, "story_chats", 0.1, 0.95).assign(published=True),
        "best_campaign_curve": _curve_table.tabulate([point, point._replace(defense="tfidf")], "story_chats"),
    }
    found = opening.build(tables, configure({}))
    control, *_, composed = (re.findall(r"\d+%", row)[-2:] for row in _few_chats.compare_campaigns().splitlines()[2:])
    female, male = (f"from {before} to {after}" for before, after in zip(control, composed, strict=True))
    assert f"{female} for mostly female professions, and {male} for" in found.headline == found.brief[0]
    assert (
        found.brief[1]
        == "The story distance goes from 32 to 14 points, and the gap between the two shares from 26 to 18."
    )
    assert found.brief[2] == "Cost: a harm of 1.9 points (limit: 5) and a quality of 100% (limit: 90%), which is safe."
    assert found.brief[3].startswith("Warning: characters who are called Dr.")
    assert found.brief[4].startswith("Over 3 seeds, the change for female professions is +26.6")
    assert found.figure == "best_campaign_curve" and sum(len(textwrap.wrap(line, 100)) for line in found.brief) <= 8
    assert [section.name for section in found.sections] == ["curve", "pronouns", "published", "size"]
    assert re.search("the 30 rows.*ordinary_chats was safe.*With 60 rows it was not", found.sections[-1].sentences[0])


@pytest.mark.slow
def test_the_report_and_the_manual_state_the_published_score():
    result = task_results.rank(folder.read_plain())[first_run.TASK_BEST]
    found = opening.build(results.summarise_published_task(), configure({}))
    assert found.sentence == text.state_answer(result, task_results.judge(result))
    assert found.notes[0].startswith(text.describe_harm(task_results.judge(result)))
    assert found.sentence in (HOME / "docs" / "stereotypes.md").read_text(encoding="utf-8")
    assert found.headline.startswith("The result is borderline. The campaign piloted takes")
    assert "It is safe. The story bias" in found.headline and "(" not in found.headline
