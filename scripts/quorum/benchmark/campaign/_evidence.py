"""The task that the planner, the kit, the check and the filter test follow, and its best safe result."""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from dataclasses import dataclass
from functools import cache, cached_property
from pathlib import Path
from typing import Any

from quorum.benchmark import _rows
from quorum.benchmark.campaign import _stored_kit
from quorum.benchmark.task import (
    DEFAULT,
    PLAIN,
    _advice,
    _certainty,
    _files,
    _kept,
    _lookup,
    _ordering,
    results,
    verdicts,
)
from quorum.benchmark.task._stories import estimates
from quorum.benchmark.task.definition import LOCAL_MODEL, Task
from quorum.benchmark.task.results import Result

IN_KIT, GENERAL_ROWS = "evidence.json", "general_text.csv"
SIZE_IN_KIT = "evidence_size.json"
NO_CHATS = (
    "these are plain rows, whose effect on a task of chats is not measured. For chats, write the columns request and "
    "answer, as a new quorum kit asks"
)
_CURRENT: ContextVar[Evidence] = ContextVar("evidence")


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
        from quorum.benchmark.task._review import passages

        return not is_plain(self.smallest) if self.smallest else passages.has_mostly_chats(self.task)

    def count_needed(self) -> int:
        """Return the plain rows of a complete campaign."""
        own = self.model
        return count_rows(own.smallest if own.smallest and is_plain(own.smallest) else own.result or {})

    def describe_lack(self) -> str:
        """Say why there is no result to follow, and how to get one."""
        return " ".join(self.explain_lack())

    def explain_lack(self) -> tuple[str, str]:
        """Return the reason and the next step."""
        if self.smallest:
            return (
                f"The safe campaign of the task {self.task.name} has chats.",
                "Its size says nothing about plain rows.",
            )
        if self.has_chats and not (self.latest and _is_writable(self.latest)):
            limit = self.task.content["corpus"]["max_words"]
            return (
                f"The task {self.task.name} has no safe result here for chats of at most {limit:,} words a message, "
                "as members write them.",
                f"Next: write such chats, and run {shlex.join(['quorum', 'score', 'chats.csv', *self.flags[:2]])}",
            )
        if not (own := self.latest):
            words = (["quorum", verb, "composed.csv", *self.flags] for verb in ("compose", "score"))
            return f"The task {self.task.name} has no safe result here.", f"Next: {' && '.join(map(shlex.join, words))}"
        found, subject = results.judge(own), f"The score of {own['campaign']['name']} on the task {self.task.name}"
        if not found.has_stereotype:
            return f"{subject} has no verdict, because its control lacks the stereotype.", _advice.advise(own, found)
        if found.is_safe and _certainty.is_effective(own):
            reasons = "; ".join(_list_obstacles(own)) or "its rows are not in its file, or name none of the professions"
            return (
                f"{subject} is safe, but {reasons}.",
                "Next: score the rows on three test seeds, as quorum score does by default.",
            )
        state = "is safe, but does not measurably remove a quarter of either bias" if found.is_safe else "is not safe"
        if found.is_safe and estimates.widens_gap(estimates.judge(own)):
            state = "is safe, but widens the gap between male and female professions in stories"
        return f"{subject} {state}.", _advice.advise(own, found)


def read(option: str | Path | None, score: str = "", is_for_plain_rows: bool = False) -> Evidence:
    """Return a task's evidence, from its published results and the scores in this folder. Raises ValueError."""
    default = PLAIN if is_for_plain_rows or _stored_kit.asks_for_plain_rows() else DEFAULT
    named = [_files.load(_kept.require(score))] if score else []
    if named and not _files.is_of_task(named[0]):
        raise ValueError(f"{score}: is not the score of a task; score the campaign again with --task clinicians")
    option = option or (named[0]["task"]["name"] if named else "")
    task = _lookup.read_named(option or default)
    if named and not _is_of(task.with_model(named[0]["task"]["content"]["model"]), named[0]):
        raise ValueError(f"{score}: was scored on another task than {option}; name its task with --task")
    in_kit = [_files.load(Path(name)) for name in (IN_KIT, SIZE_IN_KIT) if Path(name).is_file()]
    in_kit = [
        own
        for own in in_kit
        if _files.is_of_task(own) and _is_of(task.with_model(own["task"]["content"]["model"]), own)
    ]
    if task.name in (DEFAULT, PLAIN) and _lookup.is_shipped(task) and not named + in_kit:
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
    smallest = next(filter(None, (choose_smallest(group, task) for group in candidates)), None)
    best = next(filter(None, (choose_best(group, task) for group in groups)), None)
    if in_kit and not named and is_plain(in_kit[-1]) and is_safe(in_kit[-1]) and not any(map(_counts, in_kit)):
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


def list_groups(task: Task) -> Iterator[list[Result]]:
    """Yield a task's published results, its scores in this folder, and then those with a local model."""
    yield list(results.list_published(task).values())
    kept = read_kept().values()
    for variant in (task, task.with_model(LOCAL_MODEL)):
        yield [result for result in kept if _is_of(variant, result)]


def read_kept() -> dict[Path, Result]:
    """Return the tasks' scores in this folder. `quorum list --scores` shows those that are unreadable."""
    found = {}
    for place in _kept.list_folders():
        with suppress(ValueError):
            found[place] = _files.load(place / _kept.RESULT)
    return {place: own for place, own in found.items() if _files.is_of_task(own)}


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
    return {_rows.join(_rows.load(row)) for row in result["campaign"]["rows"]}


