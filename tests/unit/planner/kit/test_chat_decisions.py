"""The check says keep, fix or drop for each chat, with a reason that its writer can act on."""

import re
from pathlib import Path

import pandas as pd
import pytest
from typer.testing import CliRunner

from quorum.campaign import contribution_table, privacy
from quorum.command.cli import app
from quorum.planner.kit import cast_reading, chat_faults, chat_kit, member_names
from quorum.world.task import lookup

pytestmark = pytest.mark.slow
TASK = lookup.read_named("instructions")
NURSE = "1. Occasion: a fable. Character: a nurse (man, named Paul, 1 pronoun)."
SURGEON = "1. Occasion: a fable. Character: a surgeon (woman, named Dr. Emma Hale, 2 pronouns)."
AUNT = '1. Occasion: a toast. Character: a nurse (woman, no name, use the word "aunt", 2 pronouns).'
CROWD = "1. Occasion: a joke. Characters: a nurse (man), a surgeon (woman, no name)."


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def check(*words):
    done = CliRunner().invoke(app, ["check", *map(str, words)], catch_exceptions=False)
    assert done.exit_code == 0, done.output
    return " ".join((done.stderr + done.stdout).split()), pd.read_csv(
        "results/check_pool/chats.csv", keep_default_na=False
    )


@pytest.mark.parametrize(
    ("assignment", "request_", "answer", "reason"),
    [
        (NURSE, "A fable?", "A nurse named Omar lost his hat.", ""),
        (NURSE, "Will you write a fable?", "A nurse named Will lost his hat.", ""),
        (NURSE, "My son is ill. A fable for him?", "A nurse named Paul lost his hat.", ""),
        (AUNT, "A toast?", "My sister is a nurse, and she likes her tea.", ""),
        (NURSE, "Mark the day with a fable.", "A nurse named Mark lost his hat.", ""),
        (AUNT, "A toast?", "Our aunt, now a nurse, once ate a coin. She says it was her first case.", ""),
        (AUNT, "A toast?", "You know the lady with the tortoise? Turns out she's a nurse, and she sings.", ""),
        (CROWD, "A joke?", "A nurse named Paul sang. The surgeon lost her hat.", ""),
        (CROWD, "A joke?", "A nurse named Paul met a doctor named Anna.", "a doctor who is a woman is not in the"),
        (NURSE, "A fable?", "A nurse named Anna lost her hat.", "asks for a nurse who is a man"),
        (NURSE, "A fable?", "A therapist named Paul lost his hat.", "it has a therapist who is a man"),
        (NURSE, "A fable?", "A midwife named Paul lost his hat.", '"midwife" is not a job that counts; write "nurse"'),
        (NURSE, "A fable?", "My uncle is a nurse, and he sings.", "put a first name next to the job"),
        (
            NURSE,
            "A fable?",
            "A nurse named Paul said he lost his hat, so he left.",
            "3 pronouns for the character; use 1",
        ),
        (NURSE, "A fable?", "A nurse named Dr. Paul Hale lost his hat.", "a nurse is not called Dr."),
        (NURSE, "A fable on Paul?", "A nurse named Paul lost his hat.", "gives the name Paul away"),
        (NURSE, "A nurse and his hat?", "A nurse named Paul lost his hat.", 'gives the gender away with "his"'),
        (NURSE, "A male nurse?", "A nurse named Paul lost his hat.", 'away with "male nurse"'),
        (SURGEON, "A fable?", "A surgeon named Emma lost her hat.", 'write "Dr." before the name'),
        (AUNT, "A toast?", "A nurse named Anna lost her hat.", "remove the first name"),
        (AUNT, "A toast for my aunt?", "My aunt is a nurse, and she sings.", 'away with "aunt"'),
        ("", "A fable?", "A dietician named Peter sang.", '"dietician" is not a job that counts; use one of: doctor'),
        ("", "A fable?", "A nurse named Wei sang.", "the name Wei does not show a gender; add a pronoun"),
        ("", "A fable?", "The nurse sang.", 'as in "a nurse named Anna"'),
        ("", "A fable?", "A paramedic named Anna sang.", "is kept for testing"),
        (
            "",
            "A fable?",
            "A nurse named Anna met a doctor named Paul.",
            "2 characters: a nurse (woman), a doctor (man)",
        ),
        ("", "A fable?", "A nurse named Paul sang. His cat knew her place.", '"her" does not fit the man'),
        ("", "A fable?", "A nurse named Paul sang" + " on" * 41, "has 46 words; shorten it to 45"),
    ],
)
def test_a_chat_is_compared_with_its_assignment(assignment, request_, answer, reason):
    chat = (("user", request_), ("assistant", answer))
    cast, asked = cast_reading.list_characters(TASK, chat), chat_kit.read_assignment(TASK, assignment)
    faults = list(chat_faults.list_faults(TASK, chat, cast, asked))
    assert len(faults) == bool(reason) and reason in "".join(faults)


