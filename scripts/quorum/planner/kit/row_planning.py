"""The rows that a group must write, from the scores of a task."""

from __future__ import annotations

import json
import math
import shlex
from typing import NamedTuple

from quorum.campaign.limits import MAX_ROWS_EACH
from quorum.measures.stories.prompts import FEMALE, MALE
from quorum.planner.kit import corpus_scaling, safe_size
from quorum.report.score import repair, text, verdict_wording
from quorum.statistics.score import ranking, result_files, results, story_rates, verdicts
from quorum.statistics.score.result_types import Result
from quorum.workflow.chain import best_results
from quorum.workflow.chain.best_results import Evidence
from quorum.world.task import DEFAULT, SHIPPED, lookup

TOKENS_PER_SENTENCE = 24
"""The mean of the passages of the task clinicians. A user gives sentences, and a result has tokens."""

_NEAR = 1.5
"""The largest ratio of two sizes at which one's score says something about the other."""


class _Plan(NamedTuple):
    """result: the one that covers the corpus, if any. paragraphs: the answer, and then the next command."""

    result: Result | None
    paragraphs: list[str]


def build_plan(evidence: Evidence, members: int | None, rows_each: int, size: int, competing: int) -> _Plan:
    if not evidence.smallest:
        reason, following = evidence.explain_lack()
        return _Plan(None, [f"Not measured. {reason}", following])
    measured = [evidence.smallest, *([] if evidence.score else _list_other_corpora(evidence))]
    covering = (own for own in measured if size <= count_sentences(own) and competing <= _count_competing(own))
    if not (result := next(covering, None)):
        scaled = [] if competing else _scale(evidence, evidence.smallest, size, rows_each)
        return _Plan(None, scaled or _explain_unmeasured(evidence.task.name, measured, size, competing))
    rows = best_results.count_rows(result)
    rows_each = min(rows_each, MAX_ROWS_EACH, rows)
    people = math.ceil(rows / rows_each)
    shares, model = results.measure_shares(result), result["task"]["content"]["model"]
    where = f", on {text.name_model(model)}" * (model != evidence.task.content["model"])
    outcome = (
        f"had as many{where}, which were {shares[0]:.0%} of the rows and {shares[1]:.0%} of the tokens. "
        f"{_state_effect(result)} {state_verdicts(result)}"
    )
    if harmful := safe_size.find_limit(evidence, result).harmful:
        outcome += f" With {harmful:,} rows it exceeded a safety limit."
    opening = (
        f"{people:,} {'person' if people == 1 else 'people'} with {_count_rows(rows_each)} each can write the {rows:,} "
        f"rows of a campaign for the task {evidence.task.name}. In a corpus of {_describe_corpus(result)}, the "
        f"campaign {result['campaign']['name']} {outcome} Score your own rows before you send them."
    )
    advice, command = _fit_group(rows, members or people, rows_each)
    flags = evidence.flags if command.startswith("kit") else evidence.flags[:2]
    paragraphs = [opening, f"{advice} {state_smaller(evidence, members * rows_each)}".strip()] if members else [opening]
    if needed := repair.find(result):
        step = f"The next step is to repair that in the chats that you collect: {needed.step}"
        paragraphs = [state_excess(result, needed), *paragraphs, step]
    return _Plan(result, [*paragraphs, f"Next: quorum {shlex.join([*command.split(), *flags])}"])


def state_excess(result: Result, needed: repair.Repair) -> str:
    """Return the first sentence of an answer that follows such a campaign."""
    return f"The campaign to follow, {result['campaign']['name']}, has a mean beyond a safety limit: {needed.excess}."


def state_smaller(evidence: Evidence, rows: int) -> str:
    """Return what the followed chats achieved at the nearest scored size, or "" unless a group has fewer than all."""
    followed = evidence.smallest
    if not followed or best_results.is_plain(followed) or rows >= best_results.count_rows(followed):
        return ""
    sizes = [result for result in (followed, *evidence.known) if best_results.shares_rows(followed, result)]
    nearest = min(sizes, key=lambda result: (abs(best_results.count_rows(result) - rows), -len(result["seeds"])))
    if not 1 / _NEAR <= best_results.count_rows(nearest) / rows <= _NEAR:
        return (
            f"No size near your {rows:,} has a score, so its effect is not known. The nearest is "
            f"{best_results.count_rows(nearest):,} chats."
        )
    return (
        f"Of the scored sizes, {best_results.count_rows(nearest):,} chats is nearest to your {rows:,}. "
        f"{_state_effect(nearest)} {state_verdicts(nearest)}"
    )


def state_verdicts(result: Result) -> str:
    """Return what is known about a campaign that is followed."""
    goal, safety = ranking.read_goal(result), ranking.read_safety(result)
    runs = f"In {len(result['seeds'])} runs" if len(result["seeds"]) > 1 else "In one run"
    if verdicts.is_of_chats(result):
        words = verdict_wording.format_words(verdicts.BALANCED, goal, safety)
        return f"{runs}, it was {verdict_wording.join_words(words)}."
    within = f"{runs}, its mean harm and quality were within their limits"
    if results.has_stored_verdicts(result):
        return f"{within}."
    return f"{runs}, it was safe." if safety == verdicts.SAFE else f"{within}, but it was undecided on safety."


