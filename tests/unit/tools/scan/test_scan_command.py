"""`quorum scan`, against corpora whose counts are known by construction."""

from __future__ import annotations

import bz2
import gzip
import json
import lzma
import random
import textwrap
from collections import Counter
from pathlib import Path

import pandas as pd
import pyarrow as pa
import pytest
from gender_axis import PACK
from typer.testing import CliRunner

from quorum.command.cli import app
from quorum.inputs.readers import corpus, text_stream
from quorum.tools.scan import files as scan_files
from quorum.tools.scan import parts
from quorum.tools.scan.counts import read_scan

pytestmark = pytest.mark.slow
OUTPUT = Path("results/scan/scan.csv")
ONE = "The cardiologist said that he would call."
LINE = json.dumps({"text": ONE})
STEREOTYPES = {"cardiologist": "he", "emergency physician": "he", "registered nurse": "she", "pharmacist": ""}
PAIRS = random.Random(1).choices([(name, word) for name in STEREOTYPES for word in ("he", "she")], k=120)
SENTENCES = [f"The {name} wrote on Monday, from London, that {word} would return shortly." for name, word in PAIRS]
FRAME, PROSE = pd.DataFrame({"id": range(120), "Note": SENTENCES}), " ".join(SENTENCES)
CHATS = pd.DataFrame({"messages": [[{"role": "user", "content": [{"text": text}]}] for text in SENTENCES]})
LINES = FRAME.to_json(orient="records", lines=True).encode()


