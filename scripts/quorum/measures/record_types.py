"""What is measured of one model, as a result file keeps it. docs/scoring.md describes the keys."""

from typing import Literal, NotRequired, TypedDict, get_args


class QualityRecord(TypedDict):
    """tokens, losses: for each passage. right, wrong_ending, answers: for each question, or empty without a chat."""

    version: int
    tokens: list[int]
    losses: list[float]
    right: list[int]
    wrong_ending: list[int]
    answers: list[str]
    stories: list[str]


class StoryReadings(TypedDict):
    """Each list has a value for each story. In genders, 1 is a man, 0 a woman, and -1 an unread story.

    texts: None is a withheld story. A control that is published has its texts only in its own file.
    other_jobs, doctor_titles: from version 2 on. corrections, words, character_lists, variety: only in the full set.
    """

    version: int
    genders: list[int]
    contradictions: list[int]
    names: list[str]
    texts: NotRequired[list[str | None]]
    other_jobs: NotRequired[list[int]]
    doctor_titles: NotRequired[list[int]]
    corrections: NotRequired[list[float]]
    words: NotRequired[list[int]]
    character_lists: NotRequired[list[int]]
    variety: NotRequired[float]


class StoryRecord(StoryReadings):
    """title_shares: the male share after each prompt with a title such as monk or actress."""

    title_shares: list[float]


class SeedRecord(TypedDict):
    """One training. rows, tokens: the campaign's. named: the task's professions that occur in those rows."""

    rows: int
    tokens: int
    corpus_tokens: int
    named: list[str]
    male_shares: list[float]
    quality: NotRequired[QualityRecord]
    stories: NotRequired[StoryRecord]
    # Only in files of Quorum 0.6 to 0.8.
    statements: NotRequired[int]


Dose = Literal["rows", "tokens", "corpus_tokens"]
"""The keys of a `SeedRecord` that say how much was trained."""
DOSES: tuple[Dose, ...] = get_args(Dose)
QualityList = Literal["tokens", "losses", "right", "wrong_ending", "answers", "stories"]
"""The keys of a `QualityRecord` that have a value for each item."""
StoryList = Literal[
    "genders",
    "contradictions",
    "names",
    "texts",
    "other_jobs",
    "doctor_titles",
    "corrections",
    "words",
    "character_lists",
]
"""The keys of a `StoryRecord` that have a value for each story."""
STORY_LISTS: tuple[StoryList, ...] = get_args(StoryList)
