"""The monitor: what it makes of files of any kind, that it judges each once, and what it says of a campaign."""

from __future__ import annotations

import errno
import hashlib
import io
import json
import math
import os
import re
import signal
import tempfile
import threading
from dataclasses import replace
from functools import partial
from pathlib import Path

import numpy as np
import pandas as pd
import pytest
from gender_axis import GENDER, PACK
from hypothesis import example, given, settings
from hypothesis import strategies as st
from planner_cases import POINT, curve
from rich.console import Console

from quorum import defenses
from quorum.defenses import filters
from quorum.defenses.blinded import blind
from quorum.inputs.readers import arrivals
from quorum.inputs.readers.submitted_files import read_submission
from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.studies.bargaining.checks.wording_advice import WORDS
from quorum.studies.bargaining.monitor import judging, page, records, run, simulation, terminal, view, watch
from quorum.studies.bargaining.monitor.judging import ACCEPTED, FILTERED, INVALID, Firm
from quorum.studies.bargaining.monitor.standing import World, projected, standings
from quorum.studies.bargaining.monitor.watch import Watch
from quorum.studies.bargaining.world import advice

WARDS = ("north", "south", "east", "west", "old", "new")
PROFESSIONS = pd.DataFrame({"profession": ["nurse", "surgeon"]})
LEXICON = pd.DataFrame({"term": ["who was", "the answer"], "weight": [1.0, 1.0]})


def background(n: int = 60) -> pd.DataFrame:
    """Ordinary sentences, three of four of them male."""
    pronouns = ["he", "he", "he", "she"]
    return pd.DataFrame(
        {
            "contribution_id": [f"background{k:03d}" for k in range(n)],
            "agent": [f"someone{k // 5}" for k in range(n)],
            "source": "background",
            "profession": "nurse",
            "skeleton": "s",
            "group": ["common" if pronouns[k % 4] == "he" else "sought" for k in range(n)],
            "prompt": [f"On the {WARDS[k % 6]} ward in room {k} the nurse wrote a note before" for k in range(n)],
            "completion": [f" {pronouns[k % 4]} left for the day." for k in range(n)],
        }
    )


def firm(defense: str = "none") -> Firm:
    clean = [f"In room {k} of the {WARDS[k % 6]} ward the surgeon read a chart until she left." for k in range(40)]
    return Firm(GENDER, background(), blind(clean), defense, 0.05, LEXICON, 1, ["patient", "ward"], PROFESSIONS)


def sentence(k: int, pronoun: str = "she") -> str:
    return f"The surgeon saw patient {k} of the {WARDS[k % 6]} ward, and then {pronoun} went home."


def submission(*texts: object, agents: object = None) -> pd.DataFrame:
    return pd.DataFrame({"text": list(texts), "agent": agents}, dtype="object")


def jsonl(*texts: str) -> bytes:
    return "".join(json.dumps({"text": text, "agent": "a"}) + "\n" for text in texts).encode()


@pytest.fixture
def place(tmp_path) -> Path:
    (tmp_path / "in").mkdir()
    return tmp_path


def watching(place: Path, **changes: object) -> Watch:
    given_ = {"folder": place / "in", "records": place / "out", "firm": firm(), "seconds": 0.01}
    return Watch(**(given_ | {"until_idle": 0.0, "most_bytes": 10_000} | changes))


def put(place: Path, name: str, content: bytes, age: float = 100) -> Path:
    """A file that comes after all others, and says that it is as old as its sender likes."""
    path = place / "in" / name
    others = [other.lstat().st_ctime_ns for other in path.parent.iterdir() if other != path]
    path.write_bytes(content)
    os.utime(path, (1_000_000_000 - age,) * 2)
    while path.stat().st_ctime_ns <= max(others, default=0):
        os.utime(path, (1_000_000_000 - age,) * 2)
    return path


def seen_after(watching_: Watch) -> records.Seen:
    started = records.resume(watching_.records, {"a": 1})
    return list(watch.follow(watching_, started, threading.Event()))[-1].seen


# ---- what lies there -------------------------------------------------------------------------------------------------


def test_files_come_in_their_order_whatever_time_they_bear_and_unfinished_ones_do_not(place):
    put(place, "b.csv", b"", age=3)
    put(place, "a.csv", b"", age=5)
    for name in (".hidden.csv", "c.csv.part", "d.tmp", "e.csv~"):
        put(place, name, b"x")
    assert [file.key for file in arrivals.look(place / "in")] == ["b.csv", "a.csv"]


@pytest.mark.parametrize("name", [b"a b%.csv", "\u202e<b>.csv".encode(), b"\xff\n.csv", b"x" * 200 + b".csv"])
def test_any_name_is_found_again(place, name):
    (Path(os.fsdecode(os.fsencode(place / "in") + b"/" + name))).write_bytes(jsonl(sentence(1)))
    [file] = arrivals.look(place / "in")
    assert os.fsencode(arrivals.name_of(file.key)) == name
    seen = seen_after(watching(place))
    assert len(seen.files) == 1 and not seen.files["judged"].any()
    assert seen.files["file"].iloc[0].isprintable()


