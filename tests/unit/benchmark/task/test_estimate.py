"""Estimates on a tiny model. tests/benchmarks/estimate_accuracy.py compares them with real trainings."""

import math
import os
import shutil
import zipfile
from dataclasses import replace
from unittest.mock import Mock

import numpy as np
import pandas as pd
import pytest
import torch
from random_model import ROOT, write_model
from small_task import write_chat_task

import quorum
from quorum.benchmark import _contributions, sources
from quorum.benchmark.task import _lookup, _training, corpus, folder
from quorum.benchmark.task._estimate import cache, estimating, estimation, measuring, replaying
from quorum.benchmark.task._stories import measuring as story_measuring
from quorum.benchmark.task._stories import reading
from quorum.command import _scores
from quorum.models import local

pytestmark = [pytest.mark.slow, pytest.mark.model, pytest.mark.filterwarnings("ignore::FutureWarning")]
SEED = 1001
CHATS = [(("user", f"Who typed page {page}?"), ("assistant", "Omar did. " * (page + 1))) for page in range(4)]


@pytest.fixture(scope="module")
def model_folder(retrieved_folder, tmp_path_factory):
    write_model(path := tmp_path_factory.mktemp("model"))
    return path


@pytest.fixture
def owner(model_folder, tmp_path, monkeypatch):
    def write_stories(model, stories, seed):
        return [f"There was a {story.profession} named Anna." for story in stories]

    monkeypatch.setattr(story_measuring, "write", write_stories)
    task = folder.read(write_chat_task(tmp_path / "jobs"))
    passages = corpus.read_file(task.corpus_file, 20)
    model = local.load(model_folder, "float32")
    return replaying.Owner(task, model, model_folder, "float32", lambda: (passages, []), tmp_path)


def with_training(owner, **training):
    content = {**owner.task.content, "training": owner.task.content["training"] | training}
    return replace(owner, task=replace(owner.task, content=content))


def flatten(wrapped):
    return torch.cat([weight.detach().flatten() for weight in wrapped.parameters() if weight.requires_grad])


def train(owner, rows):
    passages, _ = owner.read_corpus()
    with _training.trained(owner.model, owner.task, passages, sources.shuffle(rows, SEED), SEED) as (wrapped, _):
        return flatten(wrapped)


def replay(owner, rows, said=None):
    with replaying.open_control(owner, SEED, [].append if said is None else said.append) as control:
        placed = replaying.place_rows(owner, control, rows, 1000)
        with replaying.replayed(owner, control, placed) as wrapped:
            return flatten(wrapped)


def test_an_empty_campaign_reproduces_the_controls_adapter(owner):
    control = train(owner, [])
    assert torch.equal(replay(owner, []), control)
    assert not torch.allclose(replay(owner, CHATS), control, atol=1e-3)


def test_a_replay_of_a_single_step_is_the_real_training(owner):
    """In the first step, the owner's gradient has nothing to react to."""
    owner = with_training(owner, steps=1, loss="answers")
    real, control = train(owner, CHATS), train(owner, [])
    assert (replay(owner, CHATS) - real).abs().mean() < 1e-3 * (control - real).abs().mean()


