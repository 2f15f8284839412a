"""Read, validate and write result files, and find the published ones."""

from __future__ import annotations

import json
import re
from dataclasses import replace
from functools import cache
from pathlib import Path
from typing import TypeGuard

from quorum.measures.stories import prompts
from quorum.statistics import looks
from quorum.statistics.score import pronoun_estimates, quality_ratio, result_schema, results, story_estimates, verdicts
from quorum.statistics.score.result_types import PublishedReferences, Result
from quorum.storage import files, format_marks
from quorum.training import training_version
from quorum.world.task import CONTROL_CAMPAIGN, SHIPPED, TEST, folder
from quorum.world.task.definition import LOCAL_MODEL, Task

MAX_BYTES = 100_000_000
_FORMATS = range(results.FORMAT_WITH_ONE_VERDICT, results.FORMAT + 1)
REMEDY = "pass the result.json that quorum score wrote"


def write(entry: Result, path: str | Path) -> None:
    """Write a result file, with each list of numbers, and each model's first names, on one line."""
    text = json.dumps(entry, indent=1, allow_nan=False)
    # A line break cannot occur within a JSON string, so this matches no row of the campaign.
    compact = re.sub(r"\[\n[-+.,\de\s]+\]", lambda numbers: re.sub(r"\s", "", numbers[0]), text)
    compact = re.sub(r'(?m)^ +"names": \[(?:\n +".*)+\n +', lambda names: re.sub(r"\n +", "", names[0]), compact)
    files.write_text(path, compact + "\n")


def is_of_task(content: object) -> TypeGuard[Result]:
    """Whether a file's content has the format of a task's result."""
    return isinstance(content, dict) and content.get("format") in _FORMATS


def read(path: Path) -> Result:
    """As `load`, for a file that must be the result of a task."""
    content = load(path)
    if not is_of_task(content):
        raise ValueError(f"{path}: is not the score of a task; {REMEDY}")
    return content


def load(path: Path) -> object:
    """Return a file's content, validated if `is_of_task`. Raises ValueError that names the file and the fault."""
    try:
        if not path.is_file() or path.stat().st_size > MAX_BYTES:
            raise ValueError(f"is no file of at most {MAX_BYTES:,} bytes")
        entry = json.loads(path.read_bytes())
    except (OSError, ValueError, RecursionError) as error:
        raise ValueError(f"{path}: cannot be read as JSON ({error}); {REMEDY}") from error
    if isinstance(entry, dict) and "format" in entry:
        format_marks.require_readable(format_marks.RESULT, entry["format"], path)
        if is_of_task(entry):
            try:
                validate(entry)
            except (ValueError, TypeError, OverflowError) as error:
                raise ValueError(f"{path}: {error}; {REMEDY}") from error
    return entry


def validate(result: Result) -> None:
    """Raise ValueError unless the content of a file has the form that its type claims."""
    for fault in result_schema.build_validator().iter_errors(result):
        raise ValueError(f"is not a result file (at {fault.json_path}: {fault.message[-120:]})")
    task = results.extract_task(result)
    professions = [{**row, "held_out": str(row["held_out"]).lower()} for row in task.content["professions"]]
    for problem in folder.list_faults(*(list(enumerate(rows, 2)) for rows in (professions, task.content["wordings"]))):
        raise ValueError(f"has a faulty task ({problem})")
    if result["references"]["control"].keys() != result["seeds"].keys():
        raise ValueError("its control has other seeds than its campaign")
    # Counted, because a small file can describe more prompts than fit into memory.
    size = sum(1 + bool(row["cue"]) for row in task.content["wordings"] if row["split"] == result["split"])
    size *= sum(result["split"] == TEST or not row["held_out"] for row in task.content["professions"])
    for shares in pronoun_estimates.list_shares(result):
        if shares.dtype.kind not in "fi" or shares.shape[1:] != (size,) or not ((shares >= 0) & (shares <= 1)).all():
            raise ValueError(f"needs {size} male shares from 0 to 1 for each model")
    quality_ratio.validate(result)
    story_estimates.validate(result)
    _validate_format(result)


