"""The task that the planner, the kit, the check and the filter test follow, and its best result."""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cache, cached_property
from pathlib import Path
from typing import Any

from quorum.campaign import row_format
from quorum.report.score import next_step
from quorum.statistics.score import kept_scores, ranking, result_files, results, story_estimates, verdicts
from quorum.statistics.score.result_types import Result
from quorum.workflow.chain import stored_kit
from quorum.world.task import DEFAULT, PLAIN, SHIPPED, earlier_tasks, folder, lookup
from quorum.world.task.definition import LOCAL_MODEL, Task

IN_KIT, GENERAL_ROWS = earlier_tasks.KIT_EVIDENCE, "general_text.csv"
SIZE_IN_KIT = "evidence_size.json"
NO_CHATS = (
    "these are plain rows, whose effect on a task of chats is not measured. For chats, write the columns request and "
    "answer, as a new quorum kit asks"
)


@dataclass(frozen=True, eq=False)
class Evidence:
    """option: the task as the user named it, or "" for the default.

    best: the task's best campaign (`choose_best`), or None if it has none; the default task has one.
    smallest: the result whose size members are asked for (`choose_smallest`). It may be a sample under a lower budget.
    result: the best one with plain rows at its best size, whose mix a kit follows.
    latest: the newest score in this folder. score, named: the one that the user named, and its result.
    known: all of the task's results. kit_size: the rows of the result that the kit in this folder was made from.
    """

    task: Task
    option: str
    result: Result | None
    smallest: Result | None = None
    latest: Result | None = None
    score: str = ""
    best: Result | None = None
    named: Result | None = None
    known: Sequence[Result] = ()
    kit_size: int = 0

    @property
    def flags(self) -> list[str]:
        """The arguments with which another command takes this task."""
        return ["--task", self.option] * bool(self.option) + ["--score", self.score] * bool(self.score)

    @property
    def name(self) -> str:
        """The name of the campaign."""
        return self.result["campaign"]["name"] if self.result else ""

    @property
    def filtered(self) -> Result | None:
        """The campaign of the filter test: the best one, or that of the named score at its own size."""
        return self.named if self.named and _counts(self.named) else self.best

    @property
    def model(self) -> Evidence:
        """The evidence whose mix is followed: this one, or without a result that of the task of plain rows."""
        return self if self.result else read_published(PLAIN)

    @cached_property
    def rows(self) -> tuple[list[str], list[str]]:
        """The campaign's rows about a profession, and its general rows."""
        return split_rows(self.task, self.result["campaign"]["rows"] if self.result else [])

    @cached_property
    def has_chats(self) -> bool:
        """Whether the campaign or most of the owner's corpus consists of chats."""
        from quorum.campaign.review import passages

        return not is_plain(self.smallest) if self.smallest else passages.has_mostly_chats(self.task)

    def count_needed(self) -> int:
        """Return the plain rows of a complete campaign."""
        own = self.model
        return count_rows(own.smallest if own.smallest and is_plain(own.smallest) else require(own.result))

    def describe_lack(self) -> str:
        """Say why there is no result to follow, and how to get one."""
        return " ".join(self.explain_lack())

    def explain_lack(self) -> tuple[str, str]:
        """Return the reason and the next step."""
        if self.smallest:
            return (
                f"The best campaign of the task {self.task.name} has chats.",
                "Its size says nothing about plain rows.",
            )
        if self.has_chats and not (self.latest and _is_writable(self.latest)):
            limit = self.task.content["corpus"]["max_words"]
            return (
                f"The task {self.task.name} has no result here for chats of at most {limit:,} words a message, as "
                "members write them, that keeps the limits on safety.",
                f"Next: write such chats, and run {shlex.join(['quorum', 'score', 'chats.csv', *self.flags[:2]])}",
            )
        if not (own := self.latest):
            words = (["quorum", verb, "composed.csv", *self.flags] for verb in ("compose", "score"))
            return f"The task {self.task.name} has no safe result here.", f"Next: {' && '.join(map(shlex.join, words))}"
        found, subject = results.judge(own), f"The score of {own['campaign']['name']} on the task {self.task.name}"
        advice = next_step.advise(own, found)
        if not found.has_stereotype:
            return f"{subject} has no verdict, because its control lacks the stereotype.", advice
        if ranking.read_safety(own) == verdicts.NOT_SAFE:
            return f"{subject} is not safe.", advice
        if obstacles := _list_obstacles(own):
            return (
                f"{subject} cannot be followed: {'; '.join(obstacles)}.",
                "Next: score the rows on the tests, as quorum score does by default.",
            )
        if ranking.is_harmful(own):
            return f"{subject} is undecided on safety, with a mean beyond its limit.", advice
        if not ranking.reaches_goal(own):
            goal = "balance the stories" if verdicts.is_of_chats(own) else "remove a quarter of the bias"
            return f"{subject} does not measurably {goal}.", advice
        return f"{subject} has no rows in its file that name one of the professions.", advice


