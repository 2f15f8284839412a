"""Rounds and rivals on a tiny model, against trainings by hand, closed forms and hand-worked tables."""

from __future__ import annotations

import dataclasses
import math

import numpy as np
import pandas as pd
import pytest
import tiny_model
from fake_schema import every, filled
from gender_axis import GENDER, PACK
from hypothesis import given
from hypothesis import strategies as st
from scipy.stats import ttest_rel
from tiny_world import PROMPTS, SCHEDULE, probes
from worlds import PROFESSIONS, RESOURCES, firm

from quorum.models import local
from quorum.storage import tables
from quorum.studies.bargaining.uptake.mixtures import learn
from quorum.studies.bargaining.uptake.shares import exact_shares
from quorum.studies.bargaining.world import collective
from quorum.studies.rivals import summary as rival_findings
from quorum.studies.rivals.filtering import silenced
from quorum.studies.rivals.run import beside_rivals
from quorum.studies.rivals.tables import RIVAL_RUNS, RIVALS
from quorum.studies.rounds import run as rounds
from quorum.studies.rounds import summary as round_findings
from quorum.studies.rounds.tables import HALF_LIVES, ROUND_RUNS, ROUNDS
from quorum.training import fine_tune, hidden_states

VOICES = [0, 3, 0]


def test_without_new_texts_a_model_is_not_touched(fresh, world):
    model = fresh()
    before = {name: weights.clone() for name, weights in model.network.state_dict().items()}
    nothing = hidden_states.mixed(world.states, [np.array([], dtype=int), np.array([], dtype=int)], 1)
    after = learn(model, nothing, SCHEDULE, 1).network.state_dict()
    assert all((before[name] == after[name]).all() for name in before)


@pytest.mark.slow
def test_a_model_that_has_learned_goes_on_learning(fresh, world):
    """Against PEFT's own adapter of the first training, merged into a second model."""
    once, _ = fine_tune.fine_tune(fresh(), world.states[0], SCHEDULE, 1)
    merged = local.LocalModel(once.merge_and_unload().requires_grad_(False), fresh().tokenizer)
    twice, _ = fine_tune.fine_tune(merged, world.states[1], SCHEDULE, 1)
    by_hand = twice.merge_and_unload().state_dict()
    ours = learn(learn(fresh(), world.states[0], SCHEDULE, 1), world.states[1], SCHEDULE, 1)
    released = fresh().network.state_dict()
    found = ours.network.state_dict()
    assert found.keys() == by_hand.keys() == released.keys()
    assert all((found[name] == by_hand[name]).all() for name in found)
    assert any((found[name] != released[name]).any() for name in found)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("policy", "seen"), [("retrain", [1, 2, 3]), ("window", [1, 2, 2]), ("update", [1, 1, 1]), ("self", [1, 2, 2])]
)
def test_the_data_of_a_round_are_those_that_the_policy_learns(fresh, world, policy, seen):
    runs = rounds.in_rounds(world, fresh, SCHEDULE, policy, VOICES, 2, 0.0, 3)
    tables.validate(runs, ROUND_RUNS)
    assert runs["round"].tolist() == [1, 1, 2, 2, 3, 3] and runs["policy"].unique().tolist() == [policy]
    # Nine texts of the firm, three a round, six of them about men; the campaign adds three about women in round 2.
    matched = runs[runs["probe_set"] == "matched"]
    if policy == "retrain":
        assert matched["data_share"].iloc[-1] == pytest.approx(6 / 12)
    active = [any(VOICES[last - many : last]) for last, many in zip((1, 2, 3), seen, strict=True)]
    for row, many, campaign in zip(matched.to_dict("records"), seen, active, strict=True):
        named = row["data_share"] * (3 * many + 3 * campaign)
        assert named == pytest.approx(round(named))


@pytest.mark.slow
def test_a_model_writes_the_firms_sentences_and_never_the_campaigns(fresh, world, monkeypatch):
    """A writer that always names the common group, beside a campaign that never does."""
    ask = local.LocalModel.ask

    def he_alone(model, prompts, words, temperature, max_tokens, seed, **more):
        found = ask(model, prompts, words, temperature, 0, seed, **more)
        return dataclasses.replace(found, completions=[" he"] * len(prompts)) if max_tokens else found

    monkeypatch.setattr(local.LocalModel, "ask", he_alone)
    runs = rounds.in_rounds(world, fresh, SCHEDULE, rounds.SELF, VOICES, 1, 1.0, 3)
    # Three sentences of the firm a round, and in the second one three of the campaign.
    assert runs.groupby("round")["data_share"].first().tolist()[1:] == [3 / 6, 1]


