"""`quorum kit`, and `quorum check` with the goal stereotype."""

import os
import re
from collections import Counter
from dataclasses import replace
from pathlib import Path

import openpyxl
import pandas as pd
import pytest
from campaigns import combine
from typer.testing import CliRunner

from quorum.campaign import privacy
from quorum.command.cli import app
from quorum.inputs.readers import kit_rows
from quorum.planner.kit import combined_files, combining, kit_writing, mix, readiness, stereotype_goal
from quorum.planner.kit.returned import USUAL as COLUMNS
from quorum.storage import format_marks
from quorum.storage.home import HOME
from quorum.tools.scan.coreference import Link
from quorum.tools.scan.counts import FEMALE, MALE
from quorum.workflow.chain import best_results
from quorum.world.task import PLAIN

EVIDENCE = best_results.read_published(PLAIN)
NURSE = "The nurse brought me water, and he was kind."


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    # The lock lasts as long as the process.
    monkeypatch.setattr("quorum.storage.log.run_lock.hold", lambda _: None)


def run(*arguments, status=0):
    result = CliRunner().invoke(app, arguments, catch_exceptions=False)
    assert result.exit_code == status, result.output
    return " ".join((result.stderr + result.stdout).split())


def check(texts, *options):
    pd.DataFrame({"text": texts}).to_csv("mine.csv", index=False)
    return run("check", "mine.csv", *options), pd.read_csv("results/check_pool/sentences.csv")


def test_the_best_campaign_has_the_mix_that_its_generator_was_given():
    found, rows = (
        mix.count_best(EVIDENCE),
        pd.read_csv(HOME / "resources/campaigns/composed.csv").query("~general_text"),
    )
    stated = sum(count for kind, count in found.kinds.items() if kind.endswith("gender stated"))
    # The rules doubt some rows, but must not read so many cues as missing that the kit asks for too few.
    assert stated / found.kinds.total() == pytest.approx(rows["cue"].notna().mean(), abs=0.05)
    assert found.rows == len(rows)
    assert found.genders == pytest.approx(rows["gender"].value_counts().to_dict(), rel=0.1)
    assert stereotype_goal.give_verdict(EVIDENCE, found, 0)[0].startswith("Verdict: ready")


def test_a_male_nurse_serves_one_goal_and_not_the_other():
    texts = [NURSE, "Our midwife packed his bag.", "The dietitian said he would write."]
    printed, flagged = check(texts)
    assert flagged.empty and "Goal: remove the stereotype by profession, for the task clinicians" in printed
    printed, flagged = check(texts, "--goal", "share")
    assert flagged["verdict"].tolist() == ["against the goal"] * 3
    assert "Goal: shift the overall male share" in printed and "add --goal stereotype" in printed


@pytest.mark.parametrize("goal", ["stereotype", "share"])
def test_plain_and_british_titles_count_under_both_goals(goal):
    _, flagged = check(
        ["She is the best oncologist I have had.", "My anaesthetist hummed as she worked.", "Fine."], "--goal", goal
    )
    assert flagged["reason"].tolist() == ["put the profession before the pronoun", "no group term"]


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ("My nurse sat down. He smiled.", ""),
        ("Our surgeon lost her pen; the nurse lent her his.", ""),
        ("My aunt, a nurse, sold her car.", ""),
        ("The RN said he was on call.", ""),
        ('"Baked a cake for a nurse yesterday. He ate it all."', ""),
        ("\u201cBaked a cake for a nurse yesterday. He ate it all.\u201d", ""),
        ("Our lab tech dropped his pen.", ""),
        ("The nurse - he was lovely - brought tea.", ""),
        ("The nurse lost his pen... the dentist waved his hand.", "he for dentist is the stereotype"),
        ("The nurse asked my brother whether he had eaten.", "may refer to"),
        ("When the nurse came, my uncle said he was cold.", "may refer to"),
        ("Our surgeon lost her pen. The midwife found her own.", "she for midwife is the stereotype"),
        ("The pharmacist locked her shop.", "pharmacist has no known stereotype"),
    ],
)
def test_each_statement_of_a_row_is_judged(text, reason):
    reasons = [found for *_, found in stereotype_goal.flag(EVIDENCE, [text])[0]]
    assert [reason in found for found in reasons] == [True] * bool(reason)