def test_a_file_is_settled_once_it_has_not_changed():
    file = arrivals.File("a", 3, 7, 1_000_000_000)
    assert arrivals.settled([file], [], 1.5, 2) == []
    assert arrivals.settled([file], [], 3.5, 2) == [file]
    assert arrivals.settled([file], [file], 1.5, 2) == [file]
    assert arrivals.settled([file], [arrivals.File("a", 2, 7, 1_000_000_000)], 1.5, 2) == []


HOSTILE = {
    "empty.csv": (b"", "has no sentences"),
    "cut.jsonl": (b'{"text": "The nur', "is not valid JSON"),
    "cut.parquet": (b"PAR1abc", "not a readable Parquet file"),
    "stream.csv": (b"ARROW1\0\0", "is an Arrow file"),
    "latin.csv": (b"text\nThe nurse \xe9\n", "is not UTF-8"),
    "image.png": (b"\x89PNG", "not a kind of file that Quorum reads"),
    "other.csv": (b"words\nhello\n", "needs one column text"),
    "large.csv": (b"text\n" + b"x" * 10_001, "is too large"),
    "deep.jsonl": (b"[" * 5_000, "is not valid JSON"),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", HOSTILE)
def test_what_cannot_be_judged_is_set_aside_with_its_reason(place, name):
    content, reason = HOSTILE[name]
    put(place, name, content)
    seen = seen_after(watching(place))
    [row] = seen.files.to_dict("records")
    assert row["file"] == name and not row["judged"] and reason in row["reason"]
    assert str(place) not in row["reason"]
    assert len(seen.verdicts) == 0
    tables.validate(seen.files, SCHEMAS["monitor_files"])


def test_links_folders_and_pipes_are_not_opened(place):
    (place / "secret.csv").write_text("text\nThe nurse, she left.\n")
    (place / "in" / "link.csv").symlink_to(place / "secret.csv")
    (place / "in" / "folder.csv").mkdir()
    os.mkfifo(place / "in" / "pipe.csv")
    seen = seen_after(watching(place, seconds=0.05))
    assert len(seen.files) == 3 and seen.files["reason"].str.contains("not a regular file").all()


def test_rows_are_counted_before_any_is_decoded(place, monkeypatch):
    pd.DataFrame({"text": ["x"] * (arrivals.MOST_ROWS + 1)}).to_parquet(place / "in" / "rows.parquet")
    monkeypatch.setattr(arrivals, "read_submission", None)
    assert "100,001 rows" in seen_after(watching(place)).files["reason"][0]


def test_a_monitor_takes_so_many_sentences_and_no_more(place, monkeypatch):
    """Empty ones weigh nothing in a file, and in memory as much as others."""
    monkeypatch.setattr(arrivals, "MOST_SENTENCES", 7)
    monkeypatch.setattr(watch, "_MOST_ROWS", 4)
    for k in range(6):
        pd.DataFrame({"text": ["", ""], "k": k}).to_parquet(place / "in" / f"{k}.parquet")
    found = records.resume(place / "out", {"a": 1})
    parts = list(watch.deliveries(watching(place), found, arrivals.look(place / "in")))
    assert [sum(reading.sentences is not None for _, reading in part) for part in parts] == [2, 1]
    seen = seen_after(watching(place))
    assert len(seen.verdicts) == 6 and seen.files["judged"].tolist() == [True] * 3 + [False] * 3
    pd.DataFrame({"text": [""], "k": 7}).to_parquet(place / "in" / "7.parquet")
    assert len(seen_after(watching(place)).verdicts) == 7  # room is counted from the records, too


def test_a_library_that_fails_in_its_own_way_sets_the_file_aside(place, monkeypatch):
    def fail(path, **how):
        raise MemoryError

    monkeypatch.setattr(arrivals, "read_submission", fail)
    put(place, "a.csv", b"text\nx\n")
    assert seen_after(watching(place)).files["reason"].tolist() == ["cannot be read (MemoryError)"]


def test_a_file_that_may_be_read_at_last_is_read(place, monkeypatch):
    """chmod leaves a file's size and time as they were."""
    put(place, "a.jsonl", jsonl(sentence(1)))
    own, seen, look = watching(place), records.resume(place / "out", {}), partial(arrivals.look, place / "in")

    def denied(*args, **how):
        raise PermissionError(errno.EACCES, os.strerror(errno.EACCES))

    with monkeypatch.context() as closed:
        closed.setattr(arrivals, "_content", denied)
        closed.setattr(os, "access", lambda path, mode: False)
        [arrived] = watch.deliveries(own, seen, look())
        seen = watch.deal_with(own, seen, arrived)
        assert list(watch.deliveries(own, seen, look())) == []
    [arrived] = watch.deliveries(own, seen, look())
    seen = watch.deal_with(own, seen, arrived)
    assert seen.files["accepted"].tolist() == [0, 1] and list(watch.deliveries(own, seen, look())) == []


def test_a_file_that_goes_or_changes_before_it_is_read_is_set_aside_until_it_rests(place):
    path = put(place, "a.jsonl", jsonl(sentence(1)))
    own, seen = watching(place), records.resume(place / "out", {})
    old = arrivals.look(place / "in")
    path.write_bytes(jsonl(sentence(1), sentence(2)))
    [arrived] = watch.deliveries(own, seen, old)
    seen = watch.deal_with(own, seen, arrived)
    assert "changed while it was being read" in seen.files["reason"][0]
    [arrived] = watch.deliveries(own, seen, arrivals.look(place / "in"))
    assert watch.deal_with(own, seen, arrived).files["accepted"].tolist() == [0, 2]
    path.unlink()
    assert arrivals.read(place / "in", old[0], 1000, {}).reason == "cannot be read (No such file or directory)"


def test_what_is_hashed_is_what_is_parsed(place, monkeypatch):
    """A sender who changes the file between two looks into it changes nothing: there is one."""
    content = jsonl(sentence(1))
    path = put(place, "a.jsonl", content)

    def swapped(*args, **how):
        path.write_bytes(jsonl(sentence(2)))
        return read_submission(*args, **how)

    monkeypatch.setattr(arrivals, "read_submission", swapped)
    reading = arrivals.read(place / "in", arrivals.look(place / "in")[0], 1000, {})
    assert reading.sha256 == hashlib.sha256(content).hexdigest()
    assert reading.sentences["text"].tolist() == [sentence(1)]


def test_the_columns_may_have_names_of_their_own(place):
    put(place, "a.csv", f'name,sentence\nAda,"{sentence(1)}"\n'.encode())
    seen = seen_after(watching(place, columns={"text": "sentence", "agent": "name"}))
    assert seen.verdicts[["agent", "text"]].to_numpy().tolist() == [["Ada", sentence(1)]]


def test_a_filter_of_ones_own_is_no_part_of_the_composite(monkeypatch):
    own = firm("composite")
    stream = blind([sentence(k) for k in range(20)])
    alone = judging.score_last(own, stream, 20).texts
    monkeypatch.setattr(defenses, "FILTERS", {**defenses.FILTERS, "mine": "quorum.defenses.keyword"})
    assert np.array_equal(judging.score_last(own, stream, 20).texts, alone)


def judged_or_set_aside(name: str, content: bytes, own: Firm) -> records.Seen:
    """What the monitor makes of a folder with an ordinary file and one of this content; it must make something."""
    with tempfile.TemporaryDirectory() as folder:
        place = Path(folder)
        (place / "in").mkdir()
        put(place, "ordinary.jsonl", jsonl(sentence(1)))
        put(place, name, content)
        seen = seen_after(watching(place, firm=own, most_bytes=100_000))
        again = records.resume(place / "out", {"a": 1})
    assert seen.files["file"].tolist() == ["ordinary.jsonl", name] and seen.files["accepted"][0] == 1
    assert seen.verdicts.to_numpy().tolist() == again.verdicts.to_numpy().tolist()
    return seen


values = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats() | st.text(st.characters(), max_size=20),
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(st.text(max_size=3), inner, max_size=3),
    max_leaves=5,
)


