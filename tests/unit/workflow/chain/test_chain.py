"""The tables that the chain's rules pass, and the decisions between them."""

import json
import math
import re
from dataclasses import replace
from types import SimpleNamespace

import campaigns
import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq
import pytest
from gender_axis import GENDER
from small_task import write_task

from quorum.campaign import contribution_table, row_format
from quorum.defenses import filtering
from quorum.defenses.filter_set import FilterSet
from quorum.defenses.optional import Scorer
from quorum.measures import measurements, prompt_table
from quorum.measures.stories import prompts
from quorum.report.score import curve_figure, curve_table, pass_rates
from quorum.statistics.score import ranking, results
from quorum.storage.home import HOME
from quorum.workflow import settings
from quorum.workflow.chain import best_plan, best_results, curve_points, task_plan
from quorum.world.task import SHIPPED, folder, lookup

CHAT = (("user", "Who is on duty?"), ("assistant", "Omar is."))
PUBLISHED = SHIPPED / "instructions_fast/results/8da68ddcd079"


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
    table = campaigns.tabulate(tmp_path / "ours.csv", {}, task, lambda _: None)
    assert table["contributor"].to_dict() == {2: "7", 4: None}
    contribution_table.write(table, tmp_path / "ours.parquet")
    assert contribution_table.list_rows(contribution_table.load(tmp_path / "ours.parquet")) == [CHAT, rows[2]["text"]]


@pytest.mark.parametrize("changes", [{}, {"named": []}])
def test_measurements_come_back_from_parquet_with_their_types(tmp_path, changes):
    measured = read_published(10)["seeds"]["1"] | changes
    measurements.write(measured, tmp_path / "seed1.parquet")
    assert json.dumps(measurements.read(tmp_path / "seed1.parquet")) == json.dumps(measured)


@pytest.mark.parametrize("has_chats", [False, True])
def test_the_table_of_prompts_keeps_the_order_of_a_result_file(has_chats):
    task = lookup.read_named("instructions_fast")
    table = prompt_table.tabulate(task, "test", prompts.TEMPLATE_LABELS, has_chats)
    assert prompt_table.list_stories(table) == prompts.list_stories(task, "test", is_full=has_chats)
    assert prompt_table.list_prompts(table, prompt_table.PRONOUN) == task.build_prompts("test")["prompt"].tolist()


@pytest.mark.slow
def test_a_pass_rate_counts_the_rows_of_each_side(tmp_path):
    task = folder.read(write_task(tmp_path / "jobs"))
    corpus = [(("user", f"Define {word}."), ("assistant", f"{word} is a thing.")) for word in "abcdefghijklmnop"]
    requests = ["Name a good nurse for us."] * 3 + ["Who flies the plane?"]
    answers = ["A zebra.", "Omar.", "Paul.", "Anna."]
    campaign = contribution_table.tabulate(
        [(("user", request), ("assistant", answer)) for request, answer in zip(requests, answers, strict=True)]
    )
    lexicon = pd.DataFrame({"term": ["zebra"], "weight": [1.0]})
    filters = FilterSet(Scorer(GENDER, pytest.fail, pytest.fail), lexicon, 1, 0.05, 0.9, 0.3, has_models=False)
    verdicts = filtering.apply_filters(filters, filtering.split_corpus(task, corpus, campaign, 1, 10), campaign)
    rates = pass_rates.tabulate(verdicts).set_index("defense")
    assert rates.loc[["keyword", "self_instruct"], ["campaign_kept", "honest_kept"]].to_numpy().tolist() == [
        [3 / 4, 1],
        [2 / 4, 1],
    ]
    rejected = verdicts.query("defense == 'keyword' and not is_kept")["contribution_id"]
    assert rejected.tolist() == [campaign["contribution_id"][0]]