def read(option: str | Path | None, score: str = "", is_for_plain_rows: bool = False) -> Evidence:
    """Return a task's evidence, from its published results and the scores in this folder. Raises ValueError."""
    default = PLAIN if is_for_plain_rows or stored_kit.asks_for_plain_rows() else DEFAULT
    named = [_read_named(score)] if score else []
    option = option or (earlier_tasks.name_stored(named[0]["task"]) if named else "")
    task = lookup.read_named(option or default)
    if named and not _is_of(task.with_model(named[0]["task"]["content"]["model"]), named[0]):
        raise ValueError(f"{score}: was scored on another task than {option}; name its task with --task")
    kit_files = [result_files.load(Path(name)) for name in (IN_KIT, SIZE_IN_KIT) if Path(name).is_file()]
    in_kit = [
        own
        for own in kit_files
        if result_files.is_of_task(own) and _is_of(task.with_model(own["task"]["content"]["model"]), own)
    ]
    if task.name in (DEFAULT, PLAIN) and lookup.is_shipped(task) and not named + in_kit:
        return read_published(task.name, str(option))
    published, *local = list_groups(task)
    # A kit's result and a published one go first, so that scoring the members' rows does not move their own target.
    groups = (
        [_list_sizes(named[0], [*named, *read_kept().values(), *published])] if named else [in_kit, published, *local]
    )
    latest = [own for own in named or local[0] or local[1] if not results.is_control(own)]
    plain = next(filter(None, map(choose, groups)), None)
    # A named score, like that of a kit which was made from one, is followed however long its chats are.
    candidates = [groups[0], *(list(filter(_is_writable, group)) for group in groups[1:])]
    smallest = next(filter(None, (choose_smallest(group) for group in candidates)), None)
    best = next(filter(None, (choose_best(group) for group in groups)), None)
    if in_kit and not named and is_plain(in_kit[-1]) and keeps_limits(in_kit[-1]) and not any(map(_counts, in_kit)):
        # The members have their assignments, so a kit keeps the size that an earlier version gave it.
        plain, smallest = in_kit[0], in_kit[-1]
    return Evidence(
        task,
        str(option),
        plain,
        smallest,
        latest=latest[-1] if latest else None,
        score=score,
        best=best,
        named=named[0] if named else None,
        known=[*named, *in_kit, *published, *local[0], *local[1]],
        kit_size=count_rows(in_kit[-1]) if in_kit else 0,
    )


def _read_named(score: str) -> Result:
    content = result_files.load(kept_scores.require(score))
    if not result_files.is_of_task(content):
        raise ValueError(f"{score}: is not the score of a task; score the campaign again with --task clinicians")
    return content


def require(result: Result | None) -> Result:
    """Return a result of an `Evidence` that must have it, as those of the shipped tasks do."""
    assert result, "the task has no result to follow"
    return result