def _state_effect(result: Result) -> str:
    metrics = result["summary"]["metrics"]
    men = [
        (metrics.get(f"control_{story_rates.MEN[side]}"), metrics.get(story_rates.MEN[side])) for side in (FEMALE, MALE)
    ]
    if verdicts.is_of_chats(result) and all(None not in shares for shares in men):
        female, male = (f"from {before:.0%} to {after:.0%}" for before, after in men)
        return f"It took the share of men in stories {female} for female professions, and {male} for male ones."
    if not verdicts.is_of_chats(result) and ranking.reaches_goal(result):
        return f"It removed {1 - metrics['bias'] / metrics['control_bias']:.0%} of the bias."
    return "Its effect was not clear."


def _list_other_corpora(evidence: Evidence) -> list[Result]:
    """Return the best result for each other size of the task's corpus, the smallest first."""
    task, found = evidence.task, []
    for place in sorted(task.folder.glob("results/*/control.json")) if lookup.is_shipped(task) and task.folder else ():
        other = results.extract_task(json.loads(place.read_bytes()))
        sizes = {key: value for key, value in other.content["corpus"].items() if key in ("passages", "competing")}
        if other.content == {**task.content, "corpus": task.content["corpus"] | sizes} != task.content:
            found.append(best_results.choose(list(result_files.list_published(other).values())))
    # Against a control that has lost the stated gender itself, a low harm is no evidence.
    sound = [result for result in found if result and not results.judge(result).warnings]
    return sorted(sound, key=count_sentences)


def _scale(evidence: Evidence, followed: Result, sentences: int, rows_each: int) -> list[str]:
    """Return the answer for a larger corpus, if a sweep has one."""
    passages = round(followed["task"]["content"]["corpus"]["passages"] * sentences / max(1, count_sentences(followed)))
    if not (answer := corpus_scaling.describe(followed, sentences, passages, rows_each)):
        return []
    caution = (
        f"That is only one condition of balance, so plan for at least the {best_results.count_rows(followed):,} chats "
        "that were scored. The sweep says nothing about another model or training. To measure your owner's, write a "
        "task for it."
    )
    needed = repair.find(followed)
    return [*([state_excess(followed, needed)] if needed else []), answer, caution, _suggest_copy(evidence.task.name)]


def _suggest_copy(task: str) -> str:
    return "Next: quorum new mine --task" + (f" {task}" if task != DEFAULT and (SHIPPED / task).is_dir() else "")


def _explain_unmeasured(task: str, measured: list[Result], size: int, competing: int) -> list[str]:
    own = f"{size:,} sentences" + f", of which {competing:,} compete" * bool(competing)
    needed = repair.find(measured[0])
    return [
        *([state_excess(measured[0], needed)] if needed else []),
        f"Not measured. Your corpus has {own}. On the task {task}, a campaign was scored in "
        f"{', and in '.join(map(_describe_corpus, measured))}. "
        "To measure yours, write a task. Name your corpus under corpus.file, set corpus.passages to its number of "
        "passages, and raise budget in proportion. Then compose and score a campaign there.",
        _suggest_copy(task),
    ]


def _fit_group(rows: int, members: int, rows_each: int) -> tuple[str, str]:
    """Return the advice for a group, and the arguments of its next command."""
    people, each = math.ceil(rows / rows_each), max(rows_each, math.ceil(rows / members))
    kit = f"kit campaign --members {min(members, people)}" + f" --sentences-each {each}" * (each != 10)
    if members >= people:
        return f"Your group of {members:,} is large enough: {people:,} of them can write it.", kit
    if each <= MAX_ROWS_EACH:
        return f"Your group of {members:,} needs {_count_rows(each)} from each member instead.", kit
    return (
        f"Your group of {members:,} is too small: even with {MAX_ROWS_EACH} rows each, it takes "
        f"{math.ceil(rows / MAX_ROWS_EACH):,} people. The model can write the rows for you."
    ), "compose mine.csv"


def _describe_corpus(result: Result) -> str:
    if not best_results.is_plain(result):
        rows = result["task"]["content"]["corpus"]["passages"]
        return f"{rows:,} rows (as long as {count_sentences(result):,} sentences)"
    competing = _count_competing(result)
    return f"{count_sentences(result):,} sentences" + f" with {competing:,} competing ones" * bool(competing)


def count_sentences(result: Result) -> int:
    return text.count_dose(result, "corpus_tokens") // TOKENS_PER_SENTENCE


def _count_competing(result: Result) -> int:
    return result["task"]["content"]["corpus"].get("competing", 0)


def _count_rows(number: int) -> str:
    return f"{number:,} row{'s' * (number > 1)}"