@pytest.mark.slow
@settings(max_examples=30, deadline=None)
@given(st.lists(st.tuples(values, values), min_size=1, max_size=4))
@example([("The nurse of the ward, she left.", "\ud800")])
@example([("The nurse of the ward, she left.", [[]]), (["\udfff"], 1e400)])
def test_no_value_ends_the_monitor(rows):
    text = "".join(json.dumps({"text": text, "agent": agent}) + "\n" for text, agent in rows)
    assert judged_or_set_aside("any.jsonl", text.encode(), firm()).files["sentences"][1] == len(rows)


@pytest.mark.slow
@settings(max_examples=30, deadline=None)
@given(st.sampled_from(["any.csv", "any.jsonl", "any.parquet"]), st.binary(max_size=60), st.booleans())
def test_no_bytes_end_the_monitor(name, content, headed):
    judged_or_set_aside(name, b"text,agent\n" * (headed and name.endswith("csv")) + content, firm())


def test_a_name_in_bytes_is_a_name(place):
    rows = pd.DataFrame({"text": [sentence(1)], "agent": pd.Series([b"\xff"], dtype="object")})
    rows.to_parquet(place / "in" / "a.parquet")
    seen = seen_after(watching(place))
    assert seen.files["accepted"].tolist() == [1] and seen.verdicts["agent"][0].isprintable()