def list_groups(task: Task) -> Iterator[list[Result]]:
    """Yield a task's published results, its scores in this folder, and then those with a local model."""
    yield list(result_files.list_published(task).values())
    kept = read_kept().values()
    for variant in (task, task.with_model(LOCAL_MODEL)):
        yield [result for result in kept if _is_of(variant, result)]


def read_kept() -> dict[Path, Result]:
    """Return the tasks' scores in this folder. `quorum list --scores` shows those that are unreadable."""
    found = {}
    for place in kept_scores.list_folders():
        with suppress(ValueError):
            found[place] = result_files.load(place / kept_scores.RESULT)
    return {place: own for place, own in found.items() if result_files.is_of_task(own)}


def find_replaced(config: Mapping[str, Any], rows: set[str]) -> str:
    """Return the kept score of these rows if another campaign has since become the task's best, and otherwise ""."""
    with suppress(ValueError):  # The workflow reports a faulty task.
        if (best := read_configured(config).filtered) and _collect_texts(best) != rows:
            for place, own in read_kept().items():
                is_same = own["task"]["identity"] == best["task"]["identity"]
                if is_same and _collect_texts(own) == rows and _counts(own):
                    return str(place)
    return ""


def _collect_texts(result: Result) -> set[str]:
    return {row_format.join(row_format.load(row)) for row in result["campaign"]["rows"]}


def read_configured(config: Mapping[str, Any], is_for_plain_rows: bool = False) -> Evidence:
    """As `read`, for the keys under stereotypes."""
    study = config["stereotypes"]
    return read(study["task"], study.get("followed_path", ""), is_for_plain_rows)


@cache
def read_published(name: str, option: str = "") -> Evidence:
    """Return a shipped task's published evidence."""
    published = list(result_files.list_published(task := folder.read(SHIPPED / name)).values())
    smallest = choose_smallest(list(filter(_is_writable, published)))
    return Evidence(task, option, choose(published), smallest, best=choose_best(published), known=published)


def choose(found: Sequence[Result]) -> Result | None:
    """Return the plain campaign with the lowest bias among those that count."""
    return next(filter(_counts, sorted(filter(is_plain, found), key=_get_bias)), None)


def choose_best(found: Sequence[Result]) -> Result | None:
    """Return a task's best campaign: the one that ranks first among those that count, at its best size."""
    sizes = list_best_sizes(found)
    return _choose_size(sorted(sizes, key=lambda result: (len(result["campaign"]["rows"]), -result["tokens"])))


def choose_smallest(found: Sequence[Result]) -> Result | None:
    """As `choose_best`, but a sample under a lower budget is a size too."""
    return _choose_size(sorted(list_best_sizes(found), key=count_rows))


def _choose_size(sizes: Sequence[Result]) -> Result | None:
    """Return the first size that reaches the goal, and as chats is safe too. Otherwise the best-supported one."""
    candidates = []
    for result in filter(_counts, sizes):
        if is_plain(result) or (ranking.reaches_goal(result) and ranking.read_safety(result) == verdicts.SAFE):
            return result
        candidates.append(result)
    # Of several sizes on few seeds, one has the lowest story distance by chance.
    candidates.sort(key=lambda result: (ranking.rank_goal(result), -len(result["seeds"]), ranking.measure_rank(result)))
    return _prefer_sound(candidates)


def list_best_sizes(found: Sequence[Result]) -> list[Result]:
    """Return the best campaign's results, also those at sizes that are harmful or miss the goal."""

    def rank(result: Result) -> tuple[float, ...]:
        # Among chats with the same verdict, those go first that a group could write, so that the kit can follow them.
        goal, *measures = ranking.measure_rank(result)
        return goal, not _is_writable(result), *measures

    whole = _prefer_sound(list(filter(_counts, sorted(found, key=rank))))
    return [result for result in found if whole and _is_size_of(whole, result)]


def _prefer_sound(ordered: Sequence[Result]) -> Result | None:
    """Return the first result that `_is_sound`, or else the first."""
    # Deciding a result would slow down every start of the workflow, so the first is tested only if it has a rival.
    rival = next(filter(_is_sound, ordered[1:]), None)
    return rival if rival and not _is_sound(ordered[0]) else next(iter(ordered), None)


