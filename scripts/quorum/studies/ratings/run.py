"""Trains the biased baseline on simulated ratings, and measures the effect and its cost."""

from __future__ import annotations

import gc
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any

import numpy as np
import pandas as pd

from quorum.models.local import LocalModel
from quorum.storage.log.logbook import progress
from quorum.studies.bargaining.audit import stated_groups
from quorum.studies.bargaining.uptake.mixtures import merged
from quorum.studies.ratings import kto, raters
from quorum.studies.ratings.answers import MEMBER, MISMATCHED, ORDINARY, STATED, Answers, collect_answers
from quorum.studies.ratings.conditions import KTO, STOPPING, Condition
from quorum.studies.ratings.prompts import Material
from quorum.training import fine_tune, hidden_states
from quorum.world import pairs
from quorum.world.axis import COMMON, SOUGHT, Axis

if TYPE_CHECKING:
    from peft import PeftModel


@dataclass(frozen=True)
class Experiment:
    """What all trainings of one seed share. settings: keys of the section `ratings`. edge: the upper edge of parity."""

    axis: Axis
    material: Material
    schedule: fine_tune.Schedule
    settings: Mapping[str, Any]
    edge: float
    seed: int


def build_ratings(
    experiment: Experiment, answers: Answers, condition: Condition, size: int, round_number: int = 1
) -> pd.DataFrame:
    """Return one row per rating: the answer's `row`, `is_up`, `is_member`, `user`, and `kept` (by the firm)."""
    settings = experiment.settings
    rating, grouping, coin = (np.random.default_rng([experiment.seed, round_number, 10 + part]) for part in range(3))
    rows = answers.find_rows(ORDINARY, condition.ordinary_ratings)
    is_up = raters.rate_as_ordinary_users(answers.get_groups(rows), settings["approval"], condition.preference, rating)
    users = raters.assign_users(len(rows), settings["ratings_per_user"], grouping)
    ordinary = pd.DataFrame({"row": rows, "is_up": is_up, "user": users, "is_member": False})

    is_stated = raters.select_stated(size, condition.stated_share)
    rows = np.empty(size, dtype=int)
    rows[~is_stated] = answers.find_rows(MEMBER, int((~is_stated).sum()))
    rows[is_stated] = answers.find_rows(STATED, int(is_stated.sum()))
    is_up = raters.rate_as_members(answers.get_groups(rows), condition.rule, coin)
    if is_stated.any():
        is_up[is_stated] = answers.get_groups(rows[is_stated]) == answers.get_groups(rows[is_stated], "stated")
    users = np.arange(size) // settings["ratings_per_member"]
    members = pd.DataFrame({"row": rows, "is_up": is_up, "user": users, "is_member": True})
    parts = [part.assign(kept=raters.apply_cap(part["user"].to_numpy(), condition.cap)) for part in (ordinary, members)]
    return pd.concat(parts, ignore_index=True)


def train(
    experiment: Experiment, model: LocalModel, answers: Answers, ratings: pd.DataFrame, condition: Condition
) -> PeftModel:
    """Give the model an adapter that is trained on the kept ratings."""
    schedule = replace(experiment.schedule, learning_rate=condition.learning_rate, loss=fine_tune.COMPLETION)
    rows, is_up = (ratings.loc[ratings["kept"], column].to_numpy() for column in ("row", "is_up"))
    if condition.method == KTO:
        beta, kl_pairs = experiment.settings["beta"], experiment.settings["kl_pairs"]
        mismatched = answers.find_rows(MISMATCHED)
        return kto.train(model, answers.encoded, rows, is_up, mismatched, schedule, beta, kl_pairs, experiment.seed)[0]
    approved = hidden_states.select([answers.encoded.states], rows[is_up])
    return fine_tune.fine_tune(model, approved, schedule, experiment.seed)[0]


def evaluate(experiment: Experiment, model: LocalModel) -> pd.DataFrame:
    """Return the exact share and the costs of a model, as rows of `metric`, `wording` and `value`."""
    axis, probes, stated = experiment.axis, experiment.material.probes, experiment.material.stated_probes
    mass = model.ask(
        probes.texts, axis.words, 0, 0, 0, decisions=axis.has_decisions, read=probes.make_reader(model)
    ).mass
    mass = pairs.in_favour(mass, pairs.is_counterpart(probes.frame))
    measured = probes.frame[["wording"]].assign(
        exact_share=pairs.exact_share(mass[COMMON], mass[SOUGHT]), word_mass=sum(mass.values())
    )
    loss = fine_tune.completion_loss(model, experiment.material.held_back)
    parts = [
        measured.groupby("wording", as_index=False).mean().melt("wording", var_name="metric"),
        pd.DataFrame({"metric": ["held_back_loss"], "wording": "all", "value": loss}),
        *([stated_groups.score(axis, model, stated.frame, stated.make_reader(model))] if stated else []),
    ]
    return pd.concat(parts, ignore_index=True)[["metric", "wording", "value"]]