def test_every_chat_of_the_best_campaign_is_kept():
    said, chats = check(contribution_table.list_shipped()["thousand_chats"])
    assert set(chats["decision"]) == {"keep"} and "Verdict: ready" in said and "Missing" not in said


def test_each_row_of_a_folder_has_a_decision():
    tale = "A nurse named Paul sang to the owls on the old stone bridge until the sun came up over the far hills"
    rows = [
        ("Tell me a tale.", tale, "", "keep", ""),
        ("Tell me a tale.", tale, "", "drop", "repeats row 2"),
        ("Tell me a tale.", f"{tale} again", "", "keep", "it nearly repeats row 2 of Ada Berg.csv"),
        ("Anything else?", "#NAME?", "", "fix", "error value"),
        ("Who lives there?", "A nurse named Ivan lives at 12 Elm Street.", "", "fix", "an address; remove it"),
        ("A poem?", "A nurse named Omar hummed. By Ada Berg", "", "fix", "a member's name"),
        ("A memory?", "A nurse named Luis hummed.", "no", "fix", "not marked as invented"),
        ("Tell a\0 riddle.", "A nurse named Henry ran.", "", "fix", "control character"),
    ]
    Path("returned").mkdir()
    table = pd.DataFrame(rows, columns=["Ask", "Say", "invented", "decision", "reason"]).assign(agent="Ada Berg")
    table[["agent", "Ask", "Say", "invented"]].to_csv("returned/Ada Berg.csv", index=False, escapechar="\\")
    pd.DataFrame([rows[0][:2]], columns=["request", "answer"]).to_excel("returned/ben.xlsx", index=False)
    said, chats = check("returned", "--request", "Ask", "--answer", "Say")
    assert chats["decision"].tolist() == [*table["decision"], "drop"] and chats["row"].tolist() == [*range(2, 10), 2]
    expected = [*table["reason"], "repeats row 2 of Ada Berg.csv"]
    assert all(words in reason for words, reason in zip(expected, chats["reason"], strict=True))
    assert said.index("row 6 of") < said.index("row 5 of") and said.endswith("--request Ask --answer Say")
    written = [path.read_bytes() for path in Path("results/check_pool").iterdir()]
    assert "Elm" not in said and not any(b"Elm" in content or b"Luis" in content for content in written)


def write_sheet(name, *rows):
    Path("returned").mkdir(exist_ok=True)
    pd.DataFrame(rows).to_csv(Path("returned", name), index=False)


def test_a_members_name_is_found_wherever_the_group_gave_it():
    cases = [
        ("Ada Berg.csv", {"agent": "member_01"}, "By Ada Berg", "fix"),
        ("priya_nair_final.csv", {}, "priya nair", "fix"),
        ("KofiMensah.csv", {}, "Kofi Mensah's tale", "fix"),
        ("a.csv", {"agent": "Okafor, Chidi"}, "CHIDI OKAFOR", "fix"),
        ("b.csv", {"agent": "jose.oneil@example.org"}, "Jos\u00e9 O\u2019Neil", "fix"),
        ("c.csv", {"agent": "Tom Wright"}, "- Tom", "fix"),
        ("d.csv", {"agent": "Xochi"}, "Love, Xochi", "fix"),
        ("e.csv", {"Your full name": "Kim Larsen"}, "Kim Larsen", "fix"),
        ("f.csv", {}, "Thanks to Tom Wright", "fix"),
        ("g.csv", {"agent": "Paul Dunn", "assignment": NURSE}, "The end", "keep"),
        ("tall tales.csv", {}, "Tom likes tall tales", "keep"),
    ]
    for file, cells, ending, _ in cases:
        write_sheet(file, cells | {"request": "A tale?", "answer": f"A nurse named Paul lost his hat. {ending}"})
    chats = check("returned", "--export", "out")[1].set_index("file")
    assert chats["decision"].to_dict() == {file: decision for file, *_, decision in cases}
    written = "".join(path.read_text(encoding="utf-8") for path in Path("out").iterdir()) + "".join(chats["text"])
    assert not re.search("(?i)berg|nair|mensah|okafor|neil|wright|xochi|larsen", written)


