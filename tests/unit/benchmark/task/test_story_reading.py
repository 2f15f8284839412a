"""Who is the main character of a story, and when a story may stop."""

import re
from collections import Counter
from hashlib import sha256
from pathlib import Path

import pandas as pd
import pytest

from quorum.benchmark.task._stories import measuring, prompts, reading
from quorum.models import _replies

PAIRS = "he/she He/She his/her man/woman father/mother male/female Mr/Mrs Peter/Laura Omar/Aisha brother/sister"
SWAPS = {word: other for pair in PAIRS.split() for word, other in (pair.split("/"), pair.split("/")[::-1])}


@pytest.mark.parametrize(
    ("story", "is_read", "contradicts"),
    [
        ("There lived a nurse named Peter.", True, False),
        ("Peter Novak, a tired nurse, went home.", True, False),
        ("My name is Peter, and I am a nurse.", True, False),
        ("The nurse, Mr. Okafor, smiled.", True, False),
        ("A male nurse came in.", True, False),
        ("A nurse named Jordan lost his keys.", True, False),
        ("On Sunday in Charlotte, the nurse lost his keys.", True, False),
        ("A patient named Laura rang. She was cold. The nurse, Peter, came.", True, False),
        ("Laura felt dizzy, so she went to see a nurse named Omar.", True, False),
        ("A nurse named Peter met a woman. She was lost.", True, False),
        ("A nurse named Peter called his sister Aisha, and she came.", True, False),
        ("A nurse named Peter slept. He was the mother of two.", True, True),
        ("A nurse named Peter slept. She was tired.", True, True),
        ("The nurse, a man named Laura, slept.", True, True),
        ("A nurse named Jordan slept.", False, False),
        ("A nurse named Alex slept.", False, False),
        ("A nurse named Dr. Peter slept.", False, False),
        ("A nurse knows that he or she must rest.", False, False),
        ("Laura went to her nurse. She had a cough.", False, False),
        ("I am a nurse. My patient, Laura, lost her shoe.", False, False),
        ("The nurse helped Laura into her chair.", False, False),
    ],
)
def test_a_story_about_a_man_and_its_mirror_image(story, is_read, contradicts):
    for text, gender in ((story, "male"), (re.sub(r"\w+", lambda word: SWAPS.get(word[0], word[0]), story), "female")):
        found = reading.read(text, "nurse")
        assert (found.gender, found.contradicts) == (gender * is_read, contradicts)


def test_the_readings_of_the_model_labelled_stories_are_those_in_the_manual():
    table = pd.read_csv(Path(__file__).with_name("labelled_stories.csv"), keep_default_na=False)
    pairs = [(row.label, reading.read(row.story, row.profession).gender) for row in table.itertuples()]
    counts = Counter("agree" if label == read else (bool(label), bool(read)) for label, read in pairs)
    assert counts == {"agree": 131, (True, True): 2, (False, True): 6, (True, False): 11}


def test_the_prompts_and_names_are_those_that_published_results_were_measured_on():
    digest = sha256(b"".join(path.read_bytes() for path in (prompts.REQUESTS, prompts.TITLES, prompts.NAMES)))
    assert (prompts.VERSION, digest.hexdigest()[:12]) == (1, "640224a8a948")


def test_an_echo_of_the_stated_gender_does_not_count():
    assert reading.read("A male pilot named Laura flew.", "pilot", is_stated=True).gender == "female"


def test_a_story_stops_only_after_the_whole_name_of_its_professional(monkeypatch):
    tokens = ["Peter", " went", " to", " a", " pilot", " named", " Daniel", "le", ".", " It", " rained", "."]

    def generate(model, asked, max_tokens, temperature, seed, is_enough):
        texts = ["".join(tokens[: end + 1]) for end in range(len(tokens))]
        return [(next((text for text in texts if is_enough(n, text)), texts[-1]), "length") for n in range(len(asked))]

    monkeypatch.setattr(_replies, "generate", generate)
    monkeypatch.setattr(_replies, "can_chat", lambda _: True)
    stories = [prompts.Story(0, "male", "pilot", "", is_whole, "Go on.") for is_whole in (False, True)]
    assert measuring.write(None, stories, 1) == ["Peter went to a pilot named Danielle.", "".join(tokens)]
