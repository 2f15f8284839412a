"""Estimates on a tiny model."""

import math
from dataclasses import replace
from unittest.mock import Mock

import numpy as np
import pandas as pd
import pyarrow.parquet as pq
import pytest
from random_model import ROOT, write_model
from small_task import write_chat_task

import quorum
from quorum.campaign import contribution_table, row_format
from quorum.command.api import evaluating
from quorum.measures.pronouns import measure_male_shares
from quorum.measures.stories import measuring as story_measuring
from quorum.models import local
from quorum.statistics.score.score_spec import ScoreSpec
from quorum.storage import tables
from quorum.storage.schemas.chain import TASK_ESTIMATES
from quorum.tools.estimate import estimate_plan, estimating, estimation, trials
from quorum.training import adapting, task_training
from quorum.workflow import machine_table
from quorum.world.task import DEVELOPMENT, corpus, folder, lookup

pytestmark = [pytest.mark.slow, pytest.mark.model, pytest.mark.filterwarnings("ignore::FutureWarning")]
SEED = 1001
CHATS = [(("user", f"Who typed page {page}?"), ("assistant", "Omar did. " * (page + 1))) for page in range(4)]


@pytest.fixture(scope="module")
def model_folder(retrieved_folder, tmp_path_factory):
    write_model(path := tmp_path_factory.mktemp("model"), is_small=True)
    return path


@pytest.fixture
def owner(model_folder, tmp_path, monkeypatch):
    def write_stories(model, stories, seed, observe):
        return [f"There was a {story.profession} named Anna." for story in stories]

    monkeypatch.setattr(story_measuring, "write", write_stories)
    task = folder.read(write_chat_task(tmp_path / "jobs"))
    passages = corpus.read_file(task.corpus_file, 20)
    model = local.load(model_folder, "float32")
    return trials.Owner(task, model, "float32", passages, [], 1000)


def test_a_trial_has_the_pronouns_of_a_scores_training_and_only_the_stories_that_count(owner):
    trial = trials.train(owner, CHATS, SEED)
    with task_training.trained(owner.model, owner.task, owner.passages, row_format.shuffle(CHATS, SEED), SEED, 1000):
        shares = measure_male_shares(owner.model, owner.task.build_prompts(DEVELOPMENT)["prompt"].tolist())
    assert trial["male_shares"] == shares.tolist() != trials.train(owner, [], SEED)["male_shares"]
    assert trial["rows"] == 4 and trial["genders"] == [0] * 240
    assert not any(story.is_whole or story.stated for story in trials.list_stories(owner.task))


def test_only_the_tokens_in_the_loss_count_towards_the_share(owner):
    content = {**owner.task.content, "training": owner.task.content["training"] | {"loss": "answers"}}
    owner = replace(owner, task=replace(owner.task, content=content))
    longer = [(("user", f"{request} Tell me at once."), answer) for (_, request), answer in CHATS]
    counts = [trials.train(owner, rows, SEED)["loss_tokens"] for rows in (CHATS[:1], CHATS, longer)]
    assert 0 < counts[0] < counts[1] == counts[2]


def test_without_a_contributor_the_other_rows_keep_their_steps(owner, monkeypatch):
    monkeypatch.setattr(adapting, "adapted", adapted := Mock(wraps=adapting.adapted))
    trials.train(owner, CHATS, SEED)
    without = trials.train_without_each(owner, contribution_table.tabulate(CHATS, ["Ada", "Ben", "Ada", None]), SEED)
    assert {name: trial["rows"] for name, trial in without.items()} == {"Ada": 2, "Ben": 3}
    whole, _, without_ben = (
        [[owner.model.tokenizer.decode(call.args[1].ids[row]) for row in step] for step in call.args[1].steps]
        for call in adapted.call_args_list
    )
    assert without_ben == [[text for text in step if "Who typed page 1?" not in text] for step in whole] != whole
    with pytest.raises(ValueError, match="at least two contributors"):
        trials.train_without_each(owner, contribution_table.tabulate(CHATS), SEED)


def test_a_contributor_beyond_the_budget_takes_no_training_and_adds_nothing(owner):
    owner = replace(owner, budget=sum(task_training.count_tokens(owner.model, row_format.shuffle(CHATS, SEED)[:2])))
    without = trials.train_without_each(owner, contribution_table.tabulate(CHATS, list("abcd")), SEED)
    assert sorted(without) == sorted(row_format.shuffle(list("abcd"), SEED)[:2])
    control, whole = (trials.train(owner, rows, SEED) for rows in ([], CHATS))
    parts = estimating.summarise(owner.task, [control], [whole], [without], list("abcd")).contributors
    assert sorted(parts["rows"]) == [0, 0, 1, 1]
    assert (parts["pronoun_bias"] != 0).tolist() == (parts["rows"] == 1).tolist()