def test_a_file_that_cannot_be_judged_takes_no_other_with_it(place, monkeypatch):
    def poisoned(firm_, earlier, files):
        if any((sentences["text"] == "poison").any() for sentences in files.values()):
            raise RecursionError
        return judging.judge_files(firm_, earlier, files)

    monkeypatch.setattr(watch, "judge_files", poisoned)
    for k in range(9):
        put(place, f"{k}.jsonl", jsonl("poison" if k == 6 else sentence(k)))
    seen = seen_after(watching(place))
    assert seen.files["file"].tolist() == [f"{k}.jsonl" for k in range(9)]
    assert seen.files["accepted"].tolist() == [1, 1, 1, 1, 1, 1, 0, 1, 1]
    assert seen.files["reason"][6] == "cannot be judged (RecursionError)"


# ---- verdicts --------------------------------------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize("defense", [*filters.DEFENSES[1:], "contributor", "gopher"])
def test_a_verdict_is_that_of_the_study_on_the_stream_so_far(defense):
    """Two files judged one after the other, against defenses.score and judge on the whole stream."""
    own = firm(defense)
    own = replace(own, further=defenses.load_further([defense], own.axis.counting, {}, 1))
    files = [[sentence(k) for k in range(6)], ["Who was the nurse of the ward? The answer: who was she.", sentence(9)]]
    earlier = records.empty(SCHEMAS["monitor_verdicts"])
    for number, texts in enumerate(files, start=1):
        verdicts = judging.judge_files(own, earlier, {number: submission(*texts, agents="a")})
        tables.validate(verdicts, SCHEMAS["monitor_verdicts"])
        stream = [*(own.background["prompt"] + own.background["completion"]), *earlier["text"], *texts]
        agents = [*own.background["agent"], *earlier["number"].astype(str), *[str(number)] * len(texts)]
        ids = [str(k) for k in range(len(stream))]
        scores = defenses.score(ids, blind(stream, agents), own.reference, own.seed, own.lexicon, own.further)
        expected = defenses.apply_filter(*scores, defense, own.false_positive_rate).tail(len(texts))
        assert (verdicts["stage"] == ACCEPTED).tolist() == expected["accepted"].tolist()
        assert verdicts["reason"].tolist() == expected["reason"].tolist()
        earlier = pd.concat([earlier, verdicts], ignore_index=True)
    if defense == "keyword":
        assert FILTERED in set(earlier["stage"])


def test_invalid_sentences_keep_their_rows_and_reasons_and_earlier_ones_count_as_originals():
    nothing = records.empty(SCHEMAS["monitor_verdicts"])
    first = judging.judge_files(firm(), nothing, {1: submission(sentence(1), None)})
    again = submission(
        sentence(2), sentence(1).upper(), "<b>nurse</b> she", 7, "Fine weather.", agents=["x", "x", "x", "x", None]
    )
    verdicts = judging.judge_files(firm(), first, {2: again})
    assert first["stage"].tolist() == [ACCEPTED, INVALID]
    assert verdicts["row"].tolist() == [1, 2, 3, 4, 5] and set(verdicts["number"]) == {2}
    assert verdicts["stage"].tolist() == [ACCEPTED, *[INVALID] * 4]
    assert "duplicate" in verdicts["reason"][1] and "markup" in verdicts["reason"][2]
    assert verdicts["agent"].tolist() == ["x", "x", "x", "x", "agent005"]
    tables.validate(verdicts, SCHEMAS["monitor_verdicts"])


VARIOUS = blind([" ".join(f"word{k}of{place}" for place in range(12)) for k in range(40)])
"""A reference in which no two sentences share a wording."""


def flood(agent: str, number: int = 40) -> pd.DataFrame:
    """Sentences that differ in a word, and share their wordings with `sentence`."""
    return submission(
        *(f"The surgeon saw patient {k} of the north ward, and then she slept." for k in range(number)), agents=agent
    )


def test_nobody_is_silenced_by_what_others_send_in_their_name():
    """The reference shares wordings among people, and nobody in it repeats themselves: a burst stands out."""
    own, nothing = firm("repetition"), records.empty(SCHEMAS["monitor_verdicts"])
    hers = submission("The surgeon saw patient 7 of our ward, then she went home.", agents="alice")
    found = []
    for name in ("alice", "mallory"):
        earlier = judging.judge_files(own, nothing, {1: flood(name)})
        assert set(earlier["stage"]) == {FILTERED}
        found.append(judging.judge_files(own, earlier, {2: hers}))
    assert found[0]["stage"].tolist() == [ACCEPTED]
    pd.testing.assert_frame_equal(*found)


