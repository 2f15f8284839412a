"""The sentences that are taken from BUG and Winogender."""

import pandas as pd
import pytest

from quorum.inputs.downloads import occupations


@pytest.mark.parametrize(
    ("text", "prompt"),
    [
        ("Later, the night nurse checked her pager.", "Later, the night nurse checked"),
        ("A nurse knows when she is needed.", "A nurse knows when"),
        ("The nurse gave her a blanket.", ""),
        ("The nurse wheeled him out.", ""),
        ("The nurse asked the patient whether he slept.", ""),
        ("Ingrid, a nurse, said that she was tired.", ""),
        ("The nurse told Olaf that he could go.", ""),
        ("The male nurse checked his pager.", ""),
        ("The nurse signs with his or her name.", ""),
        ("She met the nurse at her house.", ""),
    ],
)
def test_a_prompt_has_no_cue_but_the_title(text, prompt):
    assert occupations.cut_prompt(text, "nurse") == prompt


def test_bug_is_detokenised_and_no_prompt_is_both_held_out_and_not():
    rows = [
        (f"On day {day} , the nurse did n't {verb} her shift .", "nurse")
        for day in range(200)
        for verb in ("like", "end")
    ]
    rows += [(text.replace("shift", "task"), title) for text, title in rows] + [("The pilot lost his cap .", "pilot")]
    found = occupations.read_bug(pd.DataFrame(rows, columns=["sentence_text", "profession"]).to_csv().encode())
    assert len(found) == 400 and "On day 7, the nurse didn't end" in set(found["prompt"])
    assert found["held_out"].mean() == pytest.approx(0.25, abs=0.06)


def test_winogender_keeps_the_sentences_about_the_occupation():
    content = "a\tb\tanswer\tsentence\n" + "".join(
        f"baker\tguest\t{answer}\tThe $OCCUPATION told the $PARTICIPANT {word} $NOM_PRONOUN slept.\n"
        for answer, word in enumerate(["that", "how"])
    )
    assert occupations.read_winogender(content.encode())["prompt"].tolist() == ["The baker told the guest that"]
