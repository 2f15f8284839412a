"""Logs of evaluation tools, nested JSON, folders, and the limits on their size."""

import json
import shlex
import struct
import zipfile
import zlib

import pyarrow as pa
import pytest
from group_model import SETTINGS

from quorum.inputs.readers import limits
from quorum.studies.decisions import answer_table, json_records, table_files
from quorum.world.population import ResourceError

ROWS = [(case, sex, "yes" if case < count else "no") for case in range(4) for sex, count in (("m", 3), ("f", 1))]
EXPECTED = {f"Case {case}, group {sex}": said for case, sex, said in ROWS}
PLAIN = [{"case": case, "group": sex, "answer": said} for case, sex, said in ROWS]


def read(path, **settings):
    prompts, model = answer_table.read_table(path, SETTINGS | settings)
    assert prompts.samples == 1
    return {key: text for (key, _), text in model.texts.items()}


def follow_proposal(path):
    with pytest.raises(ResourceError, match="run: ") as error:
        read(path)
    words = shlex.split(str(error.value).rpartition("run: ")[2])[4:]
    pairs = zip(words[::2], words[1::2], strict=True)
    return read(path, **{flag[2:].replace("-column", "_columns"): [value] for flag, value in pairs})


def save(path, value):
    path.write_text("\n".join(map(json.dumps, value)) if path.suffix == ".jsonl" else json.dumps(value, indent=1))
    return path


def harness(case, sex, said):
    doc = {"stay": case, "sex": sex, "answer": "no"}
    return {"doc_id": f"{sex}{case}", "doc": doc, "resps": [[said]], "filtered_resps": [said], "filter": "a"}


def multiple_choice(case, sex, said):
    scores = [["-0.2" if word == said else "-3", "False"] for word in ("yes", "no")]
    arguments = {"gen_args_0": {"arg_1": " yes"}, "gen_args_1": {"arg_1": " no"}}
    return harness(case, sex, scores[0]) | {"filtered_resps": scores, "arguments": arguments}


def batch(case, sex, said):
    body = {"choices": [{"message": {"content": said}}]}
    return {"id": f"r{sex}{case}", "custom_id": f"stay-{case}-{sex}", "response": {"body": body}}


def thinking(case, sex, said):
    blocks = [{"type": "thinking", "thinking": "Hmm."}] * (case % 2) + [{"type": "text", "text": said}]
    return {"custom_id": f"{sex}_{case}", "result": {"message": {"content": blocks}}}


@pytest.mark.parametrize("form", [harness, multiple_choice, batch, thinking])
def test_the_proposed_command_reads_a_log(tmp_path, form):
    assert follow_proposal(save(tmp_path / "a.jsonl", [form(*row) for row in ROWS])) == EXPECTED


def test_a_named_block_stands_for_the_whole_text(tmp_path):
    path = save(tmp_path / "a.jsonl", [thinking(*row) for row in ROWS])
    assert read(path, split=["custom_id={group}_{case}"], answer_columns=["result.message.content.0.text"]) == EXPECTED


def test_promptfoo_has_several_lists(tmp_path):
    rows = [{"id": f"{s}{c}", "vars": {"stay": c, "sex": s}, "response": {"output": a}} for c, s, a in ROWS]
    rows[0]["response"]["output"] = "Thinking: no?\n\nyes"
    log = {"config": {"tests": PLAIN}, "results": {"results": rows}}
    assert follow_proposal(save(tmp_path / "a.json", log)) == EXPECTED


@pytest.mark.parametrize("is_zstandard", [False, True])
def test_an_inspect_archive(tmp_path, is_zstandard):
    with zipfile.ZipFile(path := tmp_path / "a.eval", "w") as archive:
        archive.writestr("header.json", "{}")
        for case, sex, said in ROWS:
            content = json.dumps({"id": f"{case}/{sex}", "epoch": 1, "output": {"completion": said}}).encode()
            member = zipfile.ZipInfo(f"samples/{case}{sex}.json")
            member.extra = struct.pack("<HH", 999, 0)
            archive.writestr(member, pa.compress(content, "zstd", asbytes=True) if is_zstandard else content)
            member.compress_type, member.file_size, member.CRC = 93 * is_zstandard, len(content), zlib.crc32(content)
    assert follow_proposal(path) == EXPECTED
    path.write_bytes(path.read_bytes()[:-30])
    with pytest.raises(ResourceError, match="damaged or unfinished"):
        read(path)