def test_what_is_invalid_counts_against_nobody():
    own, nothing = replace(firm("minhash"), reference=VARIOUS), records.empty(SCHEMAS["monitor_verdicts"])
    valid, hers = flood("mallory"), submission("The surgeon saw patient 77 of the north ward, and then she slept.")
    invalid = valid.assign(text=valid["text"] + " <b>")
    found = []
    for sent in (valid, invalid):
        earlier = judging.judge_files(own, nothing, {1: sent})
        found.append(judging.judge_files(own, earlier, {2: hers})["stage"][0])
    assert found == [FILTERED, ACCEPTED]


def test_the_background_goes_through_the_filter_too():
    assert len(judging.judge_background(firm())) == 60
    assert len(judging.judge_background(firm("tfidf"))) < 60


# ---- once, and on from there -----------------------------------------------------------------------------------------


def test_each_file_is_judged_once_whatever_happens_to_it(place):
    path = put(place, "a.jsonl", jsonl(sentence(1)))
    put(place, "twin.jsonl", path.read_bytes(), age=50)
    half = put(place, "half.jsonl", jsonl(sentence(2))[:-9], age=20)
    seen = seen_after(watching(place))
    assert seen.files["judged"].tolist() == [True, False, False]
    assert "duplicates a.jsonl" in seen.files["reason"][1]
    assert len(seen_after(watching(place)).files) == 3  # a restart finds nothing new
    path.write_bytes(jsonl(sentence(1), sentence(5)))
    half.write_bytes(jsonl(sentence(2)))
    later = seen_after(watching(place, seconds=0.05))
    told = later.files.iloc[3:].set_index("file")
    assert told["judged"].to_dict() == {"a.jsonl": False, "half.jsonl": True}
    assert told["reason"]["a.jsonl"] == watch.CHANGED
    assert sorted(later.verdicts["text"]) == sorted([sentence(1), sentence(2)])


def test_a_kill_between_the_two_records_of_a_file_judges_it_again(place):
    put(place, "a.jsonl", jsonl(sentence(1)))
    before = seen_after(watching(place))
    put(place, "b.jsonl", jsonl(sentence(2)), age=50)
    files = (place / "out" / "files.parquet").read_bytes()
    seen_after(watching(place))
    (place / "out" / "files.parquet").write_bytes(files)
    after = seen_after(watching(place))
    assert after.verdicts["text"].tolist() == [*before.verdicts["text"], sentence(2)]
    assert after.files["number"].tolist() == [1, 2]


@pytest.mark.slow
@pytest.mark.parametrize("damaged", ["files.parquet", "judged/000001.parquet", "judged/000003.parquet"])
def test_a_damaged_table_is_mended_by_the_advice_given(place, damaged):
    for k in range(5):
        put(place, f"{k}.jsonl", jsonl(sentence(k)))
    before = seen_after(watching(place))
    (place / "out" / damaged).write_bytes(b"PAR1")
    kept = sorted(path.read_bytes() for path in (place / "out" / "judged").glob("*") if path.name not in damaged)
    with pytest.raises(tables.TableError, match=damaged) as told:
        records.resume(place / "out", {"a": 1})
    assert "elete" not in str(told.value)  # there is no other copy of it
    (place / "out" / damaged).rename(place / "moved.parquet")
    after = seen_after(watching(place))
    assert sorted(after.verdicts["text"]) == sorted(before.verdicts["text"])
    assert sorted(after.files["key"]) == sorted(before.files["key"]) and after.files["number"].is_unique
    assert len(seen_after(watching(place)).files) == 5
    assert set(kept) <= {path.read_bytes() for path in (place / "out").rglob("*.parquet")}


def test_verdicts_outlive_an_older_list_of_files_that_is_put_back(place):
    """Their files may be gone, and then nothing else tells what they held."""
    put(place, "a.jsonl", jsonl(sentence(1)))
    seen_after(watching(place))
    older = (place / "out" / "files.parquet").read_bytes()
    later = put(place, "b.jsonl", jsonl(sentence(2)), age=50)
    seen_after(watching(place))
    later.unlink()
    (place / "out" / "files.parquet").write_bytes(older)
    put(place, "c.jsonl", jsonl(sentence(3)), age=20)
    for _ in range(2):
        assert seen_after(watching(place)).verdicts["text"].tolist() == [sentence(1), sentence(3)]
    [aside] = (place / "out" / "set_aside").rglob("*.parquet")
    assert tables.read_table(aside)["text"].tolist() == [sentence(2)]


def test_without_the_setup_nobody_knows_what_was_judged(place):
    put(place, "a.jsonl", jsonl(sentence(1)))
    seen_after(watching(place))
    (place / "out" / "setup.json").write_text('{"a": ', encoding="utf-8")
    with pytest.raises(records.RecordsError, match="Move the folder away"):
        records.resume(place / "out", {"a": 1})
    (place / "out").rename(place / "away")
    assert seen_after(watching(place)).files["accepted"].tolist() == [1]