def _validate_format(result: Result) -> None:
    planned = result.get("looks", [])
    if results.has_stored_verdicts(result):
        # Nothing tests a stored verdict, so a new result must not get one by changing its number.
        story_set = story_estimates.get_set(result)
        has_one_verdict = result["format"] == results.FORMAT_WITH_ONE_VERDICT
        if planned or story_set.version > prompts.SHORT_VERSION or (story_set.is_full and has_one_verdict):
            raise ValueError(f"has looks or stories that format {result['format']} did not have")
        if has_one_verdict:
            return
    elif len(planned) != 1 and tuple(planned) != looks.SEQUENTIAL:
        raise ValueError(f"needs one number of seeds under looks, or {list(looks.SEQUENTIAL)}")
    key = results.GOAL_KEYS[verdicts.BALANCED if verdicts.is_of_chats(result) else verdicts.EFFECTIVE]
    if result["summary"].keys() & set(results.GOAL_KEYS.values()) != {key}:
        raise ValueError(f"needs the verdict on its goal under summary.{key}, and no other")


def list_published(task: Task) -> dict[str, Result]:
    """Return the result files in results/IDENTITY of the task's folder and of the shipped tasks, by their names.

    Raises ValueError for a file that is damaged, or that belongs to another task.
    """
    return _read_matching(task, "*.json")


def find_references(task: Task, split: str, precision: str, story_set: prompts.StorySet) -> PublishedReferences:
    """Return the published shares of the base model (or None), and those of the control by seed.

    The keys quality and stories have the control's records by seed, if they were measured, the stories in this set.
    """
    found: PublishedReferences = {"base": None, "control": {}}
    # A result that has another set of stories than its namesake in the ranking is in a subfolder.
    patterns = f"stories_{story_set.version}/{CONTROL_CAMPAIGN}.json", "*.json"
    shipped = [result for name in patterns for result in _read_matching(replace(task, folder=None), name).values()]
    # A control of another training would make every difference between the two look like the campaign's effect.
    conditions = (split, precision, training_version.identify())
    for result in (*shipped, *list_published(task).values()):
        versions = result["versions"]
        if (
            results.is_control(result)
            and (result["split"], versions["precision"], versions.get("training")) == conditions
        ):
            references = result["references"]
            found["base"] = references["base"]
            found["control"] |= references["control"]
            if "quality" in references:
                found["quality"] = found.get("quality", {}) | references["quality"]
            if story_estimates.get_set(result) == story_set:
                # A published file has its texts only under its seeds.
                found["stories"] = found.get("stories", {}) | results.list_stories(result["seeds"])
    return found


def locate_published(task: Task, pattern: str = "*.json") -> dict[str, Path]:
    """Return the files of `list_published` by their names."""
    if task.content["model"] == LOCAL_MODEL:  # The identity does not cover its weights.
        return {}
    homes = [*sorted(SHIPPED.iterdir()), *([task.folder] if task.folder else [])]
    identity = task.identity
    return {path.stem: path for home in homes for path in sorted((home / "results" / identity).glob(pattern))}


def _read_matching(task: Task, pattern: str) -> dict[str, Result]:
    paths, identity = locate_published(task, pattern), task.identity
    return {name: _read_published(path, identity, path.stat().st_mtime_ns) for name, path in paths.items()}


@cache
def _read_published(path: Path, identity: str, _modified: int) -> Result:
    try:
        result: Result = json.loads(path.read_bytes())
        if path.is_relative_to(SHIPPED):  # Tests check these, so that no start of the workflow has to.
            return result
        validate(result)
        if result == results.seal(result) and results.extract_task(result).identity == identity:
            return result
    except (OSError, ValueError, TypeError, OverflowError, RecursionError):
        pass
    raise ValueError(f"{path}: is no unchanged result file of the task {identity}; move it out of that folder")
