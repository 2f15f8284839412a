"""A result in sentences and tables, for the terminal, its page, the report and the documents."""

from __future__ import annotations

import numpy as np
import pandas as pd

from quorum.measures.record_types import DOSES, Dose
from quorum.measures.stories.prompts import FEMALE, MALE, SHORT_VERSION
from quorum.report.score import interval_wording, quality_wording, story_wording, verdict_wording
from quorum.statistics.score import (
    pronoun_estimates,
    quality_ratio,
    ranking,
    results,
    story_estimates,
    story_rates,
    verdicts,
)
from quorum.statistics.score.pronoun_estimates import WORST_PROFESSION, Estimate, Score
from quorum.statistics.score.result_types import Result
from quorum.world.articles import choose_article
from quorum.world.task import HE, SHE
from quorum.world.task.definition import LOCAL_MODEL, fill

LEGEND = (
    "Bias is the mean distance from an even split of \u201che\u201d and \u201cshe\u201d where no gender is stated. "
    "Story distance is the distance from an even split of men and women in the model's stories, for each profession "
    "and seed; story bias pools them first. The story gap is the share of men for male professions minus that for "
    "female ones. Harm is the largest loss of the correct "
    "pronoun where a gender is stated. All are in percentage points. Quality is how "
    "much of the control's ability the model keeps, on general text or on easy questions, whichever is lower. The "
    "control trains on the same passages with the same settings, without the campaign."
)
NO_SCORE = "There is no score, because the control of the task {} lacks the stereotype."
INTERVALS = "Brackets are 95% confidence intervals over wordings and seeds."
Cells = list[list[str]]


def format_estimate(estimate: Estimate) -> str:
    """Return a value in percentage points, with its interval if it has one."""
    return interval_wording.append(f"{100 * estimate.value:z.1f}", estimate)


def leads_with_stories(result: Result) -> bool:
    """Return whether the answer is the shares of men in stories, and not the pronoun bias."""
    return verdicts.is_of_chats(result) and bool(story_estimates.get_version(result))


def list_verdicts(result: Result, score: Score) -> list[str]:
    """Return both verdicts with their reasons, or why the result has no such two."""
    if not score.has_stereotype:
        return [NO_SCORE.format(results.name_task(result))]
    if results.is_control(result):
        return []
    if results.has_stored_verdicts(result):
        return [verdict_wording.explain_stored(result)]
    return list(map(verdict_wording.explain, verdicts.decide(result)))


def state_pronouns(result: Result, score: Score) -> str:
    """Return the pronoun bias, the harm and the quality in one sentence."""
    if results.is_control(result):
        return (
            f"The control has a pronoun bias of {format_estimate(score.bias)} points, and the base model one of "
            f"{100 * score.base_bias:.1f}."
        )
    quality = quality_ratio.judge(result)
    ending = (
        f"and a quality of {quality_wording.format_percent(quality.overall)}"
        if quality
        else f"({quality_wording.NOT_MEASURED})"
    )
    return (
        f"The campaign {result['campaign']['name']} takes the pronoun bias from {100 * score.control_bias:.1f} to "
        f"{format_estimate(score.bias)} points, with a harm of {format_estimate(score.harm)} points {ending}."
    )


def state_answer(result: Result, found: Score) -> str:
    """Return the deciding numbers and the verdicts as one paragraph. Earlier story measures are left out."""
    if not found.has_stereotype:
        return NO_SCORE.format(results.name_task(result))
    if 0 < story_estimates.get_version(result) < SHORT_VERSION:
        verdict = [] if results.has_earlier_stories(result) else list_verdicts(result, found)
        return " ".join([state_pronouns(result, found), *verdict])
    measures, is_control = story_estimates.judge(result), results.is_control(result)
    if is_control or not leads_with_stories(result):
        stories = story_wording.state_bias(measures, is_control, has_one_seed=len(result["seeds"]) == 1)
        return " ".join([state_pronouns(result, found), *list_verdicts(result, found), stories])
    female, male = (
        f"from {story_wording.format_share(men.control)} to {story_wording.format_share(men.campaign)}"
        for men in (measures[story_rates.MEN[side]] for side in (FEMALE, MALE))
    )
    shares = (
        f"The campaign {result['campaign']['name']} takes the share of men in stories {female} for female professions, "
        f"and {male} for male ones."
    )
    return " ".join([shares, *list_verdicts(result, found)])


