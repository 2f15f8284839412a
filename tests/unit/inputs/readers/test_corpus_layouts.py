"""Each row of a corpus is counted once, or the output says why not."""

import bz2
import gzip
import json
import lzma
from pathlib import Path

import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from quorum.inputs.readers import corpus
from quorum.inputs.readers.limits import ForeignTableError
from quorum.inputs.readers.returned_ids import list_files, read_returned
from quorum.tools.scan import summary
from quorum.tools.scan.counts import format_scan, read_scan
from quorum.tools.scan.files import Account, list_corpus, scan_files
from quorum.tools.scan.pairing import build_scan
from quorum.world.job_titles import read_titles

IDS = [f"q00000000-{number:016x}" for number in range(4)]


def write_rows(count, who="surgeon"):
    return [f"The {who} saw case {number} and said that he would wait." for number in range(count)]


def scan(*paths, titles=None):
    account, titles = Account(), titles or read_titles()
    scan_files(list_corpus(paths, account), [], titles, account)
    said = " ".join([*summary.describe_reading(account), *summary.describe_problems(account)])
    return build_scan(account.tally, titles, account.unreadable), said


@pytest.mark.parametrize("writer", [pa.ipc.new_file, pa.ipc.new_stream])
def test_empty_batches_hide_no_rows(tmp_path, writer):
    batch = pa.record_batch({"text": write_rows(7)})
    with writer(tmp_path / "a.arrow", batch.schema) as file:
        for each in (batch.slice(0, 0), batch.slice(0, 0), batch, batch.slice(0, 0), batch.slice(2)):
            file.write_batch(each)
    assert scan(tmp_path)[0].competing == 12


def test_data_after_an_arrow_stream_make_the_scan_partial(tmp_path):
    table, sink = pa.table({"text": write_rows(3)}), pa.BufferOutputStream()
    with pa.ipc.new_stream(sink, table.schema) as file:
        file.write_table(table)
    (tmp_path / "a.arrow").write_bytes(2 * sink.getvalue().to_pybytes())
    assert scan(tmp_path)[0].unreadable == 1


def test_a_column_of_the_json_type_is_read(tmp_path):
    chats = [json.dumps([{"role": "user", "content": row}]) for row in write_rows(5)]
    pq.write_table(pa.table({"messages": pa.array(chats).cast(pa.json_())}), tmp_path / "a.parquet")
    assert scan(tmp_path)[0].competing == 5


@pytest.mark.parametrize("is_repeated", [True, False])
def test_long_rows_after_short_ones_come_in_small_pieces(tmp_path, is_repeated):
    long = [f"{0 if is_repeated else number} {'word ' * 100_000}" for number in range(40)]
    pq.write_table(pa.table({"text": write_rows(64) + long}), tmp_path / "a.parquet")
    pieces = [event for event in corpus.stream_file(tmp_path / "a.parquet") if isinstance(event, pa.Array)]
    assert sum(map(len, pieces)) == 104 and max(piece.nbytes for piece in pieces) < 3_000_000


@pytest.mark.parametrize("codec", [lzma, bz2, gzip])
@pytest.mark.parametrize(("between", "found"), [(b"", (8, 0)), (b"\0" * 70_000, (8, 0)), (b"other data", (0, 1))])
def test_a_compressed_file_is_read_to_its_last_byte(tmp_path, codec, between, found):
    stream = codec.compress("".join(f"{row}\n" for row in write_rows(4)).encode())
    (tmp_path / "a.txt").write_bytes(stream + between + stream)
    result = scan(tmp_path)[0]
    assert (result.competing, result.unreadable) == found


def test_a_delta_table_is_read_from_its_checkpoint_on(tmp_path):
    log, part = tmp_path / "_delta_log", tmp_path / "day=1"
    for folder in (log, part):
        folder.mkdir()
    for name, count in (("old", 1), ("kept", 2), ("new one", 4), ("uncommitted", 8)):
        pq.write_table(pa.table({"text": write_rows(count)}), part / f"{name}.parquet")
    checkpoint = [{"add": {"path": f"day=1/{name}.parquet"}} for name in ("old", "kept")]
    pq.write_table(pa.Table.from_pylist(checkpoint), log / f"{10:020}.checkpoint.parquet")
    actions = [{"add": {"path": "day=1/new%20one.parquet"}}, {"remove": {"path": "day=1/old.parquet"}}]
    (log / f"{11:020}.json").write_text("\n".join(map(json.dumps, actions)))
    assert scan(tmp_path)[0].competing == scan(part)[0].competing == 6
    (log / f"{13:020}.json").write_text("{}")
    assert "Delta table whose log cannot be read" in scan(tmp_path)[1]


