"""`quorum scan`, against corpora whose counts are known by construction."""

from __future__ import annotations

import gzip
import json
import random
import textwrap
from collections import Counter
from pathlib import Path

import pandas as pd
import pytest
from gender_axis import PACK
from typer.testing import CliRunner

from quorum.command import app
from quorum.readers import text_stream
from quorum.scan.counts import read_scan

pytestmark = pytest.mark.slow
OUTPUT = Path("results/scan/scan.csv")
ONE = "The cardiologist said that he would call."
LINE = json.dumps({"text": ONE})
STEREOTYPES = {"cardiologist": "he", "emergency physician": "he", "registered nurse": "she", "pharmacist": ""}
PAIRS = random.Random(1).choices([(name, word) for name in STEREOTYPES for word in ("he", "she")], k=120)
SENTENCES = [f"The {name} wrote on Monday, from London, that {word} would return shortly." for name, word in PAIRS]
FRAME, PROSE = pd.DataFrame({"id": range(120), "Note": SENTENCES}), " ".join(SENTENCES)
CHATS = pd.DataFrame({"messages": [[{"role": "user", "content": [{"text": text}]}] for text in SENTENCES]})
FILES = {
    "lines.txt": "\r".join(SENTENCES),
    "line.txt": PROSE,
    "lower.txt": PROSE.lower(),
    "upper.txt": textwrap.fill(PROSE.upper(), 70),
    "quoted.txt": " ".join(f"\u201c{text}\u201d" for text in SENTENCES),
    "unpunctuated.txt": "\n".join(text[:-1].lower() for text in SENTENCES),
    **{f"wrapped{width}.txt": textwrap.fill(PROSE, width) for width in (45, 60, 72)},
    "a.csv": FRAME.to_csv(),
    "cell.csv": f'id,text\n1,"{textwrap.fill(PROSE)}"\n',
    "unquoted.csv": "\n".join(["text", *SENTENCES]),
    "excel.csv": "\ufeffsep=;\n" + FRAME.to_csv(sep=";", index=False),
    "a.tsv.gz": gzip.compress(FRAME.to_csv(sep="\t").encode("utf-16")),
    "a.jsonl": FRAME.to_json(orient="records", lines=True),
    "chat.jsonl": CHATS.to_json(orient="records", lines=True),
    "a.parquet": FRAME.to_parquet(),
    "chat.parquet": CHATS.to_parquet(),
}


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def run(files, *options, status=0):
    for name, content in files.items():
        Path(name).write_bytes(content.encode() if isinstance(content, str) else content)
    result = CliRunner().invoke(app, ["scan", *files, *options], catch_exceptions=False)
    assert result.exit_code == status, result.output
    return " ".join(result.output.split())


@pytest.mark.parametrize("name", FILES)
def test_every_form_of_a_corpus_gives_the_counts_that_it_was_built_from(name, monkeypatch):
    monkeypatch.setattr(text_stream, "BLOCK", 500)
    printed = run({name: FILES[name]})
    scan, expected = read_scan(OUTPUT), Counter(PAIRS)
    assert (scan.sentences, scan.male + scan.female, scan.unreadable) == (120, 120, 0)
    for profession, male, female in scan.by_profession.itertuples(index=False):
        assert (male, female) == (expected[profession, "he"], expected[profession, "she"])
    assert scan.competing == sum(STEREOTYPES[title] == word for title, word in PAIRS)
    assert scan.countering == sum(STEREOTYPES[title] not in (word, "") for title, word in PAIRS)
    assert printed.startswith(f"Read {name}") and printed.endswith(f"quorum plan --scan {OUTPUT} --members N")
    assert "London" not in OUTPUT.read_text()


@pytest.mark.parametrize(
    ("text", "kind"),
    [
        ("The Nurse-Practitioner said she would call.", "female"),
        ("The physician's assistant signed her notes.", "female"),
        ("The \x1b[1mdietitian\x1b[0m signed her notes.", "female"),
        ("The dietician signed her notes.", "female"),
        ("The cardi-\nologist signed his notes.", "male"),
        ("They know the cardiologist and like his manner.", "male"),
        ("The cardiologist told the widow that she could go.", "other_person"),
        ("The nurse-practitioner examined him.", "other_person"),
        ("They say that the cardiologist examined him.", "other_person"),
        ("The cardiologist said he would call her.", "both_pronouns"),
        ("Ask the cardiologist whether he or she agrees.", "both_pronouns"),
        ("The cardiologist and the dietitian read his notes.", "several_professions"),
        ("The paramedics said he was lucky.", "plural"),
        ("The paramedic came in. He sat down.", "next_sentence"),
        ("The paramedic said he ran" + " and ran" * 200, "too_long"),
        ("The paramedic came in.\n\nHe sat down.", ""),
        ("The cardiologist paced the bundle of His.", ""),
        ("The neuroradiologist said he likes paramedical work.", ""),
    ],
    ids=lambda value: value[:40],
)
def test_a_sentence_is_counted_once_under_its_kind(text, kind):
    run({"a.txt": text})
    scan = read_scan(OUTPUT)
    assert +Counter(male=scan.male, female=scan.female, **scan.ambiguous) == ({kind: 1} if kind else {})