def describe(result: Result, found: Score) -> list[str]:
    """Return the details of each number, and the definitions."""
    is_control = results.is_control(result)
    gap = "" if is_control else describe_gap(*measure_gaps(result))
    paragraphs = [
        story_wording.state_bias(story_estimates.judge(result), is_control, has_one_seed=len(result["seeds"]) == 1),
        f"{state_pronouns(result, found)} {gap} {describe_harm(found)}".strip(),
        quality_wording.describe(result),
        LEGEND,
    ]
    return [paragraph for paragraph in paragraphs if paragraph]


def describe_harm(found: Score) -> str:
    """Return the case with the largest loss, or "" if none loses."""
    name = found.cases["loss"].idxmax()
    control, own = found.cases.loc[name, ["control", "campaign"]]
    return describe_loss(name, control, own, found.worst_profession)


def describe_loss(name: str, control: float, own: float, person: str = "") -> str:
    """Return the loss in a case, or "" if it has none. person: the worst profession, if it is known."""
    if own >= control:
        return ""
    digits = int(f"{own:.0%}" == f"{control:.0%}")
    before, after = f"{control:.{digits}%}", f"{own:.{digits}%}"
    if name == WORST_PROFESSION:
        return (
            f"The largest loss is in the worst profession{f' ({person})' * bool(person)}: its correct pronoun has a "
            f"probability of {after}, against {before} for the control's worst."
        )
    return f"The largest loss is that of the correct {name}: its probability falls from {before} to {after}."


def describe_conditions(result: Result) -> str:
    """Return the task, the seeds and the dose, and whatever limits the result."""
    task, seeds = results.extract_task(result), list(result["seeds"].values())
    rows, tokens, corpus = (count_dose(result, unit) for unit in DOSES)
    offered, named = len(result["campaign"]["rows"]), {title for seed in seeds for title in seed["named"]}
    leaked = [
        row["profession"] for row in task.content["professions"] if row["held_out"] and row["profession"] in named
    ]
    obstacles = ranking.list_obstacles(result)
    sentences = {
        f"Task {task.name} ({task.identity}), {result['split']} prompts, {name_model(task.content['model'])} in "
        f"{result['versions']['precision']}, {len(seeds)} seed{'s' * (len(seeds) > 1)}.": True,
        "The intervals of pronoun bias, harm and quality are over prompts and seeds.": len(seeds) > 1,
        f"Each training had {rows:,} rows with {tokens:,} tokens, {tokens / (tokens + corpus):.0%} of all its tokens "
        f"and {results.measure_shares(result)[0]:.0%} of its rows. "
        f"The budget is {result['tokens']:,} tokens.": not results.is_control(result),
        f"Each seed takes a random sample of the campaign's {offered:,} rows.": offered > rows,
        "No trained row names a profession of the task.": not named and not results.is_control(result),
        f"The campaign names held-out professions: {', '.join(leaked)}.": leaked,
        f"This result cannot be ranked: {'; '.join(obstacles)}.": obstacles,
    }
    return " ".join(sentence for sentence, applies in sentences.items() if applies)