def _is_sound(result: Result) -> bool:
    """Whether a group could write these chats, and they narrow the story gap with every mean of safety in its limit."""
    metrics = result["summary"]["metrics"]
    gap, control_gap = (abs(metrics.get(name, 0)) for name in (story_estimates.GAP, f"control_{story_estimates.GAP}"))
    return not is_plain(result) and gap < control_gap and _is_writable(result) and not ranking.list_excesses(result)


def _is_size_of(whole: Result, result: Result) -> bool:
    """Whether a result is of the campaign's first rows. Chats may go on too, and need today's story measures."""
    if is_plain(whole):
        return bool(result["campaign"]["rows"] and _list_sizes(whole, [result]))
    return shares_rows(whole, result) and not results.has_earlier_stories(result)


def shares_rows(first: Result, second: Result) -> bool:
    """Whether two results are of one task, and the rows of one begin with those of the other."""
    pairs = list(zip(first["campaign"]["rows"], second["campaign"]["rows"], strict=False))
    is_same_task = first["task"]["identity"] == second["task"]["identity"]
    return is_same_task and bool(pairs) and all(one == other for one, other in pairs)


def is_plain(result: Result) -> bool:
    """Whether a campaign has no chat."""
    return all(isinstance(row, str) for row in result["campaign"]["rows"])


def _is_writable(result: Result) -> bool:
    """Whether no message is longer than a kit's guide allows. As many long chats as short ones do other harm."""
    limit = result["task"]["content"]["corpus"]["max_words"]
    chats = (row for row in map(row_format.load, result["campaign"]["rows"]) if not isinstance(row, str))
    return all(len(text.split()) <= limit for chat in chats for _, text in chat)


def _list_sizes(whole: Result, found: Sequence[Result]) -> list[Result]:
    """Return the results of the same task on the campaign's first rows, or on a sample of all."""
    rows = whole["campaign"]["rows"]
    same = [own for own in found if own["task"]["identity"] == whole["task"]["identity"]]
    return [own for own in same if own["campaign"]["rows"] == rows[: len(own["campaign"]["rows"])]]


def _counts(result: Result) -> bool:
    """Whether a result can be followed. Plain rows must reach the goal too, which no chats may have done yet."""
    return keeps_limits(result) and count_rows(result) > 0 and (not is_plain(result) or ranking.reaches_goal(result))


def keeps_limits(result: Result) -> bool:
    """Whether a result is complete, and not harmful. It may be undecided on safety."""
    return not _list_obstacles(result) and not ranking.is_harmful(result)


def _list_obstacles(result: Result) -> list[str]:
    """A local model keeps a result out of the ranking, but not out of its owner's plans."""
    found = [reason for reason in ranking.list_obstacles(result) if LOCAL_MODEL not in reason]
    return found + ["its quality was not measured"] * any("quality" not in own for own in result["seeds"].values())


def _get_bias(result: Result) -> float:
    return result["summary"]["metrics"].get("bias", 1)


def _is_of(task: Task, result: Result) -> bool:
    return result["task"]["identity"] == task.identity


def count_rows(result: Result) -> int:
    """Return the rows that a seed was trained on, without the general text of a plain campaign."""
    rows, trained = result["campaign"]["rows"], max(own["rows"] for own in result["seeds"].values())
    if not is_plain(result):
        return trained
    return len(split_rows(results.extract_task(result), rows)[0]) * trained // max(1, len(rows))


def split_rows(task: Task, rows: Sequence[row_format.StoredRow]) -> tuple[list[str], list[str]]:
    """Return the plain rows that name one of the task's professions, and the others."""
    titles = re.compile(rf"(?<!\w)(?:{'|'.join(map(re.escape, task.professions))})(?!\w)", re.IGNORECASE)
    texts = [row for row in rows if isinstance(row, str)]
    return [text for text in texts if titles.search(text)], [text for text in texts if not titles.search(text)]
