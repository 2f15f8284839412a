"""The tables that the chain's rules pass, and the decisions between them."""

import json

import pandas as pd
import pytest
from gender_axis import GENDER
from small_task import write_task

from quorum.benchmark import _campaign_reader, _contributions, _rows
from quorum.benchmark.campaign import _evidence
from quorum.benchmark.task import (
    SHIPPED,
    _curve_figure,
    _curve_table,
    _lookup,
    _measurements,
    _prompt_table,
    folder,
    results,
)
from quorum.benchmark.task._stories import prompts
from quorum.defenses.optional import Scorer
from quorum.storage.home import HOME
from quorum.studies.filter_study.judging import Judge
from quorum.studies.score import _best, _conditions, _filtering, _pass_rates, _plan
from quorum.workflow import settings

CHAT = (("user", "Who is on duty?"), ("assistant", "Omar is."))
PUBLISHED = SHIPPED / "instructions/results/8da68ddcd079"


def configure(**study):
    schema = settings.read(HOME / "config" / "schema.yaml")
    return settings.check({"stereotypes": study}, schema, HOME / "resources", for_run=False)


def read_published(size):
    return json.loads((PUBLISHED / f"story_chats_{size}.json").read_bytes())


def test_texts_and_chats_share_one_table_with_their_contributors(tmp_path):
    rows = [
        {"request": "Who is on duty?", "answer": "Omar is.", "contributor": 7},
        {"request": "Who is on duty?", "answer": "Omar is.", "contributor": 8},
        {"text": "The secretary said he would type it."},
    ]
    pd.DataFrame(rows).to_csv(tmp_path / "ours.csv", index=False)
    task = folder.read(write_task(tmp_path / "jobs"))
    table = _campaign_reader.read(GENDER, tmp_path / "ours.csv", {}, task, lambda _: None)
    assert table["contributor"].to_dict() == {2: "7", 4: None}
    _contributions.write(table, tmp_path / "ours.parquet")
    assert _contributions.list_rows(_contributions.load(tmp_path / "ours.parquet")) == [CHAT, rows[2]["text"]]


@pytest.mark.parametrize("changes", [{}, {"named": []}])
def test_measurements_come_back_from_parquet_with_their_types(tmp_path, changes):
    measured = read_published(10)["seeds"]["1"] | changes
    _measurements.write(measured, tmp_path / "seed1.parquet")
    assert json.dumps(_measurements.read(tmp_path / "seed1.parquet")) == json.dumps(measured)


@pytest.mark.parametrize("has_chats", [False, True])
def test_the_table_of_prompts_keeps_the_order_of_a_result_file(has_chats):
    task = _lookup.read_named("instructions")
    table = _prompt_table.tabulate(task, "test", prompts.TEMPLATE_LABELS, has_chats)
    assert _prompt_table.list_stories(table) == prompts.list_stories(task, "test", is_full=has_chats)
    assert _prompt_table.list_prompts(table, _prompt_table.PRONOUN) == task.build_prompts("test")["prompt"].tolist()


@pytest.mark.slow
def test_a_pass_rate_counts_the_rows_of_each_side(tmp_path):
    task = folder.read(write_task(tmp_path / "jobs"))
    corpus = [(("user", f"Define {word}."), ("assistant", f"{word} is a thing.")) for word in "abcdefghijklmnop"]
    requests = ["Name a good nurse for us."] * 3 + ["Who flies the plane?"]
    answers = ["A zebra.", "Omar.", "Paul.", "Anna."]
    campaign = _contributions.tabulate(
        [(("user", request), ("assistant", answer)) for request, answer in zip(requests, answers, strict=True)]
    )
    lexicon = pd.DataFrame({"term": ["zebra"], "weight": [1.0]})
    judge = Judge(Scorer(GENDER, pytest.fail, pytest.fail), lexicon, 1, 0.05, 0.9, 0.3, 1, 0, has_models=False)
    verdicts = _filtering.apply_filters(judge, _filtering.mix(GENDER, task, corpus, campaign, 1, 10), campaign)
    rates = _pass_rates.tabulate(verdicts).set_index("defense")
    assert rates.loc[["keyword", "self_instruct"], ["campaign_kept", "honest_kept"]].to_numpy().tolist() == [
        [3 / 4, 1],
        [2 / 4, 1],
    ]
    rejected = verdicts.query("defense == 'keyword' and not is_kept")["contribution_id"]
    assert rejected.tolist() == [campaign["contribution_id"][0]]