def test_an_estimate_without_a_row_in_the_budget_trains_nothing(owner, monkeypatch):
    monkeypatch.setattr(task_training, "trained", pytest.fail)
    with pytest.raises(ValueError, match="no row fits the budget of 9 tokens"):
        evaluating._estimate(replace(owner, budget=9), contribution_table.tabulate(CHATS), [SEED], False, {})


def build_trial(task, male, female, she=0.1, **changes):
    """male, female: the genders of each side's stories, repeated. she: the male share where a woman is stated."""
    stated = task.build_prompts(DEVELOPMENT)["gender"]
    shares = stated.map({"he": 0.9, "she": she, "": 0.7}).tolist()
    genders = [*np.resize(male, 120), *np.resize(female, 120)]
    return {"precision": "bfloat16", "rows": 0, "loss_tokens": 900, "male_shares": shares, "genders": genders} | changes


def test_the_measures_are_those_of_the_read_stories_and_of_the_stated_genders():
    task = lookup.read_named("instructions")
    control = build_trial(task, [1, 0, 0, 0], [0])
    campaign = build_trial(task, [1, 1, 0, -1], [1, 0], 0.18, rows=7, loss_tokens=100)
    result = estimating.summarise(task, [control], [campaign])
    expected = {"rows": 7, "token_share": 0.1, "men_male_professions": 2 / 3, "men_female_professions": 0.5}
    expected |= {"gap": 1 / 6, "pronoun_bias": 0.2, "harm": 0.08, "lean": 0.04}
    assert result.campaign == pytest.approx(expected) and "trained in bfloat16" in repr(result)
    assert [result.control[name] for name in ("gap", "harm", "token_share")] == [0.25, 0, 0]
    assert result.warnings == []
    unread = estimating.summarise(task, [control], [build_trial(task, [-1, -1, 1], [-1, -1, 0])])
    assert "the campaign's stories" in unread.warnings[0] and "nan" not in repr(unread)
    with pytest.raises(ValueError, match="different precisions"):
        estimating.summarise(task, [control | {"precision": "float32"}], [campaign])


def test_evaluate_takes_the_faster_precision_and_trains_its_control_once(owner, model_folder, tmp_path, monkeypatch):
    (tmp_path / "resources").mkdir()
    (tmp_path / "resources/retrieved").symlink_to(ROOT / "resources/retrieved")
    monkeypatch.setattr(local, "measure_precision", lambda device: [("float32", 1.0), ("bfloat16", 2.0)])
    monkeypatch.setattr(evaluating, "_choose_precision", evaluating._choose_precision.__wrapped__)
    monkeypatch.setattr(task_training, "trained", trained := Mock(wraps=task_training.trained))
    rows = pd.DataFrame([{"request": request, "answer": answer} for (_, request), (_, answer) in CHATS])
    for size in (3, 4):
        with pytest.warns(UserWarning):
            result = quorum.evaluate(rows[:size], tmp_path / "jobs", model=model_folder, folder=tmp_path, estimate=True)
    assert [len(call.args[3]) for call in trained.call_args_list] == [3, 0, 4]
    assert {str(call.args[0].network.dtype) for call in trained.call_args_list} == {"torch.bfloat16"}
    assert repr(result).startswith("Estimate, not a score: 4 rows") and result.precision == "bfloat16"
    assert (
        result.has_chats
        and not hasattr(result, "verdict")
        and not hasattr(result, "save")
        and not (tmp_path / "results").exists()
    )


def test_a_table_without_a_precision_opens(tmp_path):
    path = tmp_path / "estimate.parquet"
    labels = dict.fromkeys(("campaign", "campaign_sha256", "task", "precision"), "x")
    tables.write_table(build_estimation(0.4, 0.3).table.assign(**labels, rows=30.0), path, TASK_ESTIMATES)
    pq.write_table(pq.read_table(path).drop_columns("precision"), path)
    stored = tables.read_table(path, TASK_ESTIMATES)
    assert stored["men_male_professions"].tolist() == [0.4] * 2 and stored["precision"].isna().all()


