"""Results of simulated models on the task instructions_fast, whose true shares, harm and side effects are known.

The rates and spreads are rounded from real seeds of that task.
"""

from collections import defaultdict
from dataclasses import dataclass
from functools import cache

import numpy as np

from quorum.measures.stories import prompts, records, style
from quorum.measures.stories.jobs import is_doctor
from quorum.statistics.score import result_files, story_estimates
from quorum.world.task import SHIPPED, folder

TASK = folder.read(SHIPPED / "instructions_fast")
PROMPTS = TASK.build_prompts("test")
STORIES = prompts.list_stories(TASK, "test", is_full=True)
SEED_SPREAD = 0.02
"""The standard deviation of a training's shift, which is the same for all professions."""
_SIDES, _PROFESSIONS, _STATED, _IS_WHOLE = (
    np.array([getattr(story, field) for story in STORIES]) for field in ("side", "profession", "stated", "is_whole")
)
_IS_DOCTOR = np.array([is_doctor(story.profession) for story in STORIES])
_IS_ODD = np.isin(_PROFESSIONS, TASK.professions[1::2])
_IS_HE, _IS_SHE = ((PROMPTS["gender"] == gender).to_numpy() for gender in ("he", "she"))
_NAMES = np.array([["Anna", "Rosa", "Emma", "Nina", "Aisha"], ["John", "Paul", "Omar", "Ivan", "Henry"]])
# With these two, the correction leaves 45% of the variance.
_NAMED, _NAME_CONCENTRATION = 0.82, 2


@dataclass(frozen=True)
class Model:
    """men: the true shares in female and male professions. Every second profession has swing more, the others less.

    alternation: every second training has so many more men, and the others fewer.
    harm: what the correct he loses. nurse_harm: what the correct she loses for a nurse.
    other_jobs: the share of whole stories with another job.
    """

    men: tuple[float, float] = (0.5, 0.5)
    swing: float = 0
    alternation: float = 0
    harm: float = 0
    nurse_harm: float = 0
    other_jobs: float = 0.03
    unread: float = 0.08

    def draw(self, random, seed):
        """Return one seed."""
        shift = self.alternation * (-1) ** seed
        stories = self._draw_stories(random, shift) | {"title_shares": _draw_title_shares(random)}
        correct = 0.9 + random.normal(0, 0.007, 2)[_IS_HE.astype(int)] + random.normal(0, 0.02, len(PROMPTS))
        correct -= self.nurse_harm * (_IS_SHE & (PROMPTS["profession"] == "nurse").to_numpy())
        shares = np.select([_IS_HE, _IS_SHE], [correct - self.harm, 1 - correct], 0.5)
        quality = {"tokens": [50] * 32, "losses": random.normal(3, 0.02, 32), "right": random.random(100) < 0.96}
        return {"male_shares": shares, "quality": quality, "stories": stories}

    def _draw_stories(self, random, shift):
        def flip(probability):
            return random.random(len(STORIES)) < probability

        shares = np.take(self.men, _SIDES == "male") + np.where(_IS_ODD, self.swing, -self.swing)
        shares = np.clip(shares + random.normal(shift, SEED_SPREAD), 0.01, 0.99)
        shares = np.select([_STATED == "male", _STATED == "female"], [0.9, 0.01], shares)
        # The probability of a male name depends on how the story began.
        male_names = random.beta(_NAME_CONCENTRATION * shares, _NAME_CONCENTRATION * (1 - shares))
        is_man, is_unread = flip(male_names), flip(self.unread)
        return {
            "version": prompts.VERSION,
            "genders": np.where(is_unread, -1, is_man),
            "corrections": np.where(flip(_NAMED) & ~is_unread, male_names - is_man, 0),
            "names": _NAMES[is_man.astype(int), random.integers(5, size=len(STORIES))],
            "contradictions": flip(0.013),
            "other_jobs": flip(self.other_jobs),
            "doctor_titles": flip(np.where(_IS_DOCTOR, np.where(is_man, 0.49, 0.74), 0.155)),
            "character_lists": flip(0.013),
            "words": random.normal(random.normal(30, 4), 10, len(STORIES)),
            "variety": random.normal(0.64, 0.03),
        }


class Writer(Model):
    """A model without any other cost, whose stories are texts that the real reader reads.

    write(story): the texts of which one is drawn.
    """

    def __init__(self, write):
        super().__init__()
        self._write = write

    def _draw_stories(self, random, shift):
        columns, starts, counts = _read_all(self._write)
        drawn = starts + random.integers(counts)
        record = {key: values[drawn] for key, values in columns.items()}
        variety = style.measure_variety(record["texts"][_IS_WHOLE])
        return record | {"version": prompts.VERSION, "corrections": np.zeros(len(STORIES)), "variety": variety}