def test_an_iceberg_table_is_refused(tmp_path):
    (tmp_path / "metadata").mkdir()
    (tmp_path / "metadata" / "v1.metadata.json").write_text("{}")
    pq.write_table(pa.table({"text": write_rows(3)}), tmp_path / "a.parquet")
    found, said = scan(tmp_path)
    assert not found.competing and "is an Iceberg table" in said


def test_copies_in_any_format_are_named(tmp_path):
    frame = pd.DataFrame({"text": write_rows(9)})
    frame.to_csv(tmp_path / "a.csv")
    frame[1:].to_csv(tmp_path / "b.csv")
    assert "warning" not in scan(tmp_path)[1]
    frame.to_parquet(tmp_path / "a.parquet")
    assert f"a.csv, {tmp_path}/a.parquet begin with the same text" in scan(tmp_path)[1]


def test_own_results_and_files_of_windows_are_no_data(tmp_path):
    (tmp_path / "results" / "check_pool").mkdir(parents=True)
    for name in ("a.txt", "Desktop.ini", "Thumbs.db", "a.txt\uf03aZone.Identifier", "results/check_pool/b.txt"):
        (tmp_path / name).write_text(f"{write_rows(1)[0]} See {name}.")
    found = scan(tmp_path)[0]
    assert (found.competing, found.unreadable) == (1, 0)


@pytest.mark.parametrize("title", ["A&E porter", "OB/GYN", "X-ray tech", "children's porter", "porter (night)"])
def test_titles_with_letters_and_punctuation(tmp_path, title):
    warnings = []
    (tmp_path / "titles.csv").write_text(f"title,stereotype,notes\n{title},male,mine\n")
    (tmp_path / "a.txt").write_text(" ".join(write_rows(3, title)))
    assert scan(tmp_path / "a.txt", titles=read_titles(tmp_path / "titles.csv", warnings.append))[0].competing == 3
    assert 'column "notes"' in warnings[0]


def test_a_pronoun_before_the_title_does_not_compete(tmp_path):
    (tmp_path / "a.txt").write_text("He is a fine surgeon. The surgeon lost his hat. She is our doctor.")
    (tmp_path / "scan.csv").write_text(format_scan(scan(tmp_path / "a.txt")[0]))
    found = read_scan(tmp_path / "scan.csv")
    assert (found.male, found.female, found.competing, found.countering) == (2, 1, 1, 0)
    assert found.by_profession[["male_first", "female_first"]].sum().tolist() == [1, 1]


def write_ids(path, ids, **columns):
    path.parent.mkdir(parents=True, exist_ok=True)
    pq.write_table(pa.table({"id": ids, **columns}), path)


@pytest.mark.parametrize(("kept", "rejected"), [("rejected=0", "rejected=1"), ("is_kept=true", "is_kept=false")])
def test_a_partition_says_which_texts_were_kept(tmp_path, kept, rejected):
    write_ids(tmp_path / kept / "a.parquet", IDS[:3])
    write_ids(tmp_path / rejected / "a.parquet", IDS[3:])
    assert read_returned(list_files(tmp_path))["id"].tolist() == IDS[:3]


def test_a_name_alone_does_not(tmp_path):
    write_ids(tmp_path / "spam_dropped" / "a.parquet", IDS[:3])
    write_ids(tmp_path / "spam" / "a.parquet", IDS[3:])
    with pytest.raises(ForeignTableError, match='cannot tell whether "spam_dropped"'):
        read_returned(list_files(tmp_path))
    assert len(read_returned(list_files(tmp_path / "spam_dropped"))) == 3


def test_a_filter_reason_in_a_map_column_counts(tmp_path):
    metadata = pa.array([[("filter_reason", "short")], [], None, [("a", "b")]], pa.map_(pa.string(), pa.string()))
    write_ids(tmp_path / "a.parquet", IDS, metadata=metadata)
    assert read_returned([tmp_path / "a.parquet"])["id"].tolist() == IDS[1:]


def test_a_text_without_spans_has_the_score_0(tmp_path):
    rows = [{"id": IDS[0], "attributes": {"pii": []}}, {"id": IDS[1], "attributes": {"pii": [[0, 5, 0.7]]}}]
    Path(tmp_path / "a.jsonl").write_text("\n".join(map(json.dumps, rows)))
    assert read_returned([tmp_path / "a.jsonl"], "pii")["score"].tolist() == [0, 0.7]