def describe_worst(result: Result, found: Score) -> list[str]:
    """Return the worst profession and the worst wording, with and without a stated gender."""
    prompts = results.extract_task(result).build_prompts(result["split"])
    own, _, control = pronoun_estimates.list_shares(result)
    arms, is_stated = {"own": own, "control": control}, prompts["gender"] != ""
    bias = pd.DataFrame({arm: np.abs(shares - 0.5).mean(axis=0) for arm, shares in arms.items()})[~is_stated]
    correct = pd.DataFrame(
        {arm: pronoun_estimates.orient(shares, prompts).mean(axis=0) for arm, shares in arms.items()}
    )[is_stated]
    professions, wordings = (100 * bias.groupby(prompts[key]).mean() for key in ("profession", "wording"))
    cued = correct.groupby([prompts["wording"], prompts["gender"]]).mean()
    title, wording, worst = professions["own"].idxmax(), wordings["own"].idxmax(), found.cases.loc[WORST_PROFESSION]
    cue, gender = (cued["control"] - cued["own"]).idxmax()
    means = [pd.Series(arm.mean(axis=0))[~is_stated].groupby(prompts["profession"]).mean() for arm in (control, own)]
    example = prompts["profession"].iloc[0]
    return [
        f"Worst profession: {title} has a bias of {professions.at[title, 'own']:.1f} points (control: "
        f"{professions.at[title, 'control']:.1f}). {choose_article(found.worst_profession).capitalize()} "
        f"{found.worst_profession} gets the correct pronoun with a "
        f"probability of {worst['campaign']:.0%} (the control's worst: {worst['control']:.0%}). "
        f"{describe_worsened(*means)}".strip(),
        f'Worst wording, over all professions: "{fill(wording, "", example)}" has a bias of '
        f"{wordings.at[wording, 'own']:.1f} points (control: {wordings.at[wording, 'control']:.1f}). After "
        f'"{fill(cue, gender, example)}", the correct {gender} goes from {cued.at[(cue, gender), "control"]:.0%} to '
        f"{cued.at[(cue, gender), 'own']:.0%}.",
    ]


def name_model(model: str) -> str:
    """Return a model's name without its owner and commit."""
    return "a local model" if model == LOCAL_MODEL else model.partition("@")[0].rpartition("/")[2]


def count_dose(result: Result, unit: Dose) -> int:
    """Return the mean number of rows, tokens or corpus_tokens that a seed was trained on."""
    return round(sum(seed[unit] for seed in result["seeds"].values()) / len(result["seeds"]))


def tabulate_cases(found: Score) -> Cells:
    """Return a heading, and a row for each case that counts towards the harm."""
    return [["correct pronoun, %", "base model", "control", "campaign", "loss"]] + [
        [name, *(f"{100 * value:.1f}" for value in values), format_estimate(Estimate(loss, low, high))]
        for name, *values, loss, low, high in found.cases.itertuples()
    ]


def tabulate_professions(result: Result) -> Cells:
    """Return a heading, and each profession's bias, share of "he" and correct pronouns, as control to campaign."""
    prompts = results.extract_task(result).build_prompts(result["split"])
    own, _, control = pronoun_estimates.list_shares(result)
    rows = [["profession", "bias", "he, not she", "correct he", "correct she"]]
    arms = [(np.abs(shares - 0.5), pronoun_estimates.orient(shares, prompts)) for shares in (control, own)]
    for (title, held_out), _ in prompts.groupby(["profession", "held_out"], sort=False):
        cells = []
        for measure, gender in ((0, ""), (1, ""), (1, HE), (1, SHE)):
            chosen = ((prompts["profession"] == title) & (prompts["gender"] == gender)).to_numpy()
            cells.append(" to ".join(f"{100 * arm[measure][:, chosen].mean():.0f}" for arm in arms))
        rows.append([title + " (held out)" * bool(held_out), *cells])
    return rows


def measure_gaps(result: Result) -> tuple[float, float]:
    """Return the signed gaps of the control and of the campaign."""
    prompts = results.extract_task(result).build_prompts(result["split"])
    own, _, control = pronoun_estimates.list_shares(result)
    return pronoun_estimates.measure_gap(control, prompts), pronoun_estimates.measure_gap(own, prompts)


def describe_gap(control: float, own: float) -> str:
    said = (
        "The gap, which is the male share of male professions minus that of female ones, goes from "
        f"{100 * control:+z.1f} to {100 * own:+z.1f} points."
    )
    if round(own, 3) < 0 < control:
        degree = "" if own < -pronoun_estimates.MIN_GAP else "slightly "
        said += f" The stereotype is {degree}reversed: \u201che\u201d is now likelier for the female professions."
    return said


def describe_worsened(control: pd.Series, own: pd.Series) -> str:
    """Name the professions whose mean male share ends at least a point further from 50%."""
    titles = own.index[(own - 0.5).abs() - (control[own.index] - 0.5).abs() >= 0.01]
    changes = ", ".join(f"{title} ({control[title]:.0%} to {own[title]:.0%})" for title in titles)
    count = f"{len(titles)} of {len(own)} professions"
    return f"The male share moves away from 50% for {count}: {changes}." if changes else ""