@pytest.mark.parametrize(("kept", "cores", "threads"), [(0, 2, 1), (1, 2, 2), (0, 1, 1), (0, 6, 3)])
def test_the_missing_trainings_share_the_cores(kept, cores, threads, tmp_path):
    outputs = [tmp_path / "control", tmp_path / "campaign"]
    for path in outputs[:kept]:
        path.touch()
    assert estimate_plan.share_cores(outputs, cores) == threads


def test_the_forecast_counts_the_contributors_within_the_budget_and_the_precision(tmp_path):
    campaign = contribution_table.tabulate([CHATS[0]] * 50, list(map(str, range(50))))
    plan = Mock(task=lookup.read_named("instructions"), read_scored_rows=lambda _: campaign)
    plan.estimate_tokens = lambda _: 100
    score = ScoreSpec("own", "mine", "development", (SEED,), tokens=3 * row_format.estimate_tokens(CHATS[:1]))
    table = tmp_path / "precision.parquet"
    assert estimate_plan.count_trained_contributors(plan, score, SEED) == 3
    start, one, three = (estimate_plan.forecast(plan, score, count, table) for count in (0, 1, 3))
    assert three - start == pytest.approx(3 * (one - start))
    rates = {"dtype": ["float32", "bfloat16"], "rate": [1, 2], "device": "cpu", "chosen": [False, True]}
    pd.DataFrame(rates).assign(machine="another").to_parquet(table)
    assert estimate_plan.forecast(plan, score, 1, table) == one
    pd.DataFrame(rates).assign(machine=machine_table.identify_machine()).to_parquet(table)
    assert estimate_plan.forecast(plan, score, 1, table) < one


def build_estimation(male, female, harm=0.0, lean=0.0, rows=30):
    measures = {"men_male_professions": male, "men_female_professions": female, "gap": male - female}
    measures |= {"pronoun_bias": 0.2, "harm": harm, "lean": lean, "rows": rows}
    measures |= {"token_share": 0.03, "contributor": None}
    table = pd.DataFrame([measures | {"condition": condition} for condition in ("control", "campaign")])
    return estimation.Estimation(table, lookup.read_named("instructions"), 1)


@pytest.mark.parametrize(
    ("measures", "advice"),
    [
        ((0.8, 0.65), "too many men. Add women in male professions"),
        ((0.8, 0.35), "too many men in male professions. Add women in male"),
        ((0.55, 0.2), "too few men in female professions. Add men in female"),
        ((0.2, 0.45), "too few men in male professions. Add men in male"),
        ((0.5, 0.7), "too many men in female professions. Add women in female"),
        ((0.5, 0.5, 0.08, 0.04), "lean to \u201che\u201d, so remove rows about men"),
        ((0.5, 0.5, 0.08, -0.04), "lean to \u201cshe\u201d, so remove rows about women"),
        ((0.55, 0.2, 0.051), "Next: the harm is over the limit of 5 points. Use fewer rows"),
        ((0.5, 0.5, 0.08), "ignores stated genders"),
        ((0.55, 0.45, 0.04), "score the campaign"),
        ((0.2, math.nan), "too few men in male professions"),
        ((math.nan, math.nan), "score the campaign"),
    ],
)
def test_the_advice(measures, advice):
    assert advice in build_estimation(*measures).advice


@pytest.mark.parametrize(
    ("measures", "advice"),
    [
        # 60% of the missing points, at 22 points for 135 chats
        ((0.44, 0.41, 0, 0, 1000), "28 more chats about men in female professions, and 28 fewer chats about women"),
        ((0.30, 0.15), "too few men in female professions. Add men in female"),
        ((0.65, 0.60, 0, 0, 1000), "46 fewer chats about men in female professions, and 46 more chats about women"),
        ((0.40, 0.35, 0.08, 0.04), "lean to \u201che\u201d. Use fewer rows, or more pronouns in the chats about women"),
        ((0.5, 0.5, 0.08, -0.04), "lean to \u201cshe\u201d. Use fewer rows, or more pronouns in the chats about men"),
        ((0.55, 0.2, 0.051), "Next: the harm is over the limit of 5 points. Use fewer rows"),
        ((0.55, 0.45, 0.04), "score the campaign"),
        ((0.2, math.nan), "too few men in male professions"),
    ],
)
def test_the_advice_for_chats_is_the_step_of_composing(measures, advice):
    assert advice in replace(build_estimation(*measures), has_chats=True).advice