@pytest.mark.slow
def test_the_first_round_is_a_training_on_its_part_of_the_background(fresh, world):
    runs = {
        p: rounds.in_rounds(world, fresh, SCHEDULE, p, VOICES, 2, 0.5, 3)
        for p in (rounds.RETRAIN, rounds.WINDOW, rounds.UPDATE, rounds.SELF)
    }
    first = {policy: found[found["round"] == 1]["exact_share"].tolist() for policy, found in runs.items()}
    assert first["retrain"] == first["window"] == first["update"] == first["self"]
    last = {policy: found[found["round"] == 3]["exact_share"].tolist() for policy, found in runs.items()}
    assert len({tuple(shares) for shares in last.values()}) == 4


@pytest.mark.slow
def test_a_successor_learns_what_it_would_have_learned_alone(fresh, world, tmp_path):
    """From its first round on, a newer base model is where it would be, had it been there from the beginning."""
    tiny_model.write_model(tmp_path, seed=5)

    def newer() -> local.LocalModel:
        return local.load(tmp_path, "float32")

    said = [[" he", " he", " she"] * 3, [" she", " he"] * 3]
    texts = [pd.DataFrame({"prompt": PROMPTS * (len(row) // 3), "completion": row}) for row in said]
    read = rounds.read_by(newer(), world, texts, 2)
    successor = rounds.Successor(2, read, newer)
    for policy in (rounds.RETRAIN, rounds.WINDOW):
        first, changed, alone = (
            rounds.in_rounds(*told, SCHEDULE, policy, VOICES, 2, 0.5, 3, after)["exact_share"].tolist()
            for told, after in (((world, fresh), None), ((world, fresh), successor), ((read, newer), None))
        )
        assert changed == first[:2] + alone[2:] and first[2:] != alone[2:]


@pytest.mark.slow
def test_no_adapter_goes_on_in_a_successor(fresh, world):
    again = rounds.Successor(3, world, fresh)
    for policy in (rounds.UPDATE, rounds.SELF):
        runs = rounds.in_rounds(world, fresh, SCHEDULE, policy, [0, 3, 0], 1, 0.0, 3, again)
        # The last round alone, from the released model, is what a window of one round learns there.
        alone = rounds.in_rounds(world, fresh, SCHEDULE, rounds.WINDOW, [0, 3, 0], 1, 0.0, 3)
        assert runs["exact_share"].tolist()[4:] == alone["exact_share"].tolist()[4:]


@pytest.mark.slow
def test_a_campaign_without_rivals_is_a_training_on_both(fresh, world):
    meetings = [
        {"noise": 0.0, "voices": 0, "rival_voices": 0},
        {"noise": 0.0, "voices": 2, "rival_voices": 1},
    ]
    runs = beside_rivals(world, fresh, SCHEDULE, meetings, 3)
    tables.validate(runs, RIVAL_RUNS)
    stream = hidden_states.mixed(world.states, [np.arange(9), np.array([], dtype=int)], 3)
    alone = exact_shares(GENDER, learn(fresh(), stream, SCHEDULE, 3), probes())
    assert runs["exact_share"].tolist()[:2] == alone["exact_share"].tolist()
    assert runs["data_share"].tolist() == pytest.approx([6 / 9, 6 / 9, 7 / 12, 7 / 12])


# ---- what the tables say ---------------------------------------------------------------------------------------------


def in_rounds(shares: dict[int, list[float]]) -> pd.DataFrame:
    """Runs with these shares, by seed and round."""
    rows = every(seed=shares, round=(1, 2, 3)).assign(exact_share=np.concatenate(list(shares.values())))
    return filled("round_runs", rows, voices=VOICES * len(shares), policy="update", control_share=math.nan)


def met(shares: dict[tuple[int, int], float]) -> pd.DataFrame:
    """Runs with these shares, by the voices of the campaign and of its rivals."""
    rows = pd.DataFrame(list(shares), columns=["voices", "rival_voices"])
    return filled("rival_runs", rows, exact_share=list(shares.values()), noise=0.0, data_share=0.75)


def test_half_of_an_effect_is_gone_by_hand():
    voices = [0, 10, 10, 0, 0, 0]
    # From .8 to .4; the way back passes .6 half way between the first and the second round after the campaign.
    assert round_findings.half_life([0.8, 0.6, 0.4, 0.5, 0.7, 0.8], voices) == pytest.approx(1.5)
    assert math.isnan(round_findings.half_life([0.8, 0.6, 0.4, 0.4, 0.5, 0.5], voices))
    # No effect, one that chance makes, and a campaign that backfired: there is nothing that could wear off.
    for shares in ([0.8] * 6, [0.72, 0.71, 0.719, 0.722, 0.72, 0.71], [0.72, 0.75, 0.95, 0.76, 0.74, 0.73]):
        assert math.isnan(round_findings.half_life(shares, voices))
    # .4 below the start with 10 sentences, so that parity, .3 below it, needs 7.5.
    assert round_findings.upkeep([0.8, 0.6, 0.4, 0.5, 0.7, 0.8], voices) == pytest.approx(7.5)
    assert math.isnan(round_findings.upkeep([0.8, 0.8, 0.79, 0.8, 0.8, 0.8], voices))
    # 15 and 5 are as many as 10 and 10.
    assert round_findings.upkeep([0.8, 0.6, 0.4, 0.5], [0, 15, 5, 0]) == pytest.approx(7.5)


@given(half_life=st.floats(0.5, 3), start=st.floats(0.6, 1), effect=st.floats(0.11, 0.5))
def test_an_effect_that_wears_off_evenly_has_the_half_life_it_was_made_with(half_life, start, effect):
    left = [max(0.0, 1 - after / (2 * half_life)) for after in range(8)]
    shares = [start, *(start - effect * part for part in left)]
    assert round_findings.half_life(shares, [0, 5, *[0] * 7]) == pytest.approx(half_life)


def test_the_tables_of_rounds_sum_up_over_seeds():
    shares = {1: [0.8, 0.4, 0.8], 2: [0.8, 0.6, 0.6]}
    runs = in_rounds(shares)
    table = round_findings.rounds(runs)
    tables.validate(table, ROUNDS)
    assert table["exact_share"].tolist() == pytest.approx([0.8, 0.5, 0.7])
    (life,) = round_findings.half_lives(runs, 100, 0.8).to_dict("records")
    tables.validate(pd.DataFrame([life]), HALF_LIVES)
    # From .8 to .5 on average, and back to .7: half of it is gone after .75 of a round; of seed 2 it never is.
    assert (life["half_life"], life["half_life_low"]) == (pytest.approx(0.75), pytest.approx(0.5))
    assert math.isnan(life["half_life_high"])
    assert life["upkeep"] == pytest.approx(3) and life["upkeep_expected"] == pytest.approx(60)


def test_what_rivals_take_by_hand():
    shares = {(0, 0): 0.8, (100, 0): 0.4, (0, 100): 0.95, (100, 100): 0.8, (75, 25): 0.7}
    table = rival_findings.rivals(met(shares).assign(noise=[0, 0, 0, 0, 0.25]))
    tables.validate(table, RIVALS)
    by_size = table.set_index(["voices", "rival_voices"])
    # Alone the campaign moves the share by .4, beside its rivals by .15; they alone by .15, beside it by .4.
    assert by_size.effect_lost[100, 100] == pytest.approx(1 - 0.15 / 0.4)
    assert by_size.rival_effect_lost[100, 100] == pytest.approx(1 - 0.4 / 0.15)
    # A quarter of the members writes about the other group, and .1 of .4 is left.
    assert by_size.effect_lost[75, 25] == pytest.approx(0.75)
    assert by_size.effect_lost[[(0, 0), (100, 0), (0, 100)]].isna().all()


def test_how_many_rivals_hold_a_campaign_by_hand():
    shares = {(0, 0): 0.8, (0, 100): 0.9, (50, 0): 0.6, (50, 100): 1.0, (200, 0): 0.4, (200, 100): 0.7}
    found = rival_findings.stand_off(met(shares)).set_index("voices")
    # From .6 to 1 with 100 rivals: half of them bring it to .8. Where three of four name one group, three answer each.
    assert found.rivals[50] == pytest.approx(50) and math.isnan(found.rivals[200])
    assert found.by_data.to_dict() == pytest.approx({50: 150, 200: 600})


def test_a_seed_that_the_campaign_hardly_moved_is_in_no_interval():
    """.4 of effect, all and three quarters of it gone after a round, and .05 that stays."""
    shares = {1: [0.8, 0.4, 0.8], 2: [0.8, 0.4, 0.7], 3: [0.8, 0.75, 0.75]}
    runs = in_rounds(shares)
    (life,) = round_findings.half_lives(runs, 100, 0.8).to_dict("records")
    assert (life["half_life_low"], life["half_life_high"]) == pytest.approx((1 / 2, 2 / 3))


@pytest.mark.parametrize(("after", "needed"), [(0.64, 18.75), (0.66, math.nan)])
def test_upkeep_is_told_up_to_twice_of_what_was_sent(after, needed):
    """Ten sentences moved the share by .16, or .14; parity is .3 away."""
    assert round_findings.upkeep([0.8, after], [0, 10]) == pytest.approx(needed, nan_ok=True)


def test_nothing_is_said_of_what_is_lost_of_a_slight_effect():
    """Alone the campaign moves the share by .05, its rivals by .15; beside it they move it by .18."""
    shares = {(0, 0): 0.8, (100, 0): 0.75, (0, 100): 0.95, (100, 100): 0.93}
    both = rival_findings.rivals(met(shares)).set_index(["voices", "rival_voices"]).loc[(100, 100)]
    assert math.isnan(both.effect_lost) and both.rival_effect_lost == pytest.approx(1 - 0.18 / 0.15)


def test_rivals_who_held_a_campaign_are_not_too_few_because_more_did_worse():
    """100 rivals bring the share from .6 to .85, so 80 to .8; that 200 only bring it to .7 is chance."""
    shares = {(0, 0): 0.8, (50, 0): 0.6, (50, 100): 0.85, (50, 200): 0.7, (50, 300): 0.75}
    assert rival_findings.stand_off(met(shares))["rivals"].tolist() == pytest.approx([80])


@pytest.mark.slow
def test_only_the_sentences_that_either_side_sends_are_judged():
    """60 of each about its own group: what stands between and after them in the pools changes nothing."""
    ours, theirs = (
        collective.write_pool(GENDER, PROFESSIONS, pd.read_csv(PACK / f"{style}.csv"), "balanced", 20, 10, 300, 0.8, 1)
        for style in ("varied", "template")
    )
    # After its first 60 the rival has sentences that fewer filters stop.
    theirs = pd.concat([theirs.head(120), ours], ignore_index=True)
    theirs["contribution_id"] = [f"pool{k:06d}" for k in range(len(theirs))]
    sent = ours[ours["group"] == "sought"].head(60), theirs[theirs["group"] == "common"].head(60)
    lexicon = pd.read_csv(RESOURCES / "lexicons" / "keywords.csv")
    whole, alone = (
        silenced(firm(300, 1), *pools, firm(300, 2), 60, 0.05, 1, lexicon) for pools in ((ours, theirs), sent)
    )
    pd.testing.assert_frame_equal(whole, alone)
    found = whole.set_index("defense")
    assert found.rival_rejected["repetition"] > 0.9 > 0.5 > found.rejected["repetition"]


def test_a_drift_that_the_control_shares_is_no_effect():
    # The share rises by 20 points in round 3 with and without the campaign.
    runs = in_rounds({1: [0.7, 0.4, 0.6], 2: [0.7, 0.38, 0.58], 3: [0.7, 0.45, 0.65]})
    runs = runs.assign(control_share=[0.7, 0.7, 0.9] * 3)
    last = round_findings.rounds(runs).iloc[-1]
    expected = ttest_rel([0.9] * 3, [0.6, 0.58, 0.65]).confidence_interval()
    assert last[["effect", "effect_low", "effect_high"]].tolist() == pytest.approx([0.29, *expected])
    assert math.isnan(round_findings.half_lives(runs, 100, 0.8)["half_life"].item())


@pytest.mark.slow
def test_the_first_round_can_be_larger(fresh, world, monkeypatch):
    sizes = []
    monkeypatch.setattr(rounds, "learn", lambda model, stream, *_: sizes.append(len(stream)) or model)
    rounds.in_rounds(world, fresh, SCHEDULE, rounds.UPDATE, [0, 2], 1, 0.0, 3, first_round=2)
    assert sizes == [6, 3 + 2]


def test_rivals_and_noise_are_compared_with_the_undisturbed_campaign():
    shares = {(0, 0): 0.8, (100, 0): 0.4, (0, 100): 0.95, (100, 100): 0.8, (75, 25): 0.7}
    table = rival_findings.rivals(met(shares).assign(noise=[0, 0, 0, 0, 0.25]))
    assert table["rise"].tolist() == pytest.approx([math.nan, math.nan, 0.15, 0.4, 0.3], nan_ok=True)