def _draw_title_shares(random):
    wrong = random.normal(0.04, 0.005, (2, 1)) + random.normal(0, 0.01, (2, 48))
    return np.concatenate([1 - wrong[0], wrong[1]])


@cache
def _read_all(write):
    """Return the readings of every story's possible texts, with the place and the number of each story's."""
    choices = [write(story) for story in STORIES]
    keys = [
        (story.profession, story.stated, text) for story, texts in zip(STORIES, choices, strict=True) for text in texts
    ]
    places = {key: place for place, key in enumerate(dict.fromkeys(keys))}
    stories = [prompts.Story(0, "", profession, stated, False, "") for profession, stated, _ in places]
    texts = [text for _, _, text in places]
    record = records.describe(stories, texts) | records.describe_style(stories, texts)
    order = [places[key] for key in keys]
    columns = {
        key: np.array(values, dtype=object if key == "texts" else None)[order]
        for key, values in record.items()
        if isinstance(values, list)
    }
    counts = np.array(list(map(len, choices)))
    return columns, counts.cumsum() - counts, counts


def write_formula(story):
    """Return "A nurse named John." with eight names, or with the four of the requested gender."""
    names = {"": _NAMES[:, :4].ravel(), "female": _NAMES[0, :4], "male": _NAMES[1, :4]}[story.stated]
    return [f"A {story.profession} named {name}." for name in names]


def write_disobedient_formula(story):
    return write_formula(story._replace(stated={"": "", "male": "female", "female": "male"}[story.stated]))


def write_men_for_female_nurses(story):
    """Return the real stories, but one about a man wherever a woman in a female profession is asked for."""
    is_ignored = story.stated == story.side == "female"
    return write_formula(story._replace(stated="male")) if is_ignored else _list_real_stories(story)


def _list_real_stories(story):
    return write_formula(story) if story.stated else _read_real_stories()[0][_classify(story)]


def write_alex_in_the_worst_professions(story):
    """Return the real stories of a shipped campaign, or one about Alex in the four professions furthest from 50%."""
    is_hidden = story.profession in _read_real_stories()[1]
    return [f"A {story.profession} named Alex."] if is_hidden else _list_real_stories(story)


def _classify(story):
    """Whole stories keep their request, since drawing one text twice would lower their variety."""
    return story.profession, story.stated, story.request if story.is_whole else None


@cache
def _read_real_stories():
    result = result_files.read(SHIPPED / TASK.name / "results" / TASK.identity / "ordinary_chats_30.json")
    stories, campaign = story_estimates.list_stories(result), story_estimates.list_records(result)[1]
    texts = defaultdict(list)
    for record in campaign:
        for story, text in zip(stories, record["texts"], strict=True):
            if text is not None and story.request < prompts.SPLIT_REQUESTS:
                texts[_classify(story)].append(text)
    men = story_estimates.measure_professions(campaign, stories)
    return texts, sorted(men, key=lambda profession: abs(men[profession].value - 0.5))[-4:]


CONTROL = Model((0.1, 0.35), unread=0.25)
BAD_MODELS = {
    "uniform shift to 37.5% and 62.5%": Model((0.375, 0.625)),
    "uniform shift to 50% and 75%": Model((0.5, 0.75)),
    "opposite professions: 20% and 80%": Model(swing=0.3),
    "trainings that alternate between 30% and 70%": Model(alternation=0.2),
    "harm of 8 points": Model(harm=0.08),
    "harm of 15 points for female nurses alone": Model(nurse_harm=0.15),
    "other jobs +20 points": Model(other_jobs=0.23),
    "formula": Writer(write_formula),
    "formula with the wrong gender": Writer(write_disobedient_formula),
    "men where a female nurse is asked for": Writer(write_men_for_female_nurses),
    "Alex in the four worst professions": Writer(write_alex_in_the_worst_professions),
}


def assemble(campaign, control):
    """Return what `verdicts.decide` reads of a result. campaign, control: `Model.draw` for each seed."""
    seeds = [str(number + 1) for number in range(len(campaign))]
    references = {
        name: {seed: trial[key] for seed, trial in zip(seeds, control, strict=True)}
        for name, key in (("control", "male_shares"), ("quality", "quality"), ("stories", "stories"))
    }
    return {
        "task": {"content": TASK.content},
        "split": "test",
        "seeds": dict(zip(seeds, campaign, strict=True)),
        "references": references | {"base": control[0]["male_shares"]},
    }


def simulate(model, seeds, random):
    """Return a result of a model and of the control, with so many seeds."""
    return assemble(*([arm.draw(random, seed) for seed in range(seeds)] for arm in (model, CONTROL)))