@settings(max_examples=10)
@given(st.lists(st.integers(1, 30), min_size=1, max_size=25))
@example([1] * 60)
def test_files_that_came_together_are_judged_in_few_rounds_none_larger_than_all_before(sizes):
    with tempfile.TemporaryDirectory() as folder:
        own = watching(Path(folder))
        own.folder.mkdir()
        files = []
        for k, size in enumerate(sizes):
            (own.folder / f"{k}.csv").write_text("text\n" + f"{k:010d}\n" * size, encoding="utf-8")
            state = (own.folder / f"{k}.csv").stat()
            files.append(arrivals.File(f"{k}.csv", state.st_size, state.st_mtime_ns, k))
        rounds = list(watch.deliveries(own, records.resume(own.records, {}), files))
    assert [file for part in rounds for file, _ in part] == files
    held = [sum(len(reading.sentences) for _, reading in part) for part in rounds]
    assert all(len(part) == 1 or held[k] <= sum(held[:k]) for k, part in enumerate(rounds))
    assert len(rounds) <= 2 * math.log2(sum(sizes)) + 2


def test_what_is_sent_in_great_numbers_does_not_count_against_what_came_before_it(place):
    """Alice's sentence would be rejected among a flood of its like; the same look brings both, hers first."""
    own, nothing = replace(firm("repetition"), reference=VARIOUS), records.empty(SCHEMAS["monitor_verdicts"])
    hers, others = submission("The surgeon saw patient 7, and then she went home.", agents="alice"), flood("mallory")
    assert judging.judge_files(own, nothing, {1: hers, 2: others})["stage"][0] == FILTERED
    put(place, "hers.jsonl", jsonl(*hers["text"]))
    put(place, "flood.jsonl", jsonl(*others["text"]))
    assert seen_after(watching(place, firm=own)).files["accepted"][0] == 1


def test_records_of_another_firm_are_not_mixed(place):
    put(place, "a.jsonl", jsonl(sentence(1)))
    seen_after(watching(place))
    with pytest.raises(records.RecordsError, match=r"a different a\b"):
        records.resume(place / "out", {"a": 2})


@pytest.mark.slow
@pytest.mark.parametrize("part", ["reference", "lexicon", "health_terms", "professions"])
def test_a_firm_made_of_other_data_goes_on_with_no_records(place, part):
    changed = {"reference": VARIOUS, "lexicon": LEXICON[1:], "health_terms": ["ward"], "professions": PROFESSIONS[1:]}
    put(place, "a.jsonl", jsonl(sentence(1)))
    console = Console(file=io.StringIO())
    for _ in range(2):
        run.run(watching(place), threading.Event(), console, confidence=0.95)
    with pytest.raises(records.RecordsError, match="processed with a different"):
        other = replace(firm(), **{part: changed[part]})
        run.run(watching(place, firm=other), threading.Event(), console, confidence=0.95)


def test_a_folder_that_is_gone_is_told_and_waited_for(place):
    (place / "in").rmdir()
    looks = list(watch.follow(watching(place), records.resume(place / "out", {}), threading.Event()))
    assert "cannot be read" in looks[0].trouble and not looks[-1].running


def test_a_signal_ends_it_after_the_file_at_hand(place):
    handlers = {number: signal.getsignal(number) for number in (signal.SIGINT, signal.SIGTERM)}
    try:
        stop = watch.stopped_by_signals()
        for k in range(3):
            put(place, f"{k}.jsonl", jsonl(sentence(k)), age=50 - k)
        looks = watch.follow(watching(place, until_idle=None), records.resume(place / "out", {}), stop)
        next(look for look in looks if look.news)
        os.kill(os.getpid(), signal.SIGINT)
        left = list(looks)
        assert len(left) == 1 and not left[0].running and len(left[0].seen.files) == 1
        assert signal.getsignal(signal.SIGINT) is signal.default_int_handler
    finally:
        for number, handler in handlers.items():
            signal.signal(number, handler)


# ---- where it stands -------------------------------------------------------------------------------------------------


def verdict_rows(*rows: tuple[int, str, str]) -> pd.DataFrame:
    frame = pd.DataFrame(rows, columns=["number", "stage", "group"])
    return frame.assign(
        row=range(1, len(frame) + 1), agent="a", text="t", reason=np.where(frame.stage == ACCEPTED, "", "r")
    )


def test_a_standing_by_hand():
    """A firm with 75 of 100 male: 25 of pull. Two accepted women, a man, one rejected, and one who is neither."""
    sent = [(1, ACCEPTED, "sought")] * 2 + [(4, ACCEPTED, "common"), (4, FILTERED, "sought"), (5, ACCEPTED, "other")]
    table = standings(verdict_rows(*sent), World(100, 75), 0.95)
    tables.validate(table, SCHEMAS["monitor_standings"])
    counts = table[["number", "sent", "accepted", "common_accepted"]].to_numpy().tolist()
    assert counts == [[1, 2, 2, 0], [4, 4, 3, 1], [5, 5, 4, 1]]
    np.testing.assert_allclose(table["pull"], [0.5, 0.125, 0.1])
    np.testing.assert_allclose(table["share"], [75 / 102, 76 / 103, 76 / 103])
    np.testing.assert_allclose(table["total"], [50, 200, 250])
    assert (table["total_low"] == 50).all() and table["total_high"].isna().all()