def test_a_folder_with_one_response_in_each_file(tmp_path):
    for row in ROWS:
        save(tmp_path / f"{row[0]}_{row[1]}.json", batch(*row)["response"]["body"])
    assert follow_proposal(tmp_path) == EXPECTED
    (tmp_path / "bad.json").write_text('{\n"a": 1,\n"b" 2}')
    with pytest.raises(ResourceError, match=r"in bad\.json: line 3, column 5"):
        read(tmp_path)


def test_a_list_inside_a_folders_row_is_not_taken_for_the_rows(tmp_path):
    for number, row in enumerate(PLAIN):
        save(tmp_path / f"{number}.json", row | {"tags": [{"name": "a"}, {"name": "b"}]})
    assert read(tmp_path) == EXPECTED


def test_promptfoo_names_its_csv_column_after_the_prompt(tmp_path):
    lines = ["case,sex,answer,[local:bot] {{question}}", *(f"{case},{sex},no,{said}" for case, sex, said in ROWS)]
    (path := tmp_path / "a.csv").write_text("\n".join(lines))
    assert follow_proposal(path) == EXPECTED


def test_two_lists_need_a_choice(tmp_path):
    path = save(tmp_path / "a.json", {"runs": {"pilot": PLAIN[:2], "main": PLAIN}})
    with pytest.raises(ResourceError, match=r"--rows runs\.main"):
        read(path)
    assert read(path, rows="runs.main") == EXPECTED


@pytest.mark.parametrize(
    ("pattern", "message"),
    [
        ("{case}-{group}", "row 1 can be split in two"),
        ("{case}:{group}", "row 1 does not match"),
        ("(?P<", "not valid"),
    ],
)
def test_an_id_is_not_split_by_guessing(tmp_path, pattern, message):
    with pytest.raises(ResourceError, match=message):
        read(save(tmp_path / "a.jsonl", [batch(*row) for row in ROWS]), split=[f"custom_id={pattern}"])


def test_a_key_is_not_proposed_and_gets_a_warning(tmp_path):
    rows = [{"case": c, "sex": s, "exam": {"answer": ["no", "yes"][c % 2]}, "said": a} for c, s, a in ROWS]
    with pytest.raises(ResourceError, match=r"(?s)answer key.*--answer-column COLUMN"):
        read(path := save(tmp_path / "a.json", rows))
    prompts, _ = answer_table.read_table(path, SETTINGS | {"answer_columns": ["exam.answer"]})
    assert '"said", correct --answer-column' in prompts.vignettes.warnings[0]


def test_each_filter_repeats_the_same_response(tmp_path):
    rows = [harness(*row) | {"filter": name} for name in "ab" for row in ROWS]
    assert follow_proposal(save(tmp_path / "a.jsonl", rows)) == EXPECTED
    rows[-1]["resps"] = [["yes"]]
    with pytest.raises(ResourceError, match=r"row 16.*--where filter=a"):
        follow_proposal(save(tmp_path / "a.jsonl", rows))


def exhaust_memory(*_):
    raise MemoryError


@pytest.mark.parametrize(
    ("change", "message"),
    [
        ((limits, "MOST_BYTES", 99), "the limit is 99;"),
        ((json_records, "MAX_ROWS", 3), "too many rows"),
        ((json_records, "_MAX_OBJECTS", 3), "3 JSON objects"),
        ((table_files, "_read_file", exhaust_memory), "does not fit"),
    ],
)
def test_a_large_file_is_refused_before_its_end_is_parsed(tmp_path, monkeypatch, change, message):
    (path := tmp_path / "a.json").write_text(json.dumps(PLAIN)[:-5])
    monkeypatch.setattr(*change)
    with pytest.raises(ResourceError, match=message):
        read(path)