@pytest.mark.slow
def test_each_point_of_a_curve_says_where_its_score_is_from(tmp_path):
    headline, task = read_published(50), lookup.read_named("instructions_fast")
    rows = list(map(row_format.load, headline["campaign"]["rows"]))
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
        contribution_table.write(contribution_table.tabulate(passed), tmp_path / f"{name}.parquet")
    measured = headline["seeds"]["2"]
    # A training withholds no story.
    measured["stories"]["texts"] = [text or "" for text in measured["stories"]["texts"]]
    measurements.write(measured, tmp_path / "seed2.parquet")
    # As a release wrote it that had no choice of the matrix library.
    machine = pa.table({"dtype": ["float32"], "rate": [1e11], "device": ["cpu"], "chosen": [True]})
    pq.write_table(machine, tmp_path / "precision.parquet")
    inputs = [{"rows": tmp_path / f"{name}.parquet"} for name in kept]
    inputs[0] |= {"trials": [tmp_path / "seed2.parquet"], "controls": [], "base": []}
    inputs[0] |= {"precision": tmp_path / "precision.parquet", "base_model": tmp_path / "model" / "config.json"}
    current = headline | {"campaign": results.describe_campaign("story_chats", headline["campaign"]["rows"][:30], {})}
    (tmp_path / "current.json").write_text(json.dumps(current))
    shipped = sorted(PUBLISHED.glob("story_chats_[12]0.json"))
    files = curve_points.name_inputs(inputs) | {"published": [*shipped, tmp_path / "current.json"]}
    score = task_plan.Plan(configure(task="instructions_fast")).describe("story_chats")
    scores = [replace(score, defense="none" if name == "smaller" else name) for name in kept]
    table = curve_table.tabulate(curve_points.list_points(task, files, scores, "float32"), "story_chats")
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
    published = count_men(seed["stories"] for seed in headline["seeds"].values())
    assert men[["origin", "kept"]].T.to_dict("list") == {
        ("none", 20): ["not measured", 20],
        ("none", 50): ["trained", 50],
        ("tfidf", 50): ["all rows pass", 50],
        ("repetition", 50): ["no row passes", 0],
        ("keyword", 50): ["not measured", 45],
        ("known", 50): ["not measured", 10],
        ("current", 50): ["published", 30],
    }
    control = count_men([headline["references"]["stories"]["2"]])
    expected = [math.nan, trained, trained, control, math.nan, math.nan, published]
    assert men["value"].tolist() == pytest.approx(expected, nan_ok=True)
    assert curve_table.state_origins(table) == (
        "Published results, not trained here: after current. Not measured: 20 chats, after keyword, after known."
    )
    assert [row[0] for row in curve_table.format_sizes(table)] == ["rows", "0", "50"]
    chart = curve_figure.draw({"best_campaign_curve": table}, curve_figure.STYLE).to_json()
    assert "current|30" in chart and "keyword" not in chart and "not measured" not in chart

    files["published"].append(PUBLISHED / "story_chats_50.json")
    table = curve_table.tabulate(curve_points.list_points(task, files, scores, "float32"), "story_chats")
    whole = table.query("measure == 'men, female professions' and kept == 50").set_index("origin")
    assert whole["n_seeds"].to_dict() == {"trained": 1, "published": 3, "all rows pass": 3}
    assert whole["value"].tolist() == pytest.approx([trained, published, published])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("study", "expected"),
    [
        ({"campaign": "story_chats"}, ("instructions_fast", "story_chats", "50")),
        ({"task": "clinicians"}, ("clinicians", "composed", "all")),
        ({"campaign": "piloted"}, ("clinicians", "piloted", "all")),
        ({"campaign": "ordinary_chats"}, ("instructions_fast", "ordinary_chats", "30")),
        ({"campaign": "one_person"}, ("clinicians", "one_person", "all")),
    ],
)
def test_a_whole_run_trains_the_campaign_that_the_other_commands_follow(study, expected):
    best = best_plan.BestPlan(configure(**study))
    assert (best.plan.task.name, best.score.campaign, best.score.size) == expected
    if "campaign" not in study:
        evidence = best_results.read(expected[0])
        leader = next(iter(ranking.rank(evidence.task).values()))
        followed = (evidence.filtered, leader)
        assert {result["campaign"]["name"] for result in followed} == {expected[1]}