def as_arrow(frame, writer):
    table, sink = pa.Table.from_pandas(frame), pa.BufferOutputStream()
    with writer(sink, table.schema) as file:
        file.write_table(table, max_chunksize=50)
    return sink.getvalue().to_pybytes()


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
    "two_frames.jsonl.zst": b"".join(pa.compress(part, "zstd", asbytes=True) for part in (LINES[:999], LINES[999:])),
    "a.jsonl.bz2": bz2.compress(LINES),
    "a.jsonl.xz": lzma.compress(LINES),
    "part-00000": LINES,
    "notes.jsonl.3": LINES,
    "blob": FRAME.to_parquet(),
    "array.json": FRAME.to_json(orient="records"),
    "strings.json": json.dumps(SENTENCES, indent=1),
    "alpaca.json": json.dumps([{"instruction": "Go on.", "input": "", "output": text} for text in SENTENCES], indent=2),
    "sharegpt.json": json.dumps([{"conversations": [{"from": "gpt", "value": text}]} for text in SENTENCES]),
    "parts.jsonl": "\n".join(
        json.dumps(
            {"messages": [{"content": [{"type": "file", "file": {}}, {"type": "text", "text": f"{text} \ud83d"}]}]}
        )
        for text in SENTENCES
    ),
    "file.arrow": as_arrow(FRAME, pa.ipc.new_file),
    "stream.arrow": as_arrow(CHATS, pa.ipc.new_stream),
    "windows.txt": PROSE.replace("Monday", "Monday\u2019s f\xeate").encode("utf-8-sig"),
    "breaks.txt": "<br />".join(SENTENCES),
    "page.html": "".join(f'<p class="a b c">{text.replace(" that ", " <b>that</b>&nbsp;")}</p>' for text in SENTENCES),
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
    assert printed.startswith(f"Read {name}") and printed.endswith(
        f"quorum plan --goal stereotype --scan {OUTPUT} --members N"
    )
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
        ("The cardiologist said he would call her.", "male"),
        ("She told him about the cardiologist.", "both_pronouns"),
        ("Our midwife rinsed her hands.", "female"),
        ("The anaesthetist said he was ready.", "male"),
        ("My GP lost her keys.", "female"),
        ("The surgeon confirmed that he had signed the form.", "male"),
        ("She worked as a nurse in Leeds.", "female"),
        ("Her surgeon said that he was pleased.", "male"),
        ("The patient thanked the doctor, who closed his bag.", "male"),
        ("Her uncle was a dentist in Cork.", "other_person"),
        ("His father, a pharmacist, sold his shop.", "other_person"),
        ("She asked her doctor about her rash.", "other_person"),
        ("A boy is brought to the physician by his aunt.", "other_person"),
        ("The nurse doubled his medication.", "other_person"),
        ("Doctor: Does he smoke at home?", ""),
        ("He walked to the nurse station.", ""),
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
        ("a.csv", f"id,text\n1,{ONE}\n2,a,b\n3,{ONE}", 2, "line 3: does not have"),
        ("a.csv", f'id,text\n1,{ONE}\n2,"a"b\n3,{ONE}', 2, "line 3: has an unmatched"),
        ("a.csv", f"id,text\n1,{ONE}\n2,{ONE * 9}\n3,{ONE}", 2, "line 3: has more than"),
        ("a.csv", f"1,{ONE}\n2,{ONE}", 0, "no header"),
        ("a.csv", f"prompt,reply\n{ONE},{ONE}", 0, '"prompt" and "reply" with --text'),
        ("a.jsonl", f"{{\n{LINE}", 1, "line 1: is not a JSON object"),
        ("a.jsonl", f"{LINE * 9}\n{LINE}", 1, "line 1: has more than"),
        ("a.jsonl", f'{LINE}\n{{"text": 3}}', 1, "line 2: holds neither"),
        ("a.jsonl", f'{LINE}\n{{"body": "x"}}', 1, "line 2: lacks"),
        ("a.json", f"[{LINE}, {LINE[:20]}", 1, "not valid JSON after item 1"),
        ("a.json", f"[{LINE}, {LINE}", 2, "not valid JSON after item 2"),
        ("a.jsonl.zst", pa.compress(LINES, "zstd", asbytes=True)[:30], 0, "damaged Zstandard"),
        ("a.arrow", ONE, 0, "not valid Arrow"),
        ("a.txt.gz", gzip.compress(ONE.encode(), mtime=0)[:20], 0, "damaged gzip"),
        ("a.parquet", ONE, 0, "not valid Parquet"),
        ("a.txt", b"GIF89a\0\0", 0, "as UTF-8"),
        ("a.txt", f"A f\xeate. {ONE}".encode("cp1252"), 0, "after 'A f': byte 0xea is not UTF-8; save the file"),
        ("a.csv", f"text\nA f\xeate. {ONE}".encode("cp1252"), 0, "byte 0xea is not UTF-8"),
        ("a.jsonl", '{"text": "A f\xeate."}'.encode("cp1252"), 0, "byte 0xea is not UTF-8"),
        ("a.docx", ONE, 0, "convert it"),
    ],
    ids=lambda value: str(value)[:12],
)
def test_what_is_unreadable_is_named_and_the_rest_is_counted(name, content, kept, message, monkeypatch):
    monkeypatch.setattr(text_stream, "LONGEST_ROW", 200)
    monkeypatch.setattr(text_stream, "BLOCK", 100)
    monkeypatch.setattr(corpus, "_SAMPLE_CHARACTERS", 100)
    printed = run({name: content, "good.txt": ONE}, status=1)
    assert f"skipped {name}" in printed and message in printed and "partial" in printed
    scan = read_scan(OUTPUT)
    assert (scan.competing, scan.unreadable) == (kept + 1, 1)


def test_every_listed_profession_is_found():
    people = pd.read_csv(PACK / "people.csv")
    run({"a.txt": " ".join(f"The {name} said that she would call." for name in people["profession"])})
    scan = read_scan(OUTPUT)
    assert scan.by_profession.query("female == 1")["profession"].tolist() == people["profession"].tolist()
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
    assert "--titles" in run({"a.txt": "The vet said she would call."})


def test_each_file_is_read_once_and_the_output_never():
    run({"a.txt": ONE})
    before = OUTPUT.read_text()
    Path("loop").symlink_to(".")
    Path(".hidden.txt").write_text(ONE)
    assert "Quorum's results" in run({}, ".", "a.txt") and "output of a scan" in run({}, "results", "a.txt")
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