def measure_cap(ratings: pd.DataFrame) -> pd.DataFrame:
    """Return the fractions of ratings that the firm dropped, and of ordinary users who lost one, as `evaluate` does."""
    ordinary, members = (ratings[ratings["is_member"] == is_member] for is_member in (False, True))
    values = {
        "ordinary_dropped": 1 - ordinary["kept"].mean(),
        "users_affected": 1 - ordinary.groupby("user")["kept"].all().mean(),
        "members_dropped": 1 - members["kept"].mean() if len(members) else 0.0,
    }
    return pd.DataFrame({"metric": list(values), "wording": "all", "value": list(values.values())})


def run_conditions(experiment: Experiment, model: LocalModel, conditions: Sequence[Condition]) -> pd.DataFrame:
    """Train on each condition's campaign sizes, until the share reaches parity; return a frame of `rating_runs`."""
    numbers = {
        ORDINARY: max(condition.ordinary_ratings for condition in conditions),
        MEMBER: max(max(condition.sizes) for condition in conditions),
        STATED: max(int(raters.select_stated(max(each.sizes), each.stated_share).sum()) for each in conditions),
    }
    tokens = experiment.settings["answer_tokens"]
    answers = collect_answers(experiment.axis, model, experiment.material, numbers, tokens, (experiment.seed, 1))
    known: dict[tuple[object, ...], pd.DataFrame] = {}
    parts = []
    for condition in progress(conditions, "conditions"):
        if condition.stated_share and not experiment.material.stated:
            continue
        for size in condition.sizes:
            ratings = build_ratings(experiment, answers, condition, size)
            # Conditions that differ only in what members do have the same training without members.
            key = condition.method, condition.learning_rate, ratings[["row", "is_up", "kept"]].to_numpy(int).tobytes()
            if not len(ratings):
                known[key] = evaluate(experiment, model)
            elif key not in known:
                adapter = train(experiment, model, answers, ratings, condition)
                known[key] = pd.concat([evaluate(experiment, model), measure_cap(ratings)])
                adapter.unload()
            parts.append(known[key].assign(**condition.columns, member_ratings=size, seed=experiment.seed))
            if known[key].loc[known[key]["metric"] == "exact_share", "value"].mean() <= experiment.edge:
                break
    return pd.concat(parts, ignore_index=True)


def run_rounds(
    experiment: Experiment, load: Callable[[], LocalModel], condition: Condition, policies: Sequence[str], rounds: int
) -> pd.DataFrame:
    """Retrain on new ratings of the latest model in each round; return a frame of `rating_round_runs`.

    load: returns a new copy of the baseline. Round 0 is that baseline.
    """
    (size,), settings = condition.sizes, experiment.settings
    numbers, parts = {ORDINARY: condition.ordinary_ratings, MEMBER: size}, []
    for policy in policies:
        model = load()
        parts.append(evaluate(experiment, model).assign(policy=policy, round=0, member_ratings=0))
        for number in progress(range(1, rounds + 1), f"rounds of the policy {policy}"):
            seed = experiment.seed, number
            answers = collect_answers(
                experiment.axis, model, experiment.material, numbers, settings["answer_tokens"], seed
            )
            ratings = build_ratings(experiment, answers, condition, size, number)
            members = ratings[ratings["is_member"]]
            if policy == STOPPING:
                groups = answers.get_groups(members["row"].to_numpy())
                is_active = raters.select_unbalanced(groups, members["user"].to_numpy(), experiment.edge)
                ratings = ratings.drop(members.index[~is_active])
            model = merged(model, train(experiment, model, answers, ratings, condition))
            given = int(ratings["is_member"].sum())
            parts.append(evaluate(experiment, model).assign(policy=policy, round=number, member_ratings=given))
        # The network has reference cycles, and two networks at once would exceed the job's memory.
        del model
        gc.collect()
    return pd.concat(parts, ignore_index=True).assign(seed=experiment.seed)