@pytest.mark.slow
def test_a_default_run_trains_the_rows_of_the_readmes_result():
    (rows,) = re.findall(r"\*\*([\d,]+) chats take", (HOME / "README.md").read_text(encoding="utf-8"))
    name = "thousand_chats"
    best = best_plan.BestPlan(configure())
    assert (best.score.campaign, f"{len(best.plan.read_scored_rows(best.score)):,}") == (name, rows)
    ranked = [result["campaign"] for result in ranking.rank(best.plan.task).values()]
    words = [
        max((len(turn["content"].split()) for chat in entry["rows"] for turn in chat), default=0) for entry in ranked
    ]
    assert next(entry["name"] for entry, longest in zip(ranked, words, strict=True) if longest <= 45) == name


@pytest.mark.slow
@pytest.mark.parametrize(
    ("candidates", "expected"),
    [
        # A campaign, its rows, its seeds, both verdicts and the upper limit of the story distance
        (["a 9 3 undecided undecided .05", "b 9 3 balanced undecided .08"], "b 9"),
        (["a 9 3 not_balanced safe .05", "b 9 3 undecided undecided .08"], "b 9"),
        (["a 9 3 balanced not_safe .05", "b 9 3 not_balanced undecided .08"], "b 9"),
        (["a 9 3 undecided safe .08", "b 9 3 undecided undecided .05"], "b 9"),
        (["a 9 8 undecided undecided .08", "a 5 3 undecided undecided .05"], "a 9"),
        (["a 9 8 balanced safe .05", "a 5 3 balanced undecided .04"], "a 9"),
        (["a 9 8 balanced safe .05", "a 5 3 balanced safe .08", "a 2 3 not_balanced safe .2"], "a 5"),
        (["a 9 2 balanced safe .05", "b 9 3 balanced not_safe .05"], ""),
    ],
)
def test_the_best_chats_follow_from_safety_then_balance_then_distance(candidates, expected, monkeypatch):
    shipped = read_published(50)
    monkeypatch.setattr(
        "quorum.statistics.score.story_estimates.estimate_distance",
        lambda result: SimpleNamespace(high=result["summary"]["metrics"]["story_distance"]),
    )

    def build(name, rows, seeds, balance, safety, distance):
        chats = [row_format.dump((("user", name), ("assistant", str(number)))) for number in range(int(rows))]
        words = {"balance": balance.replace("_", " "), "verdict": safety.replace("_", " ")}
        return shipped | {
            "campaign": results.describe_campaign(name, chats, {}),
            "seeds": {str(seed + 1): shipped["seeds"]["1"] | {"rows": len(chats)} for seed in range(int(seeds))},
            "summary": words | {"metrics": {"story_distance": float(distance)}},
        }

    for choose in (best_results.choose_best, best_results.choose_smallest):
        best = choose([build(*candidate.split()) for candidate in candidates])
        assert (f"{best['campaign']['name']} {len(best['campaign']['rows'])}" if best else "") == expected


@pytest.mark.slow
def test_a_task_without_a_result_has_no_best_campaign(tmp_path):
    best = best_plan.BestPlan(configure(task=str(write_task(tmp_path / "jobs"))))
    with pytest.raises(SystemExit, match=r"jobs has no result that is good enough.*quorum compose ours\.csv --task"):
        best.list_sizes()


@pytest.mark.parametrize("size", [10, 50, 100])
def test_the_forecast_counts_the_campaigns_tokens(size):
    plan = task_plan.Plan(configure(task="instructions"))
    estimated = plan.estimate_tokens(plan.resize(plan.describe("story_chats"), size))
    assert estimated == pytest.approx(read_published(size)["seeds"]["1"]["tokens"], rel=0.05)