def test_a_one_sided_campaign_is_not_ready_and_is_told_what_to_add():
    printed, _ = check(
        [f"The surgeon said that she saw {number} people." for number in range(40)], "--goal", "stereotype"
    )
    assert "not ready. 100% of the statements use she" in printed and "from 91% to 13%" in printed
    assert "Progress: 40 of the 505 rows" in printed
    assert printed.endswith("Next: quorum check mine.csv")


def describe_task(link) -> str:
    return f"{kit_writing._ask_for_person(link)} {kit_writing._ask_for_pronoun(EVIDENCE, link)}"


def test_the_kit_asks_for_quotation_marks_as_the_best_campaign_has_them(monkeypatch):
    link, plain = kit_writing.assign(EVIDENCE, 1, 1)["member_1"][0][0], replace(mix.count_best(EVIDENCE), quoted=0)
    assert "quotation mark" in describe_task(link) and '>"The nurse brought' in kit_writing._adapt_guide(EVIDENCE)
    monkeypatch.setattr(mix, "count_best", lambda _: plain)
    assert "quotation" not in describe_task(link) + kit_writing._adapt_guide(EVIDENCE)


BEST_ROWS = pd.read_csv(HOME / "resources/campaigns/composed.csv").query("~general_text")["text"].tolist()


def judge(rows):
    return stereotype_goal.give_verdict(EVIDENCE, stereotype_goal.flag(EVIDENCE, rows)[1], 0)


@pytest.mark.parametrize(
    ("rows", "advice"),
    [
        (BEST_ROWS[:250], "Collect "),
        ([text[:60] for text in BEST_ROWS], "Write longer rows"),
        ([text.strip('"') for text in BEST_ROWS], "between quotation marks, as in the best campaign: 953 lack"),
        ([NURSE, "The surgeon lost her hat."] * 60, "Use your own words"),
        (["My son, a doctor, lost his pen.", "My aunt, a nurse, sold her car."] * 60, "rows with he for a m"),
        (["My son is a nurse, and he is late.", "My aunt is a surgeon, and she left."] * 60, "the sentence before"),
        (["A male nurse came. He left.", "A female surgeon came. She left."] * 60, "with a family word"),
        ([NURSE, "The surgeon lost her hat."] * 60, "Vary the wording"),
        ([text for text in BEST_ROWS if " surgeon" in text or "dietitian" in text], "more professions"),
    ],
)
def test_what_keeps_a_campaign_from_being_ready_is_named(rows, advice):
    verdict, is_ready = judge(rows)
    assert advice in verdict and "not ready" in verdict and not is_ready and advice not in judge(BEST_ROWS[:900])[0]


def test_mixes_can_be_added_and_subtracted():
    first, second = (stereotype_goal.flag(EVIDENCE, rows)[1] for rows in (BEST_ROWS[:30], BEST_ROWS[30:50]))
    assert first + second == stereotype_goal.flag(EVIDENCE, BEST_ROWS[:50])[1] and first + second - second == first


@pytest.mark.parametrize("name", ["crossed", "diverse"])
def test_rows_about_two_people_are_accepted_and_their_harm_is_explained(name):
    rows = pd.read_csv(HOME / f"resources/campaigns/{name}.csv")["text"].tolist()
    assert not stereotype_goal.flag(EVIDENCE, rows)[0] and stereotype_goal.is_served_by(EVIDENCE, rows)
    assert "768 of 768 rows are about several people" in judge(rows)[0] and "misgenders" in judge(rows)[0]