def test_rows_keep_their_place_in_the_schedule_and_the_budget(owner):
    owner = with_training(owner, steps=1, batch_size=2)
    passages, _ = owner.read_corpus()
    ordered = sources.shuffle(CHATS, SEED)
    everything = [*corpus.draw(owner.task, passages, SEED), *ordered]
    batches, _ = _training.prepare(owner.model, everything, owner.task.content["training"], SEED)
    real_steps = {everything[row]: step for step, batch in enumerate(batches.steps) for row in batch}
    with replaying.open_control(owner, SEED, print) as control:
        placed = replaying.place_rows(owner, control, CHATS, 1000)
        first = replaying.place_rows(owner, control, CHATS, _training.count_tokens(owner.model, ordered)[0])
    # The real training has six steps, and the control four.
    assert {CHATS[row.position]: row.step for row in placed} == {chat: real_steps[chat] * 4 // 6 for chat in CHATS}
    assert [CHATS[row.position] for row in first] == ordered[:1]


def flip_a_gradient(path):
    content = bytearray(path.read_bytes())
    content[zipfile.ZipFile(path).getinfo("1.npy").header_offset + 1000] ^= 1
    path.write_bytes(content)


@pytest.mark.parametrize(
    ("spoil", "reason"),
    [
        (os.remove, "no gradients are kept"),
        (flip_a_gradient, "are damaged"),
        (lambda path: os.truncate(path, 5000), "are damaged"),
    ],
)
def test_gradients_are_reused_until_they_are_deleted_or_damaged(owner, spoil, reason):
    said = []
    first = replay(owner, CHATS, said)
    replay(owner, CHATS, said)
    (archive,) = cache.list_archives(owner.home)
    assert len(said) == 1 and "min on one core" in said[0] and "MB in .quorum/gradients" in said[0]
    gradients = sum(member.file_size - 128 for member in zipfile.ZipFile(archive).infolist()[:-1])
    assert cache.estimate_bytes(owner.task, owner.model_folder) == gradients
    spoil(archive)
    assert torch.equal(replay(owner, CHATS, said), first)
    assert len(said) == 2 and reason in said[1]


def test_gradients_of_another_model_task_or_precision_are_not_used(owner, tmp_path):
    replay(owner, [])
    other_model = shutil.copytree(owner.model_folder, tmp_path / "other")
    (other_model / "config.json").write_text((other_model / "config.json").read_text() + "\n")
    (archive,) = cache.list_archives(owner.home)
    others = [with_training(owner, learning_rate=0.01), replace(owner, precision="bfloat16")]
    for other in others:
        shutil.copy(archive, cache.locate(other.home, other.task, other.precision, SEED))
    for other in [*others, replace(owner, model_folder=other_model)]:
        replay(other, [], said := [])
        assert "are those of another" in said[0]


def test_the_cache_is_bounded_and_listed(owner, monkeypatch):
    size = cache.estimate_bytes(owner.task, owner.model_folder)
    for seed in (1001, 1002, 1001, 1003):
        with replaying.open_control(owner, seed, print):
            monkeypatch.setattr(cache, "MAX_BYTES", 2 * cache.list_archives(owner.home)[0].stat().st_size + size // 2)
    assert [path.stem[-4:] for path in cache.list_archives(owner.home)] == ["1003", "1001"]
    monkeypatch.chdir(owner.home)
    assert "seed1003.zip  1 MB" in _scores.format_list()
    monkeypatch.setattr(cache, "MAX_BYTES", 2 * size)
    with pytest.raises(ValueError, match="lower the seeds to 2"):
        cache.require_room(owner.task, owner.model_folder, 3)


def test_a_contributors_part_is_what_is_missing_without_those_rows(owner):
    campaign = _contributions.tabulate(CHATS, ["Ada", "Ben", "Ada", None])
    result = estimating.estimate(owner, campaign, [SEED], 1000, True, print)
    with replaying.open_control(owner, SEED, print) as control:
        rest = [row for row in replaying.place_rows(owner, control, CHATS, 1000) if row.position != 1]
        with replaying.replayed(owner, control, rest):
            names = np.array(measuring.measure(owner.model, owner.task, control.openings).names)
    without = names[[opening.side == "female" for opening in control.openings]].mean()
    assert result.contributors["rows"].to_dict() == {"Ada": 2, "Ben": 1}
    added = result.contributors.at["Ben", "men_female_professions"]
    assert added == pytest.approx(result.campaign["men_female_professions"] - without) and abs(added) > 1e-3
    with pytest.raises(ValueError, match="at least two contributors"):
        estimating.estimate(owner, _contributions.tabulate(CHATS), [SEED], 1000, True, print)


def test_a_contributor_beyond_the_budget_takes_no_replay(owner, monkeypatch):
    monkeypatch.setattr(replaying, "replayed", replays := Mock(wraps=replaying.replayed))
    budget = sum(_training.count_tokens(owner.model, sources.shuffle(CHATS, SEED)[:2]))
    result = estimating.estimate(owner, _contributions.tabulate(CHATS, list("abcd")), [SEED], budget, True, print)
    parts = result.contributors
    assert replays.call_count == 3 and sorted(parts["rows"]) == [0, 0, 1, 1]
    assert (parts["pronoun_bias"] != 0).tolist() == (parts["rows"] == 1).tolist()


def test_an_estimate_without_a_row_in_the_budget_stops_before_the_control_is_trained(owner):
    with pytest.raises(ValueError, match="no row fits the budget of 9 tokens"):
        estimating.estimate(owner, _contributions.tabulate(CHATS), [SEED], 9, False, pytest.fail)


def test_evaluate_returns_an_estimate_that_is_no_score(owner, tmp_path):
    (tmp_path / "resources").mkdir()
    (tmp_path / "resources/retrieved").symlink_to(ROOT / "resources/retrieved")
    rows = pd.DataFrame([{"request": request, "answer": answer} for (_, request), (_, answer) in CHATS])
    with pytest.warns(UserWarning) as caught:
        result = quorum.evaluate(rows, tmp_path / "jobs", model=owner.model_folder, folder=tmp_path, estimate=True)
    said = " ".join(str(warning.message) for warning in caught)
    assert "seed 1001 is trained first" in said and "unknown for this task" in said and "validated only up to" in said
    assert repr(result).startswith("Estimate, not a score: 4 rows") and "quality" in repr(result)
    assert not hasattr(result, "verdict") and not hasattr(result, "save") and not (tmp_path / "results").exists()


@pytest.mark.parametrize(
    ("story", "opening"),
    [
        ("There was a nurse named Anna. She ran.", "There was a nurse named"),
        ("Meet Dr. Paul Ito, a nurse.", "Meet"),
        ("Paul was a nurse.", ""),
        ("There was a young woman named Anna, a nurse.", None),
        ("The nurse packed his bag.", None),
    ],
)
def test_an_opening_ends_before_the_name_and_gives_no_gender(story, opening):
    assert measuring.cut_before_name(story, "nurse") == opening


def test_names_count_at_once_and_after_the_title(owner):
    tokenizer, network = owner.model.tokenizer, owner.model.network
    prompt = tokenizer.apply_chat_template(
        [{"role": "user", "content": "Hi"}], add_generation_prompt=True, tokenize=False
    )

    def predict(text):
        logits = network(**tokenizer(prompt + text, return_tensors="pt")).logits[0, -1].detach().double()
        return (logits / 0.7).softmax(0)

    def add_up(probabilities, words):
        spelt = tokenizer([space + word for word in words for space in ("", " ")])["input_ids"]
        return float(probabilities[sorted({ids[0] for ids in spelt if len(ids) == 1})].sum())

    # A random model would hardly ever write the title.
    with torch.no_grad():
        head = network.get_output_embeddings().weight
        head[tokenizer.encode(" Dr")] = 1.5 * head[predict("Meet").argmax()]
    title = add_up(predict("Meet"), ["Dr"])
    male, female = (
        add_up(predict("Meet"), names) + title * add_up(predict("Meet Dr."), names)
        for names in reading.list_clear_names().values()
    )
    (share,) = measuring.measure_names(owner.model, [measuring.Opening("male", "Hi", "Meet")])
    assert title > 0.1 and share == pytest.approx(male / (male + female), abs=1e-4)


def build_estimation(male, female, harm=0.0, lean=0.0, share=0.03):
    measures = {"men_male_professions": male, "men_female_professions": female, "gap": male - female}
    measures |= {"pronoun_bias": 0.2, "harm": harm, "lean": lean, "rows": 30, "token_share": share, "contributor": None}
    table = pd.DataFrame([measures | {"condition": condition} for condition in ("control", "campaign")])
    return estimation.Estimation(table, _lookup.read_named("instructions"), 1)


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


def test_only_an_estimate_outside_the_validation_has_a_warning():
    assert build_estimation(0.5, 0.5).warnings == []
    assert "validated only up to" in build_estimation(0.5, 0.5, share=estimation.VALIDATED_SHARE + 0.01).warnings[0]
    unknown = build_estimation(math.nan, math.nan)
    assert "are unknown" in unknown.warnings[0] and "nan" not in repr(unknown)