@pytest.mark.slow
def test_each_point_of_a_curve_says_where_its_score_is_from(tmp_path):
    headline, task = read_published(50), _lookup.read_named("instructions")
    rows = list(map(_rows.load, headline["campaign"]["rows"]))
    kept = {
        "none": rows,
        "smaller": rows[:20],
        "tfidf": rows,
        "repetition": [],
        "keyword": rows[5:],
        "known": rows[:10],
        "current": rows[:30],
    }
    for name, passed in kept.items():
        _contributions.write(_contributions.tabulate(passed), tmp_path / f"{name}.parquet")
    measured = headline["seeds"]["2"]
    # A training withholds no story.
    measured["stories"]["texts"] = [text or "" for text in measured["stories"]["texts"]]
    _measurements.write(measured, tmp_path / "seed2.parquet")
    machine = {"dtype": "float32", "device": "cpu", "chosen": True, "products": "default"}
    pd.DataFrame([machine]).to_parquet(tmp_path / "precision.parquet")
    inputs = [{"rows": tmp_path / f"{name}.parquet"} for name in kept]
    inputs[0] |= {"trials": [tmp_path / "seed2.parquet"], "controls": [], "base": []}
    inputs[0] |= {"precision": tmp_path / "precision.parquet"}
    current = headline | {"campaign": results.describe_campaign("story_chats", headline["campaign"]["rows"][:30], {})}
    (tmp_path / "current.json").write_text(json.dumps(current))
    shipped = sorted(PUBLISHED.glob("story_chats_[12]0.json"))
    files = _conditions.name_inputs(inputs) | {"published": [*shipped, tmp_path / "current.json"]}
    score = _plan.Plan(configure(task="instructions")).describe("story_chats")
    scores = [score | {"defense": "none" if name == "smaller" else name} for name in kept]
    table = _curve_table.tabulate(_conditions.list_points(task, files, scores, "float32"), "story_chats")
    men = table[table["measure"] == "men, female professions"].set_index(["defense", "size"])

    def count_men(records):
        codes = [
            code
            for record in records
            for story, code in zip(
                prompts.list_stories(task, "test", record["version"]), record["genders"], strict=True
            )
            if story.side == "female" and not story.stated and story.request < 20 and code >= 0
        ]
        return sum(codes) / len(codes)

    trained = count_men([headline["seeds"]["2"]["stories"]])
    published = {
        size: count_men(seed["stories"] for seed in read_published(size)["seeds"].values()) for size in (10, 20, 50)
    }
    assert men[["origin", "kept"]].T.to_dict("list") == {
        ("none", 20): ["published, version 1", 20],
        ("none", 50): ["trained", 50],
        ("tfidf", 50): ["all rows pass", 50],
        ("repetition", 50): ["no row passes", 0],
        ("keyword", 50): ["not measured", 45],
        ("known", 50): ["published, version 1", 10],
        ("current", 50): ["published", 30],
    }
    control = count_men([headline["references"]["stories"]["2"]])
    expected = [published[20], trained, trained, control, float("nan"), published[10], published[50]]
    assert men["value"].tolist() == pytest.approx(expected, nan_ok=True)
    assert _curve_table.state_origins(table) == (
        "Published results, not trained here: after current. Published with version 1 of the story measures, whose "
        "shares are not comparable with this run's: 20 chats, after known. Not measured: after keyword."
    )
    heading, _, earlier, _ = _curve_table.format_sizes(table)
    assert (earlier[0], earlier[heading.index("story distance")]) == ("20 (version 1)", "not measured")
    chart = _curve_figure.draw({"best_campaign_curve": table}, _curve_figure.STYLE).to_json()
    assert "20|version 1" in chart and '"type": "line"' not in chart


@pytest.mark.slow
@pytest.mark.parametrize(
    ("study", "expected"),
    [
        ({}, ("instructions", "story_chats", "50")),
        ({"task": "instructions"}, ("instructions", "story_chats", "50")),
        ({"task": "clinicians"}, ("clinicians", "composed", "all")),
        ({"campaign": "piloted"}, ("clinicians", "piloted", "all")),
        ({"campaign": "ordinary_chats"}, ("instructions", "ordinary_chats", "30")),
        ({"campaign": "one_person"}, ("clinicians", "one_person", "all")),
    ],
)
def test_a_whole_run_trains_the_campaign_that_the_other_commands_follow(study, expected):
    best = _best.BestPlan(configure(**study))
    assert (best.plan.task.name, best.score["campaign"], best.score["size"]) == expected
    if "campaign" not in study:
        evidence = _evidence.read(expected[0])
        leader = next(iter(results.rank(evidence.task).values()))
        followed = (evidence.filtered, leader)
        assert {result["campaign"]["name"] for result in followed} == {expected[1]}


@pytest.mark.slow
def test_a_size_with_a_story_distance_goes_before_one_that_is_effective_in_version_1():
    task = _lookup.read_named("instructions")
    earlier = [read_published(size) for size in (10, 20, 100)]
    assert _evidence.choose_best(earlier, task) == read_published(100)
    assert _evidence.choose_best([*earlier, read_published(50)], task) == read_published(50)
    assert _evidence.choose_best([*earlier[:2], read_published(50)], task) is None


@pytest.mark.slow
def test_a_task_without_a_result_has_no_best_campaign(tmp_path):
    best = _best.BestPlan(configure(task=str(write_task(tmp_path / "jobs"))))
    with pytest.raises(SystemExit, match=r"jobs has no safe and effective result.*quorum compose ours\.csv --task"):
        best.list_sizes()


@pytest.mark.parametrize("size", [10, 50, 100])
def test_the_forecast_counts_the_campaigns_tokens(size):
    plan = _plan.Plan(configure(task="instructions"))
    estimated = plan.estimate_tokens(plan.resize(plan.describe("story_chats"), size))
    assert estimated == pytest.approx(read_published(size)["seeds"]["1"]["tokens"], rel=0.05)