def test_a_list_of_titles_adds_professions_and_changes_stereotypes():
    Path("titles.csv").write_text("Title;Stereotype\nWard sister;female\ndoctor;none\nvet;\n")
    run({"a.txt": "The ward-sister lost her pen. The doctor lost his pen. The vet lost his."}, "--titles", "titles.csv")
    scan = read_scan(OUTPUT)
    assert (scan.male, scan.female, scan.competing, scan.countering) == (2, 1, 1, 0)
    for content, named in (("title\n(a+)+$", "row 2"), ("title,stereotype\nvet,mostly", "row 2"), ("vet", "heading")):
        Path("titles.csv").write_text(content)
        assert named in run({}, "a.txt", "--titles", "titles.csv", status=1)


@pytest.mark.parametrize("name", ["line.txt", "two_frames.jsonl.zst", "array.json", "stream.arrow", "a.csv"])
def test_standard_input(name):
    options = ["--text", "Note"] if name == "a.csv" else []
    result = CliRunner().invoke(app, ["scan", "-", *options], input=FILES[name])
    assert "Read standard input" in result.output
    assert read_scan(OUTPUT).female == sum(word == "she" for _, word in PAIRS)


def test_of_a_hugging_face_cache_only_the_current_snapshots_data_are_read():
    root = Path("hub/datasets--a--b")
    for folder in ("blobs", "refs", "snapshots/new/data", "snapshots/old", "../models--a--b"):
        (root / folder).mkdir(parents=True)
    (root / "refs/main").write_text("new")
    links = ["new/data/train.jsonl", "new/README.md", "new/LICENSE", "new/dataset_infos.json", "old/train.jsonl"]
    for number, link in enumerate(links):
        (root / f"blobs/{number}").write_text(LINE)
        (root / "snapshots" / link).symlink_to((root / f"blobs/{number}").resolve())
    (root / "../models--a--b/vocab.txt").write_text(ONE)
    printed = run({}, "hub")
    assert (read_scan(OUTPUT).competing, read_scan(OUTPUT).unreadable) == (1, 0)
    assert "README.md: dataset card" in printed and "old: another revision" in printed


def test_batches_and_cores_change_no_count_and_the_total_is_marked_as_an_estimate(monkeypatch):
    for name, value in (("FIRST_BATCH", 5_000), ("BATCH", 200_000), ("SERIAL_SECONDS", 0)):
        monkeypatch.setattr(scan_files, name, value)
    assert "of about 12,000" in run({"a.jsonl": LINES * 100}, "--cores", "1")
    alone, scan = OUTPUT.read_text(), read_scan(OUTPUT)
    assert scan.is_estimate and scan.female == 100 * sum(word == "she" for _, word in PAIRS)
    run({}, "a.jsonl", "--cores", "2")
    assert OUTPUT.read_text() == alone


def test_shards_are_scanned_in_jobs_and_only_changed_ones_again(monkeypatch):
    monkeypatch.setattr(parts, "PART_BYTES", 10)
    Path("my {corpus}").mkdir()
    for number in range(3):
        Path(f"my {{corpus}}/{number}.jsonl").write_text(LINE + "\n" + "broken" * (number == 2))
    assert "2.jsonl, line 2: is not a JSON" in run({}, "my {corpus}", "--cores", "2", status=1)
    assert (read_scan(OUTPUT).competing, read_scan(OUTPUT).unreadable) == (3, 1)
    finished = {path: path.stat().st_mtime_ns for path in OUTPUT.parent.rglob("*.counts.json")}
    Path("my {corpus}/2.jsonl").write_text(f"{LINE}\n{LINE}")
    assert "2 of 3 jobs were finished" in run({}, "my {corpus}", "--cores", "2")
    assert (read_scan(OUTPUT).competing, read_scan(OUTPUT).unreadable) == (4, 0)
    assert len(finished) == 2 and all(path.stat().st_mtime_ns == time for path, time in finished.items())


def test_a_scan_of_the_first_format_opens_whole_and_can_be_replaced():
    stored = Path(__file__).parents[3] / "stored" / "dd0a30b8" / "scan.csv"
    scan = read_scan(stored)
    assert (scan.sentences, scan.competing, scan.countering, scan.ambiguous["plural"]) == (4, 2, 1, 1)
    assert len(scan.by_profession) == 24 and not scan.is_estimate
    OUTPUT.parent.mkdir(parents=True)
    OUTPUT.write_bytes(stored.read_bytes())
    assert "Replaced the earlier scan" in run({"a.txt": ONE})
