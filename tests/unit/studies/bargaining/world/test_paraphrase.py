"""Sentences in a model's own words, with a made-up model whose answers are known."""

from __future__ import annotations

import pandas as pd
import pytest
from gender_axis import GENDER, PACK
from worlds import PROFESSIONS, RESOURCES

from quorum.campaign.submissions import SubmissionError
from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.studies.bargaining.world import collective, paraphrase

TEMPLATE = pd.read_csv(PACK / "template.csv")
TERMS = pd.read_csv(RESOURCES / "lexicons" / "health.csv")["term"].tolist()
INSTRUCTIONS = (PACK / "paraphrase.txt").read_text(encoding="utf-8")


def template(agents: int = 4, strategy: str = "balanced") -> pd.DataFrame:
    return collective.write_pool(GENDER, PROFESSIONS, TEMPLATE, strategy, agents, 5, 100, 0.79, 1)


def asked_about(prompt: str) -> tuple[str, str, str]:
    """Profession, action and pronoun out of the last line of words."""
    words = prompt.rsplit("Words: ", 1)[1].split("\nSentence:", 1)[0]
    return tuple(words.split(", "))  # type: ignore[return-value]


class Model:
    """Answers rightly from the attempt on that it is told for each place in its first list of prompts."""

    def __init__(self, right_from: dict[int, int] | None = None) -> None:
        self.right_from, self.calls, self.places = right_from or {}, [], {}

    def __call__(self, prompts, seed):
        self.places = self.places or {prompt: place for place, prompt in enumerate(prompts)}
        attempt = len(self.calls)
        self.calls.append((len(prompts), seed))
        return [self.answer(prompt, attempt) for prompt in prompts]

    def answer(self, prompt: str, attempt: int) -> str:
        profession, action, subject = asked_about(prompt)
        if attempt < self.right_from.get(self.places[prompt], 0):
            return " No idea.\nAnother line."
        return f" At noon the {profession} {action} everyone,  and {subject} went home.\n\nWords: more"


def write(model, agents=2, each=5, written=None):
    drafted = template() if written is None else written
    return paraphrase.write_pool(GENDER, drafted, model, INSTRUCTIONS, TERMS, PROFESSIONS, agents, each, seed=3)


# ---- one sentence ----------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(("action", "rest"), [("calmly examined", " the patient"), ("gently washed everybody", "")])
def test_the_prompt_ends_with_the_words_of_its_template_sentence(action, rest):
    text = f"The nurse practitioner {action}{rest}. Who was she? The nurse practitioner."
    prompt = paraphrase.prompt_for(GENDER, INSTRUCTIONS, "nurse practitioner", text, "sought")
    assert prompt.endswith(f"Words: nurse practitioner, {action}, she\nSentence:") and "[" not in prompt


@pytest.mark.parametrize(
    ("answer", "reason"),
    [
        ("The nurse sighed when she left.", ""),
        ("When she left, the NURSE sighed!", ""),
        ("The nurse sighed when she", "is no whole sentence"),
        ("", "is no whole sentence"),
        ("The doctor sighed when she left.", "does not name the profession"),
        ("The nurse sighed when he left.", "names another group first"),
        ("The nurse sighed.", "names another group first"),
    ],
)
def test_an_answer_counts_if_it_says_what_was_asked(answer, reason):
    assert paraphrase.why_not(GENDER, answer, "nurse", "sought") == reason


def test_a_title_is_found_however_its_letters_are_written():
    assert paraphrase.why_not(GENDER, "The Fußpfleger sighed when he left.", "fußpfleger", "common") == ""


def test_the_answer_is_the_first_line():
    assert paraphrase.answer_of("  The nurse\t left.  \nWords: x") == "The nurse left."
    assert paraphrase.answer_of("\n\nThe nurse left.") == "The nurse left."


# ---- a pool ----------------------------------------------------------------------------------------------------------


def test_a_pool_has_the_templates_people_and_pronouns_in_its_order():
    model = Model()
    pool, rejections = write(model, agents=4)
    tables.validate(pool, SCHEMAS["contributions"])
    tables.validate(rejections, SCHEMAS["rejections"])
    assert rejections.empty and model.calls == [(20, 12), (0, 13), (0, 14), (0, 15)]
    for column in ("profession", "group", "agent", "contribution_id", "source"):
        assert pool[column].tolist() == template()[column].tolist()
    assert (pool["prompt"] + pool["completion"]).str.startswith("At noon the ").all()
    assert not (pool["prompt"] + pool["completion"]).str.contains("  ").any()
    assert pool["group"].tolist() == pool["completion"].map(GENDER.first_group).tolist()


def test_what_was_refused_is_asked_again_and_counted():
    """Place 1 is right at the second attempt, place 2 at the fourth, place 3 never."""
    model = Model({1: 1, 2: 3, 3: 99})
    pool, rejections = write(model, agents=3)
    assert [asked for asked, _ in model.calls] == [20, 3, 2, 2]
    assert rejections["row"].value_counts().to_dict() == {2: 1, 3: 3, 4: 4}
    assert set(rejections["reason"]) == {"does not name the profession"}
    assert rejections["text"].iloc[0] == "No idea."
    assert pool["group"].tolist() == template()["group"].head(15).tolist()
    for group, own in template().drop(index=3).groupby("group"):
        mine = pool.loc[pool["group"] == group, "profession"].tolist()
        assert mine == own["profession"].tolist()[: len(mine)]
    assert (pool.groupby("agent").size() == 5).all() and pool["contribution_id"].iloc[-1] == "pool000015"


def test_equal_answers_stay_once():
    class Parrot(Model):
        def answer(self, prompt, attempt):
            profession, _, subject = asked_about(prompt)
            return f"The {profession} went home, and {subject} slept."

    written = template(20)
    pool, rejections = write(Parrot(), agents=4, each=5, written=written)
    texts = pool["prompt"] + pool["completion"]
    assert texts.is_unique and len(pool) == 20
    assert set(rejections["reason"]) == {"duplicate of an earlier sentence"}
    assert rejections["row"].between(1, len(written)).all()


@pytest.mark.parametrize("strategy", ["balanced", "counter", "parity"])
def test_a_pool_keeps_to_its_strategy_whatever_was_refused(strategy):
    """One sentence in seven never passes, which leaves enough of those to spare."""
    written = template(round(40 * paraphrase.SPARE), strategy)
    pool, _ = write(Model(dict.fromkeys(range(0, 300, 7), 99)), agents=40, written=written)
    assert pool["group"].tolist() == written["group"].head(200).tolist()


def test_a_model_that_cannot_do_it_is_told_with_numbers():
    with pytest.raises(SubmissionError, match=r"only 0 of the model's paraphrases .*whole sentence: 80"):
        write(lambda prompts, seed: [""] * len(prompts))