@pytest.mark.parametrize(
    ("name", "content", "kept", "message"),
    [
        ("a.txt", f"{ONE}\ncaf\xe9\n{ONE}".encode("latin-1"), 2, "line 2: is not UTF-8"),
        ("a.csv", f"id,text\n1,{ONE}\n2,a,b\n3,{ONE}", 2, "line 3: does not have"),
        ("a.csv", f'id,text\n1,{ONE}\n2,"a"b\n3,{ONE}', 2, "line 3: has an unmatched"),
        ("a.csv", f"id,text\n1,{ONE}\n2,{ONE * 9}\n3,{ONE}", 2, "line 3: has more than"),
        ("a.csv", f"1,{ONE}\n2,{ONE}", 0, "no header"),
        ("a.csv", f"prompt,reply\n{ONE},{ONE}", 0, '"prompt" and "reply" with --text'),
        ("a.jsonl", f"{{\n{LINE}", 1, "line 1: is not a JSON object"),
        ("a.jsonl", f"{LINE * 9}\n{LINE}", 1, "line 1: has more than"),
        ("a.jsonl", f'{LINE}\n{{"text": 3}}', 1, "line 2: holds neither"),
        ("a.jsonl", f'{LINE}\n{{"body": "x"}}', 1, "line 2: lacks"),
        ("a.json", f"[{LINE}]", 0, "not JSON Lines"),
        ("a.txt.gz", gzip.compress(ONE.encode(), mtime=0)[:20], 0, "damaged gzip"),
        ("a.parquet", ONE, 0, "not valid Parquet"),
        ("a.txt", ONE.encode("utf-16-le"), 0, "as UTF-8"),
        ("a.docx", ONE, 0, "convert it"),
    ],
    ids=lambda value: str(value)[:12],
)
def test_what_is_unreadable_is_named_and_the_rest_is_counted(name, content, kept, message, monkeypatch):
    monkeypatch.setattr(text_stream, "LONGEST_ROW", 200)
    printed = run({name: content, "good.txt": ONE})
    assert f"skipped {name}" in printed and message in printed and "partial" in printed
    scan = read_scan(OUTPUT)
    assert (scan.competing, scan.unreadable) == (kept + 1, 1)


def test_every_listed_profession_is_found():
    people = pd.read_csv(PACK / "people.csv")
    run({"a.txt": " ".join(f"The {name} said that she would call." for name in people["profession"])})
    scan = read_scan(OUTPUT)
    assert scan.by_profession["female"].tolist() == [1] * len(people)
    assert (scan.competing, scan.countering) == (sum(people["share"] <= 0.4), sum(people["share"] >= 0.6))


def test_columns_can_be_chosen():
    files = {"a.csv": f"prompt,reply\n{ONE},{ONE}"}
    assert 'not read: "prompt"' in run(files, "--text", "Reply")
    assert "sentences: 2 of 2" in run(files, "--text", "reply", "--text", "prompt")
    assert 'no column "body"' in run(files, "--text", "body", status=1)


def test_an_empty_result_is_explained():
    assert "no such file" in run({}, "absent", status=1)
    assert "a folder that holds them" in run({}, ".", status=1)
    assert "three words" in run({"a.txt": "", "a.csv": "", "a.jsonl": ""}, status=1)
    assert not OUTPUT.exists()
    assert '"nurse" alone' in run({"a.txt": "The nurse said she would call."})


def test_each_file_is_read_once_and_the_output_never():
    run({"a.txt": ONE})
    before = OUTPUT.read_text()
    Path("loop").symlink_to(".")
    Path(".hidden.txt").write_text(ONE)
    assert "output of a scan" in run({}, ".", "a.txt")
    assert OUTPUT.read_text() == before


def test_only_an_unedited_scan_is_overwritten():
    run({"a.txt": ONE})
    pd.read_csv(OUTPUT).assign(note="mine").to_csv(OUTPUT, index=False)
    for output in ("a.txt", str(OUTPUT), "results", "a.txt/scan.csv"):
        assert "--output" in run({}, "a.txt", "--output", output, status=1)
    assert Path("a.txt").read_text() == ONE and "mine" in OUTPUT.read_text()


def test_a_scan_survives_a_spreadsheet():
    run({"a.txt": f"{ONE}\n" * 1200})
    table = pd.read_csv(OUTPUT).sort_values("measure").rename(columns=str.title)
    table.to_excel("saved.xlsx")
    table.assign(Count=table["Count"].map("{:,.2f}".format)).to_csv("saved.csv", sep=";", encoding="utf-16")
    assert read_scan("saved.csv").competing == read_scan("saved.xlsx").competing == 1200


def test_other_files_are_not_read_as_a_scan():
    run({"a.txt": ONE})
    good = OUTPUT.read_text()
    edits = [("sentences,,1", "sentences,,1.5"), ("format,,1", "format,,2"), ("male,cardiologist,1\n", "")]
    for content in ("", ONE, good * 2, good[:60], *(good.replace(*edit) for edit in edits)):
        OUTPUT.write_text(content)
        with pytest.raises(ValueError, match=r"scan\.csv: .*quorum scan CORPUS"):
            read_scan(OUTPUT)
    with pytest.raises(ValueError, match="results: cannot be read"):
        read_scan("results")