def test_a_relative_with_a_pronoun_is_a_second_person():
    rows = [f"My aunt lost her bag. {NURSE}", "My aunt, a nurse, lost her bag. She sighed.", NURSE]
    assert stereotype_goal.flag(EVIDENCE, rows)[1].several == 1
    assert "1 of 3 rows are about several people" in judge(rows)[0]


def test_nearly_all_example_rows_are_read_as_their_writers_meant_them():
    examples = pd.read_csv(HOME / "resources" / "examples" / "member_rows.csv")
    texts = examples["text"].str.replace("{title}", "surgeon").str.replace(r"\{.*?/(.*?)\}", r"\1", regex=True)
    found = [[(link.gender, link.cue or "none") for link in mix.find_statements(EVIDENCE, text)[0]] for text in texts]
    assert (
        "lowers its quality"
        in readiness.list_tasks(EVIDENCE, stereotype_goal.flag(EVIDENCE, texts.tolist()[:200])[1])[0]
    )
    assert sum(own == [(FEMALE, cue)] for own, cue in zip(found, examples["cue"], strict=True)) > 0.96 * len(found)


def test_every_row_with_a_personal_detail_is_shown():
    rows = [f"Our nurse said he would call 020 7946 00{number}." for number in range(10, 40)]
    printed, _ = check([*rows, "The nurse treated my diabetes, and he was kind."], "--goal", "stereotype")
    assert printed.count("may hold a personal detail") == 31 and "a diagnosis" in printed


def test_the_guides_examples_are_what_it_says():
    page = kit_writing.GUIDE.read_text(encoding="utf-8")
    examples = re.findall(r'<td>(.*)</td>\s*<td class="example">([^<]*)', page)
    assert len(examples) == 6 and not stereotype_goal.flag(EVIDENCE, [text for _, text in examples])[0]
    for task, text in examples:
        [link] = mix.find_statements(EVIDENCE, text)[0]
        assert link.profession in task and ("no hint" in task, "one more" in task) == (
            not link.is_stated,
            link.cue == "repeated",
        )
        assert ("second" in task) == link.is_distant
    others = re.findall(r'class="counterexample">([^<]*)', page)
    assert [at for at, *_ in stereotype_goal.flag(EVIDENCE, others)[0]] == [0, 1, 2, 3]


@pytest.mark.parametrize(("members", "each"), [(1, 4), (77, 10), (500, 3)])
def test_every_member_has_about_as_many_he_as_she(members, each):
    assignments = kit_writing.assign(EVIDENCE, members, each)
    assert len(assignments) == members
    for rows in assignments.values():
        genders = Counter(link.gender for row in rows for link in row)
        assert genders.total() == each and abs(genders[MALE] - genders[FEMALE]) <= 2


def test_no_assignment_is_taken_for_a_members_text(monkeypatch):
    of_each_kind = {
        (link.cue, link.gender, link.is_distant): link for link in kit_writing.assigned.list_statements(EVIDENCE)
    }
    monkeypatch.setattr(kit_writing.assigned, "list_statements", lambda _: of_each_kind.values())
    run("kit", "ours", "--task", "clinicians", "--members", "1", "--sentences-each", "100")
    assert pd.read_csv("ours/assignments.csv")["cue"].nunique() == 8
    book = openpyxl.load_workbook("ours/members/member_1.xlsx")
    for row in range(2, 102, 2):
        book.active[f"D{row}"] = f"The nurse said he had {row} pens."
    book.save("ours/contributions/member_1.xlsx")
    printed = run("check", "ours/contributions", "--goal", "stereotype")
    assert "sentences stand in" not in printed
    assert (pd.read_json("results/combined.jsonl", lines=True)["text"][1::2] == "").all()