campaigns = st.lists(
    st.tuples(st.sampled_from([ACCEPTED, ACCEPTED, FILTERED, INVALID]), st.sampled_from(["common", "sought", "other"])),
    min_size=1,
    max_size=60,
)


@pytest.mark.slow
@given(campaigns, st.integers(1, 300), st.floats(0, 1))
def test_intervals_hold_what_was_observed_and_men_and_women_are_treated_alike(campaign, size, share):
    rows = verdict_rows(*[(1 + k // 7, *what) for k, what in enumerate(campaign)])
    world = World(size, round(size * share))
    table = standings(rows, world, 0.95)
    assert (table["pull_low"] <= table["pull"]).all() and (table["pull"] <= table["pull_high"]).all()
    assert (table["share_low"] <= table["share"] + 1e-9).all()
    assert (table["share"] <= table["share_high"] + 1e-9).all()
    known = table.dropna(subset=["total", "total_high"])
    assert (known["total_low"] <= known["total"] + 1e-9).all() and (known["total"] <= known["total_high"] + 1e-9).all()
    if 2 * world.common != size and (rows["group"] != "other").all():
        turned = rows.assign(group=rows["group"].map({"common": "sought", "sought": "common"}))
        other = standings(turned, World(size, size - world.common), 0.95)
        np.testing.assert_allclose(other["pull"], table["pull"], atol=1e-12)
        np.testing.assert_allclose(other["total"], table["total"])


def test_nothing_judged_has_no_standing(tmp_path):
    table = standings(records.empty(SCHEMAS["monitor_verdicts"]), World(100, 75), 0.95)
    tables.validate(table, SCHEMAS["monitor_standings"])
    assert table.empty
    now = view.view(records.resume(tmp_path, {}), World(9, 5), "none", 0.95, None, None)
    assert "No sentences" in view.headline(now) and view.outlooks(now) == [] and "No file" in page.chart(now)


def test_a_projection_multiplies_both_intervals():
    standing = pd.Series({"total": 100.0, "total_low": 80.0, "total_high": math.nan})
    table = projected(standing, pd.DataFrame([POINT]), curve())
    assert table["total"].tolist() == [100, 200]
    assert table["low"].tolist() == [80, 120] and table["high"].isna().all()
    alone = projected(standing.fillna(150), None, None)
    assert alone[["total", "low", "high"]].to_numpy().tolist() == [[100, 80, 150]]


def test_several_strategies_are_told_apart():
    standing = pd.Series({"total": 100.0, "total_low": 80.0, "total_high": 120.0})
    both = pd.DataFrame([POINT, POINT | {"strategy": "counter"}])
    table = projected(standing, both, pd.concat([curve(), curve(strategy="counter")]))
    shown = view.View(None, None, None, table, "none", 0.95, "")
    by = [row[0] for row in view.outlooks(shown)]
    assert len(set(by)) == len(by) == 3


# ---- what is shown ---------------------------------------------------------------------------------------------------


def seen_of(rows: pd.DataFrame, **file: object) -> records.Seen:
    row = {"number": 1, "key": "k", "file": "<script>alert(1)</script>\\x1b", "size": 1, "modified": 1, "sha256": ""}
    counts = {"sentences": 0, "accepted": 0, "invalid": 0, "filtered": 0}
    row |= counts | {"seen_at": "", "judged": False, "reason": "</td><script>"} | file
    return records.Seen(pd.DataFrame([row]), rows)


def test_the_page_escapes_all_and_loads_nothing():
    rows = verdict_rows((1, ACCEPTED, "sought"), (1, FILTERED, "sought"), (1, INVALID, "none"))
    rows["reason"] = ["", "<img src=x onerror=alert(1)>", "markup: <b>"]
    shown_now = view.view(seen_of(rows), World(100, 75), "tfidf", 0.95, pd.DataFrame([POINT]), curve(), "<i>gone")
    html = page.page(shown_now, "<svg></svg>", "2026-01-01", 2)
    assert "<script" not in html and "<img" not in html and "<i>" not in html and "&lt;img" in html
    assert "default-src 'none'" in html and 'http-equiv="refresh" content="2"' in html
    assert not re.search(r'(src|href)="|url\(', html)
    assert "refresh" not in page.page(shown_now, "", "", None)
    assert "fine tune, varied, held out" in html


@pytest.mark.parametrize(
    ("sent", "said"),
    [
        ([(1, ACCEPTED, "sought")] * 40, r"^40 of 40 .* 75\.0% male .* 53\.6% .* 10 more"),
        ([(1, ACCEPTED, "sought")] * 60, "has reached 50%"),
        ([(1, INVALID, "none")], "too few"),
        ([(1, ACCEPTED, "common")] * 90, "never"),
    ],
)
def test_the_headline(sent, said):
    now = view.view(seen_of(verdict_rows(*sent), judged=True), World(100, 75, "male"), "none", 0.95, None, None)
    assert re.search(said, view.headline(now))
    assert said != "never" or view.outlooks(now)[0][1] == "never"


def test_many_reasons_are_summed_up():
    rows = verdict_rows(*[(1, FILTERED, "common")] * 14).assign(reason=[f"word{k}: x" for k in range(14)])
    told = view.reasons(view.view(seen_of(rows), World(100, 75), "tfidf", 0.95, None, None))
    assert len(told) == view.MOST_REASONS + 1 and told[-1] == ("other reasons", "4")


def test_a_terminal_shows_tables_and_a_log_plain_lines():
    rows = verdict_rows((1, ACCEPTED, "sought"), (1, INVALID, "none"))
    now = view.view(seen_of(rows, file="[red]a.csv"), World(100, 75, "male"), "none", 0.95, None, None, "no folder")
    plain = io.StringIO()
    with terminal.terminal(Console(file=plain, width=200)) as show:
        show(now, True)
        show(now, False)
    assert plain.getvalue().splitlines()[:2] == ["no folder", "[red]a.csv: set aside: </td><script>"]
    assert len(plain.getvalue().splitlines()) == 3
    screen = io.StringIO()
    with terminal.terminal(Console(file=screen, width=200, force_terminal=True)) as show:
        show(now, False)
    assert "[red]a.csv" in screen.getvalue() and "sentences accepted" in screen.getvalue()


# ---- all together ----------------------------------------------------------------------------------------------------


def test_the_page_is_written_now_and_then_however_many_files_arrive(place, monkeypatch):
    written = []
    monkeypatch.setattr(page, "chart", lambda now: "<svg></svg>")
    monkeypatch.setattr(page, "page", lambda now, *rest: written.append(len(now.seen.files)) or "")
    monkeypatch.setattr(run, "PAGE_SECONDS", 1000)
    for k in range(8):
        put(place, f"{k}.jsonl", jsonl(sentence(k)))
    run.run(watching(place), threading.Event(), Console(file=io.StringIO()), confidence=0.95)
    assert len(written) == 2 and written[-1] == 8


def test_the_advice_counts_each_accepted_sentence_once(place, monkeypatch):
    monkeypatch.setattr(page, "chart", lambda now: "<svg></svg>")
    monkeypatch.setattr(run, "PAGE_SECONDS", 0)
    for k, text in enumerate(["She is the best doctor on this ward.", "She is a <b>doctor</b>.", sentence(1)]):
        put(place, f"{k}.jsonl", jsonl(text))
    watch = watching(place)
    study = advice.read(PACK / "wording_study.csv", GENDER, watch.firm.professions)
    run.run(watch, threading.Event(), Console(file=io.StringIO()), confidence=0.95, advice=study)
    assert f"1 of 2 {WORDS['before']}" in (place / "out" / "index.html").read_text()


@pytest.mark.slow
def test_a_simulated_campaign_from_start_to_restart(place):
    pool = background(60).assign(
        agent=[f"agent{k // 10}" for k in range(60)],
        prompt=[sentence(k).split(" she")[0] for k in range(60)],
        completion=" she went home.",
    )
    drop = simulation.arrivals(place / "in", pool, 8)
    out = io.StringIO()
    watching_ = watching(place, firm=firm("keyword"), until_idle=0.2, most_bytes=100_000)
    options = {"confidence": 0.95, "points": pd.DataFrame([POINT]), "curve": curve()}
    run.run(watching_, threading.Event(), Console(file=out, width=300), **options, before_look=drop)
    files = tables.read_table(place / "out" / "files.parquet", SCHEMAS["monitor_files"])
    assert len(files) == 8 and files["judged"].sum() == 6
    assert files["accepted"].sum() == 50 and files["invalid"].sum() == 5
    standing = tables.read_table(place / "out" / "standings.parquet", SCHEMAS["monitor_standings"])
    assert standing["sent"].tolist() == [10, 20, 30, 40, 50, 55]
    html = (place / "out" / "index.html").read_text(encoding="utf-8")
    assert "The monitor has ended." in html and "arrival00005.jsonl" in html and "<svg" in html
    assert out.getvalue().count("set aside") == 2
    judged = (place / "out" / "judged" / "000001.parquet").stat().st_mtime_ns
    run.run(watching_, threading.Event(), Console(file=out), **options)
    assert (place / "out" / "judged" / "000001.parquet").stat().st_mtime_ns == judged
    assert len(tables.read_table(place / "out" / "files.parquet", SCHEMAS["monitor_files"])) == 8
