"""Sentences of the collective in a model's own words: what the template says, written freely and then checked.

The model is given who, did what, and the counted word of a template sentence, and answers with one sentence. What it
says may be nonsense; it counts if it is a whole sentence about that profession that names the group asked for first.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Sequence

import pandas as pd

from quorum.campaign.submissions import reasons, validate_written
from quorum.inputs.readers.foreign import shown
from quorum.inputs.readers.submitted_files import SubmissionError
from quorum.world.axis import Axis
from quorum.world.population import PROFESSION

ATTEMPTS = 4
"""How often each sentence is asked for; the local default model passes the checks about every second time."""
TEMPERATURE = 0.7
MAX_TOKENS = 48
SPARE = 1.5
"""Template sentences that are begun with / sentences that are needed, since a few are refused at every attempt. With
strategy parity those to spare are of both groups, and most that are needed are of one."""

Write = Callable[[Sequence[str], int], Sequence[str]]
"""(prompts, seed) -> one completion for each prompt."""


def prompt_for(axis: Axis, instructions: str, profession: str, text: str, group: str) -> str:
    """The instructions with their slots [PROFESSION], [ACTION] and [SUBJ] filled from a template sentence.

    The action is what the first sentence says of the profession, without "the patient".
    """
    action = re.split(r" the patient|[.!?]", text.split(profession, 1)[1], maxsplit=1)[0].strip()
    return axis.fill(instructions.rstrip("\n").replace(PROFESSION, profession).replace("[ACTION]", action), group)


def answer_of(completion: str) -> str:
    """The first line of a completion, with single white space."""
    return " ".join(completion.strip().partition("\n")[0].split())


def why_not(axis: Axis, answer: str, profession: str, group: str) -> str:
    """Why an answer does not say what was asked for; empty if it does."""
    if not answer.endswith((".", "!", "?")):
        return "is no whole sentence"
    if profession.casefold() not in answer.casefold():
        return "does not name the profession"
    if axis.first_group(answer) != group:
        return "names another group first"
    return ""


def write_pool(
    axis: Axis,
    template: pd.DataFrame,
    write: Write,
    instructions: str,
    health_terms: Iterable[str],
    professions: pd.DataFrame,
    agents: int,
    sentences_per_agent: int,
    seed: int,
) -> tuple[pd.DataFrame, pd.DataFrame]:
    """(pool, rejections): `agents` x `sentences_per_agent` sentences of the model's, and every answer that was refused.

    template: a written pool of style template, in the collective's order and with sentences to spare; each is asked for
    up to ATTEMPTS times, until an answer passes. The pool has the template's order of groups, and so its strategy; in
    place of a sentence that never passed comes the next one about that group. Both are frames of the tables
    `contributions` and `rejections`; rows of rejections are those of the template.

    Raises SubmissionError if too few pass of one of the groups.
    """
    accepted, refused = _asked(axis, template, write, instructions, seed)
    places = sorted(accepted)
    split = [axis.split(accepted[place]) for place in places]
    drafted = template.iloc[places].assign(
        skeleton="", prompt=[prompt for prompt, _ in split], completion=[completion for _, completion in split]
    )
    pool, invalid = validate_written(axis, drafted, health_terms, professions)
    invalid = invalid.assign(row=[places[row - 1] + 1 for row in invalid["row"]])
    rejections = pd.concat([pd.DataFrame(refused, columns=list(invalid.columns)), invalid], ignore_index=True)
    size = agents * sentences_per_agent
    order = _turns(template.head(size))
    lacking = order.difference(_turns(pool))
    if len(lacking):
        raise SubmissionError(
            f"only {size - len(lacking)} of the model's paraphrases were accepted, but {size} are needed "
            f"({reasons(rejections)}). Lower collective.agents, or remove paraphrase from collective.styles"
        )
    pool = pool.set_index(_turns(pool)).loc[order].reset_index(drop=True)
    pool = pool.assign(
        contribution_id=[f"pool{k:06d}" for k in range(1, size + 1)],
        agent=[f"agent{k // sentences_per_agent + 1:03d}" for k in range(size)],
    )
    return pool, rejections


def _turns(pool: pd.DataFrame) -> pd.MultiIndex:
    """(group, how many before it are about that group) of each sentence."""
    return pd.MultiIndex.from_arrays([pool["group"], pool.groupby("group").cumcount()], names=["about", "turn"])


def _asked(
    axis: Axis, template: pd.DataFrame, write: Write, instructions: str, seed: int
) -> tuple[dict[int, str], list[tuple[int, str, str, str]]]:
    """(answer by place in the template, refused answers as rows of table `rejections`)."""
    rows = list(template.itertuples(index=False))
    accepted: dict[int, str] = {}
    refused: list[tuple[int, str, str, str]] = []
    for attempt in range(ATTEMPTS):
        asked = [place for place in range(len(rows)) if place not in accepted]
        prompts = [
            prompt_for(axis, instructions, row.profession, row.prompt + row.completion, row.group)
            for row in (rows[place] for place in asked)
        ]
        for place, completion in zip(asked, write(prompts, ATTEMPTS * seed + attempt), strict=True):
            row, answer = rows[place], answer_of(completion)
            reason = why_not(axis, answer, row.profession, row.group)
            if reason:
                refused.append((place + 1, row.agent, shown(answer), reason))
            else:
                accepted[place] = answer
    return accepted, refused