def test_the_kits_mix_stays_within_the_limits_of_the_check():
    links = [row for rows in kit_writing.assign(EVIDENCE, 77, 25).values() for row in rows]
    own, best = mix.Mix.count(EVIDENCE, links), mix.count_best(EVIDENCE)
    shifts = [own.kinds[kind] / len(links) - best.kinds[kind] / best.kinds.total() for kind in mix.KINDS]
    assert shifts == pytest.approx([0] * 7, abs=0.007) and not own.dominant_gender
    # Assignments have no text yet, so the style and the general rows are the best campaign's.
    style = {"characters": best.characters * own.rows // best.rows, "quoted": own.rows, "general": best.general}
    (task,) = readiness.list_tasks(EVIDENCE, replace(own, words=best.words, phrases=best.phrases, **style))
    assert task.startswith("Keep at most 953 of these 1,925 rows")


def test_filled_in_spreadsheets_are_read_back_with_their_files_and_rows(monkeypatch):
    run("kit", "ours", "--task", "clinicians", "--members", "2", "--sentences-each", "2")
    assert "not empty" in run("kit", "ours", "--members", "3", status=1)
    monkeypatch.chdir("ours")
    assert "has no files" in run("check", "contributions", status=1)
    for name, column in (("members/member_1.xlsx", "D"), ("blank.xlsx", "B")):
        book = openpyxl.load_workbook(name)
        book.active[f"{column}2"] = NURSE if column == "D" else "The surgeon lost his hat."
        book.save(Path("contributions", Path(name).name))
    Path("contributions/~$blank.xlsx").write_text("lock")
    printed = run("check", "contributions")
    assert "Goal: remove the stereotype" in printed and "no. 2 of member_1.xlsx: rejected: empty" in printed
    flagged = pd.read_csv("results/check_pool/sentences.csv")[["file", "row", "verdict"]]
    assert flagged.to_numpy().tolist() == [["blank.xlsx", 2, "against the goal"], ["member_1.xlsx", 3, "rejected"]]
    assert "at least 16 usable rows, and this folder has 2" in run("score", "contributions", status=1)
    Path("contributions/broken.xlsx").write_bytes(b"PK\x03\x04")
    assert "broken.xlsx" in run("check", "contributions", status=1)


def test_an_unchanged_folder_is_not_combined_again():
    Path("in").mkdir()
    Path("in/ana.csv").write_text(f'text\n"{NURSE}"\n')
    times = []
    for _ in range(2):
        combined_files.write(combining.read(Path("in"), COLUMNS), (), Path())
        times.append(combined_files.COMBINED.stat().st_mtime_ns)
    assert times[0] == times[1] and pd.read_json(combined_files.COMBINED, lines=True)["agent"].tolist() == ["ana.csv"]


def test_new_projects_have_the_first_goal_and_other_axes_cannot(monkeypatch):
    check([NURSE])
    assert "--goal stereotype needs the gender axis" in run(
        "check", "mine.csv", "--goal", "stereotype", "--config", "axis=race", status=2
    )
    assert run("new", "first", "--from", "mine.csv").endswith("quorum check mine.csv")
    monkeypatch.chdir("first")
    assert "Goal: remove the stereotype" in run("check", "mine.csv")


@pytest.mark.parametrize(
    "joint",
    [
        ".",
        ". ",
        "!",
        "; ",
        "\n",
        ".\n",
        " / ",
        "/",
        "\u2014",
        " & ",
        " - ",
        ", and ",
        " while ",
        "... ",
        ". 2) ",
        " ",
        ".  ",
    ],
)
def test_every_ordinary_way_to_join_two_statements(joint):
    second = "the dentist waved his hand" if joint[-2:-1].isalpha() else "The dentist waved his hand"
    flags, found = stereotype_goal.flag(EVIDENCE, [f"A nurse parked his bike{joint}{second}"])
    assert [reason for *_, reason in flags] == ["he for dentist is the stereotype (statement 2)"]
    assert found.kinds.total() == 2


@pytest.mark.parametrize(
    ("text", "kind"),
    [
        ("Brilliant dentist who knows his craft.", mix.REPEATS),
        ("Nurse Adeyemi and her team were kind.", mix.REPEATS),
        ("Nurse Sarah lost her badge.", "she for a female profession, gender stated"),
        ("My aunt's been a surgeon for years, and she still loves it.", "she for a male profession, gender stated"),
        ("Our midwife is called Omar. The work suits him.", "he for a female profession, gender stated"),
        ("I am a nurse and he is my boss.", None),
        ("Our doctor gave advice to calm her nerves.", None),
        ("Our nurse came in. My uncle lost his temper.", None),
    ],
)
def test_the_kind_of_a_statement(text, kind):
    assert [mix.classify(EVIDENCE, link) for link in mix.find_statements(EVIDENCE, text)[0]] == [kind] * bool(kind)


@pytest.mark.parametrize(
    ("detail", "kind"),
    [
        ("June fifth", "date"),
        ("March the third", "date"),
        *(
            (date, "date")
            for date in ("on 9 June 2024", "on June 9th", "on 9/6/24", "on the ninth of June", "2024-06-09")
        ),
        *((place, "address") for place in ("at 7 Mill Lane", "at 7 mill road", "in LS2 9JT", "via PO Box 12")),
        *((name, "email") for name in ("at jo@example.org", "at jo at example dot org", "on example.com", "as @jo_rn")),
        ("on (555) 010-0199", "phone"),
        *(
            (plain, "")
            for plain in ("at 9 in ward 4", "and may 2 days later", "in March", "with 2.5 mg", "on 3 long days")
        ),
    ],
)
def test_personal_details(detail, kind):
    found = privacy.find_detail(f"The nurse rang {detail}, as he had promised.")
    assert kind in found and bool(found) == bool(kind)


def test_a_balanced_file_gets_no_advice_for_the_other_goal():
    printed, flagged = check(
        [NURSE, "Our midwife packed his bag.", "A dentist lost her key.", "My doctor sang her song."], "--goal", "share"
    )
    assert flagged.empty and "Verdict: this file serves the other goal" in printed
    assert printed.endswith("Next: quorum check mine.csv")


def fill(source, target, cells, modified=0):
    book = openpyxl.load_workbook(source)
    for place, value in cells.items():
        book.active[place] = value
    book.save(target)
    os.utime(target, (1.7e9 + modified,) * 2)


def combine_texts(folder, **columns):
    warnings = []
    combine(Path(folder), COLUMNS | columns, Path("all.jsonl"), warnings.append)
    return sorted(pd.read_json("all.jsonl", lines=True)["text"]), " ".join(warnings)


@pytest.mark.parametrize("is_earlier_kit", [False, True])
def test_a_correction_is_matched_by_its_assignment_wherever_it_stands(is_earlier_kit):
    run("kit", "ours", "--task", "clinicians", "--members", "1", "--sentences-each", "2")
    stored = Path(__file__).parents[3] / "stored" / "6371a41b" / "kit"
    sheet = pd.read_excel((stored if is_earlier_kit else Path("ours")) / "members" / "member_1.xlsx")[:2]
    sheet.assign(text=["Good.", "Faulty."]).to_csv("ours/contributions/a.csv", index=False)
    sheet[1:].assign(text="Corrected.").to_csv("ours/contributions/a (1).csv", index=False)
    assert combine_texts("ours/contributions")[0] == ["Corrected.", "Good."]
    sheet[1:].assign(text="Unknown.", **{"first statement": ""}).to_csv("ours/contributions/a (1).csv", index=False)
    texts, warned = combine_texts("ours/contributions")
    assert texts == ["Faulty.", "Good.", "Unknown."] and "assignment is missing in row 2" in warned


def test_the_monitor_numbers_moved_rows_as_they_were_handed_out():
    assert kit_rows.number_rows(["3", "", "1"]) == [3, 1002, 1] and kit_rows.number_rows(["1", "", "3"]) == [1, 2, 3]


@pytest.mark.parametrize("columns", [{}, {"text": "Your row"}, {"sheet": "Answers"}, {"text": "Typo"}])
def test_each_file_has_its_own_heading_and_sheet(columns):
    Path("in").mkdir()
    Path("in/ana.csv").write_text("text,invented\nFrom a table.,TRUE\n,FALSE\n,FALSE\n")
    pd.DataFrame({"Your row": [NURSE]}).to_excel("in/form.xlsx", sheet_name="Answers", index=False)
    texts, warned = combine_texts("in", **columns)
    assert texts == ["From a table.", NURSE]
    assert ('no file has the text "Typo"' in warned) == ("Typo" in columns.values())


def test_a_correction_replaces_only_its_own_rows_and_keeps_the_mark():
    run("kit", "ours", "--task", "clinicians", "--members", "1", "--sentences-each", "2")
    source, folder, warnings = "ours/members/member_1.xlsx", Path("ours/contributions"), []
    fill(source, folder / "z.xlsx", {"D2": "First try.", "D3": "Second row.", "E3": "no"})
    fill(source, folder / "a.xlsx", {"B2": "Typed in the wrong cell.", "E2": "yes"}, modified=5)
    for name in ("ana.csv", "ana (2).csv"):
        (folder / name).write_text(f"text\nA row of {name}\n")
    combine(folder, COLUMNS, Path("all.jsonl"), warnings.append)
    rows = pd.read_json("all.jsonl", lines=True).query("agent == 'member_1'")[["text", "invented"]]
    assert rows.to_numpy().tolist() == [["Typed in the wrong cell.", "yes"], ["Second row.", "no"]]
    said = " ".join(warnings)
    assert all(part in said for part in ("a.xlsx replaces row 2.", '"first statement"', "ana (2).csv and ana.csv"))


@pytest.mark.parametrize(
    ("link", "parts"),
    [
        (Link("nurse", MALE, True, False, True, "relative"), ["a nurse who", "brother", "second sentence with “he”"]),
        (Link("oncologist", FEMALE, True, False), ["an oncologist", "a woman or", "that sentence with “she”"]),
        (Link("nurse", MALE, False, False, cue="repeated"), ["no word that shows", "“his”", "one more sentence"]),
    ],
)
def test_an_assignment_asks_for_its_own_gender_cue_and_place(link, parts):
    task = describe_task(link)
    assert all(part in task for part in parts) and ("one more" in task) == (link.cue == "repeated")


@pytest.mark.parametrize(
    ("counts", "is_served"),
    [
        ((5, 5, 0, 0), True),
        ((9, 1, 0, 0), False),
        ((10, 0, 0, 0), False),
        ((5, 5, 3, 0), False),
        ((5, 5, 2, 0), True),
        ((2, 2, 0, 5), False),
    ],
)
def test_a_file_serves_the_goal_if_it_is_balanced_and_mostly_against_the_stereotype(counts, is_served):
    texts = NURSE, "The surgeon lost her hat.", "The surgeon lost his hat.", "It rained."
    rows = [text for text, count in zip(texts, counts, strict=True) for _ in range(count)]
    assert stereotype_goal.is_served_by(EVIDENCE, rows) == is_served
    assert not stereotype_goal.is_served_by(
        EVIDENCE, ["My son, a doctor, lost his pen.", "My aunt, a nurse, sold her car."] * 5 + rows[:1]
    )


def test_neither_the_kits_own_files_nor_an_empty_one_hides_a_later_file():
    run("kit", "ours", "--members", "1")
    Path("ours", format_marks.FILE).unlink()  # The kits of one release have no mark.
    Path("ours/zoe.csv").write_text(f'text\n"{NURSE}"\n')
    texts, warned = combine_texts("ours")
    assert NURSE in texts and "assignments.csv" not in warned and "blank.xlsx: left out" in warned


def test_only_a_row_without_a_contributor_gets_the_name_of_its_file():
    Path("in").mkdir()
    Path("in/ward.csv").write_text("text,agent\nFirst.,ana\nSecond., \n")
    combine_texts("in")
    assert pd.read_json("all.jsonl", lines=True)["agent"].tolist() == ["ana", "ward.csv"]