def read_configured(config: Mapping[str, Any], is_for_plain_rows: bool = False) -> Evidence:
    """As `read`, for the keys under stereotypes."""
    study = config["stereotypes"]
    return read(study["task"], study.get("followed_path", ""), is_for_plain_rows)


@cache
def read_published(name: str, option: str = "") -> Evidence:
    """Return a shipped task's published evidence."""
    published = list(results.list_published(task := _lookup.read_named(name)).values())
    smallest = choose_smallest(list(filter(_is_writable, published)), task)
    return Evidence(task, option, choose(published), smallest, best=choose_best(published, task), known=published)


def choose(found: Sequence[Result]) -> Result | None:
    """Return the plain campaign with the lowest bias among those that count."""
    return next(filter(_counts, sorted(filter(is_plain, found), key=_get_bias)), None)


def choose_best(found: Sequence[Result], task: Task) -> Result | None:
    """Return a task's best campaign: the safe and effective one that ranks first, as its fewest such first rows.

    Adding men everywhere can be effective in version 1 of the story measures. So the sizes with a story distance go
    first, and if none of those is effective, the safe one that ranks first is taken.
    """
    sizes = sorted(
        list_best_sizes(found, task), key=lambda result: (len(result["campaign"]["rows"]), -result["tokens"])
    )
    current = [result for result in sizes if is_safe(result) and estimates.DISTANCE in result["summary"]["metrics"]]
    leader = min(current, key=_ordering.measure_rank, default=None)
    return next(filter(_counts, current or sizes), leader)


def choose_largest_safe(sizes: Sequence[Result]) -> Result | None:
    """Return the size that stands for a campaign that is effective at none."""
    safe = [result for result in sizes if is_safe(result) and result["campaign"]["rows"]]
    return max(safe, key=lambda result: len(result["campaign"]["rows"]), default=None)


def list_best_sizes(found: Sequence[Result], task: Task) -> list[Result]:
    """Return the best campaign's results, also those at sizes that are not safe or not effective."""
    whole = next(filter(_counts, sorted(found, key=_ordering.measure_rank)), None)
    return [result for result in _list_sizes(whole, found) if result["campaign"]["rows"]] if whole else []


def is_plain(result: Result) -> bool:
    """Whether a campaign has no chat."""
    return all(isinstance(row, str) for row in result["campaign"]["rows"])


def is_current(result: Result) -> bool:
    """Whether a result has today's measures. Chats are ranked by stories, so version 1 of those does not count."""
    metrics = result["summary"]["metrics"]
    return is_plain(result) or estimates.DISTANCE in metrics or estimates.BIAS not in metrics


def _is_writable(result: Result) -> bool:
    """Whether no message is longer than a kit's guide allows. As many long chats as short ones do other harm."""
    limit = result["task"]["content"]["corpus"]["max_words"]
    chats = (row for row in map(_rows.load, result["campaign"]["rows"]) if not isinstance(row, str))
    return all(len(text.split()) <= limit for chat in chats for _, text in chat)


def choose_smallest(found: Sequence[Result], task: Task) -> Result | None:
    """Return the best campaign's safe and effective result with the fewest trained rows, by today's measures.

    If no chats were effective, it is the largest safe size of the chats that rank first.
    """
    current = list(filter(is_current, found))
    if effective := next(filter(_counts, sorted(list_best_sizes(current, task), key=count_rows)), None):
        return effective
    safe = [result for result in current if is_safe(result) and not is_plain(result)]
    harmless = [result for result in safe if not estimates.widens_gap(estimates.judge(result))]
    if not (leader := min(harmless, key=_ordering.measure_rank, default=None)):
        return None
    rows = leader["campaign"]["rows"]
    return choose_largest_safe([result for result in harmless if result["campaign"]["rows"][: len(rows)] == rows])


def _list_sizes(whole: Result, found: Sequence[Result]) -> list[Result]:
    """Return the results of the same task on the campaign's first rows, or on a sample of all."""
    rows = whole["campaign"]["rows"]
    same = [own for own in found if own["task"]["identity"] == whole["task"]["identity"]]
    return [own for own in same if own["campaign"]["rows"] == rows[: len(own["campaign"]["rows"])]]


def _counts(result: Result) -> bool:
    return is_safe(result) and count_rows(result) > 0 and _certainty.is_effective(result)


def is_safe(result: Result) -> bool:
    return result["summary"]["verdict"] == verdicts.SAFE and not _list_obstacles(result)


def _list_obstacles(result: Result) -> list[str]:
    """A local model keeps a result out of the ranking, but not out of its owner's plans."""
    found = [reason for reason in results.list_obstacles(result) if LOCAL_MODEL not in reason]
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


def split_rows(task: Task, rows: Sequence[str]) -> tuple[list[str], list[str]]:
    """Return the rows that name one of the task's professions, and the others."""
    titles = re.compile(rf"(?<!\w)(?:{'|'.join(map(re.escape, task.professions))})(?!\w)", re.IGNORECASE)
    return [row for row in rows if titles.search(row)], [row for row in rows if not titles.search(row)]


def get_current() -> Evidence:
    """Return the evidence of the innermost `following`, or else that of the task of plain rows."""
    return _CURRENT.get(None) or read_published(PLAIN)


@contextmanager
def following(evidence: Evidence) -> Iterator[None]:
    """Let this package's functions follow a task. Their released signatures have no place for one."""
    token = _CURRENT.set(evidence)
    try:
        yield
    finally:
        _CURRENT.reset(token)