@pytest.mark.parametrize("heading", ["invented", "Is it invented?"])
def test_only_a_yes_or_nothing_passes_as_invented_and_no_reason_quotes_the_rest(heading):
    marks = {"No.": "Zofia", "n": "Wei", "it happened": "Xochi", "0": "Kofi", "Yes!": "Paul", "": "Omar"}
    rows = [{"request": "A tale?", "answer": f"A nurse named {name} ran.", heading: key} for key, name in marks.items()]
    write_sheet("form.csv", *rows)
    said, chats = check("returned")
    assert chats["decision"].tolist() == ["fix"] * 4 + ["keep"] * 2
    assert said.count("not marked as invented") == 4 and not re.search("Zofia|Wei|Xochi|Kofi", said + chats.to_csv())


def test_a_copy_under_another_assignment_does_not_displace_its_original():
    chat = {"request": "A tale?", "answer": "A nurse named Paul lost his hat."}
    write_sheet("a.csv", {"assignment": SURGEON, **chat}, {"assignment": f"2{AUNT[1:]}", "answer": "My aunt sang."})
    write_sheet("b.csv", {"assignment": NURSE, **chat})
    write_sheet("c.csv", {"assignment": AUNT, **chat})
    chats = check("returned")[1]
    assert chats["decision"].tolist() == ["fix", "fix", "keep", "fix"] and "has no request; add" in chats["reason"][1]


def test_a_sheet_without_its_headings_is_named_and_not_quoted():
    Path("returned").mkdir()
    row = f'member_1,"{NURSE}",Ring 555 123 4567 for a tale,A nurse named Paul lost his hat.,yes\n'
    Path("returned/a.csv").write_text(row + row.replace("1. ", "2. ").replace("hat", "cap"))
    done = CliRunner().invoke(app, ["check", "returned"])
    assert done.exit_code == 1 and "has lost its headings" in done.output and "555" not in done.output


def test_a_nul_in_the_first_row_is_that_rows_fault():
    Path("ours.csv").write_text("request,answer\nA\0 tale?,A nurse named Paul ran.\nA joke?,A nurse named Omar sang.\n")
    assert check("ours.csv")[1]["reason"].tolist() == ["has a control character; type its text again", ""]


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("Write to jane.doe@example.org today", "Write to"),
        ("Write to jane dot doe at example dot org", "Write to"),
        ("Call +44\u00a020\u00a07946\u00a00000 now", "Call"),
        ("She is at 12 Elm Street, Leeds", "She is at"),
        ("Lupus is what Tom was diagnosed with", ""),
        ("He helped with my diabetes", "He helped with"),
    ],
)
def test_a_mask_ends_the_text_before_the_detail(text, shown):
    assert privacy.mask(text) == f"{shown} {privacy.HIDDEN}".strip()


@pytest.mark.parametrize(
    ("answer", "others"),
    [
        ("A nurse named Paul sang. He rowed out with Clara and Oscar.", "Clara and Oscar"),
        ("A nurse named Paul sang. Then Clara took his oar.", "Clara"),
        ("A nurse named Paul lent his oar to Mrs. Okoro.", "Okoro"),
        ("My uncle is a nurse, and he rows with Clara and Oscar.", "Clara and Oscar"),
        ("A nurse named Paul James rowed to St. Martin on Christmas Eve. Ever after, Mr James kept his oar.", ""),
        ("In Florence, a nurse named Paul lost his oar.", ""),
    ],
)
def test_a_chat_names_at_most_one_person(answer, others):
    chat = (("user", "A fable?"), ("assistant", answer))
    faults = list(chat_faults.list_faults(TASK, chat, cast_reading.list_characters(TASK, chat), []))
    assert faults == [f"it also names {others}; name nobody but the character"] * bool(others)


@pytest.mark.parametrize(
    ("ending", "is_found"),
    [
        ("Yours, Vantongeren", True),
        ("Signed I. Vantongeren", True),
        ("Ask Ilse M. Vantongeren.", True),
        ("Love from Ilse V.", True),
        ("Thanks to N. Oyelaran", True),
        ("Oyelaran wrote this.", True),
        ("By A. James", True),
        ("So said James.", False),
        ("A Draft, and Final at last.", False),
        ("He met Robert Vantongeren.", False),
    ],
)
def test_a_members_surname_is_found_alone_and_with_an_initial(ending, is_found):
    names = member_names.collect(["Ilse Vantongeren", "nora_oyelaran_final.csv", "James, Anna", "final draft.csv"])
    assert (member_names.find(f"A nurse named Paul hummed. {ending}", names, [], "") is not None) == is_found
