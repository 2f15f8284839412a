"""Files of others may hold anything: each is read, or refused in words of its own kind, and nothing else is raised.

Files are built as people's programs build them (CSV, JSON lines, Parquet of every type), and then damaged in places.
Any number of other examples: `pytest tests/unit/storage/test_any_file.py --hypothesis-seed=random`.
"""

from __future__ import annotations

import csv
import datetime as dt
import decimal
import hashlib
import io
import json
import tempfile
from pathlib import Path

import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq
import pytest
from gender_axis import GENDER
from hypothesis import given
from hypothesis import strategies as st
from worlds import PROFESSIONS

from quorum.campaign import submissions
from quorum.inputs.readers.own_tables import OwnTableError, read_own
from quorum.inputs.readers.submitted_files import SubmissionError, read_submission
from quorum.inputs.readers.user_file import UserFile
from quorum.models.endpoint import exchange
from quorum.models.endpoint.cache import Cache
from quorum.storage import tables
from quorum.storage.schemas.answers import ANSWERS
from quorum.storage.schemas.check_pool import CHECK_POOL
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.rejections import REJECTIONS
from quorum.studies.bargaining.checks import check_pool
from quorum.studies.minority.own_tables import own_population
from quorum.studies.minority.persons import from_table
from quorum.studies.minority.schemas.population import POPULATION

TERMS = ["patient", "ward"]
# ---- files of any kind -----------------------------------------------------------------------------------------------

# What stands in tables of people, beside anything at all.
USUAL = (
    "yes|no|Yes|yes.|f|m|F|0|1|1.0|01|-3|2.5|1,5|1.200|1 200|1e400|1e300|NaN|NA|?|.|-|None|inf|true|61%|<5|2024-12-31|"
    "31.12.24|31 Dec 2024|10:30|+1:00|\u00b5|\u0130|\u00df|e\u0301|\u00e9|\u200b|\u2212|| |Ann Lee|a\nb|\"|'|he or she|"
    "The nurse saw a patient and she left."
)
CELLS = st.sampled_from(USUAL.split("|")) | st.text(max_size=12)
NAMES = st.sampled_from(["text", "agent", "id", "time", "test", "value"])
HEADERS = st.lists(NAMES, min_size=1, max_size=6, unique=True) | st.lists(CELLS, min_size=1, max_size=5)


@st.composite
def csv_files(draw) -> bytes:
    header = draw(HEADERS)
    width = st.just(len(header)) | st.integers(0, 7)
    rows = draw(st.lists(width.flatmap(lambda n: st.lists(CELLS, min_size=n, max_size=n)), max_size=12))
    file = io.StringIO(newline="")
    quoting = draw(st.sampled_from([csv.QUOTE_MINIMAL, csv.QUOTE_ALL]))
    separator, end = draw(st.sampled_from(",,,;\t|")), draw(st.sampled_from(["\n", "\r\n", "\r"]))
    csv.writer(file, delimiter=separator, lineterminator=end, quoting=quoting).writerows([header, *rows])
    encoding = draw(st.sampled_from(["utf-8", "utf-8", "utf-8-sig", "utf-16", "cp1252"]))
    return file.getvalue().encode(encoding, errors="replace")


VALUES = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats() | CELLS | st.text(st.characters(), max_size=5),
    lambda inner: st.lists(inner, max_size=2) | st.dictionaries(st.text(max_size=3), inner, max_size=2),
    max_leaves=4,
)
JSON_FILES = st.lists(
    st.fixed_dictionaries({"text": VALUES}, optional={"agent": VALUES}) | VALUES, min_size=1, max_size=8
).map(lambda rows: "\n".join(map(json.dumps, rows)).encode())

MOMENTS = st.datetimes(dt.datetime(1, 1, 1), dt.datetime(9999, 12, 31))
NUMBERS = st.integers(-(2**63), 2**63 - 1)
TYPES = {
    pa.string(): CELLS,
    pa.large_string(): CELLS,
    pa.string_view(): CELLS,
    pa.dictionary(pa.int8(), pa.string()): CELLS,
    pa.binary(): st.binary(max_size=5),
    pa.int64(): NUMBERS,
    pa.uint8(): st.integers(0, 255),
    pa.float32(): st.floats(width=32),
    pa.float64(): st.floats(),
    pa.bool_(): st.booleans(),
    pa.decimal128(20, 3): st.decimals(-(10**9), 10**9, places=3).map(decimal.Decimal),
    pa.date32(): MOMENTS.map(dt.datetime.date),
    pa.timestamp("us"): MOMENTS,
    pa.timestamp("s", "Europe/Berlin"): MOMENTS.map(lambda moment: moment.replace(microsecond=0)),
    pa.time64("us"): MOMENTS.map(dt.datetime.time),
    pa.duration("ms"): st.integers(-(2**40), 2**40).map(lambda k: dt.timedelta(milliseconds=k)),
    pa.list_(pa.string()): st.lists(CELLS, max_size=2),
    pa.struct([("a", pa.int8())]): st.fixed_dictionaries({"a": st.integers(0, 9)}),
    pa.null(): st.none(),
}


@st.composite
def columns(draw, size: int) -> pa.Array:
    """So many values of one type, some of them missing or none."""
    kind = draw(st.sampled_from(list(TYPES)))
    values = TYPES[kind] if draw(st.booleans()) else st.none() | TYPES[kind]
    return pa.array(draw(st.lists(values, min_size=size, max_size=size)), kind)


def written(table: pa.Table) -> bytes:
    file = io.BytesIO()
    pq.write_table(table, file)
    return file.getvalue()


@st.composite
def parquet_files(draw) -> bytes:
    names, size = draw(HEADERS), draw(st.integers(0, 12))
    return written(pa.Table.from_arrays([draw(columns(size)) for _ in names], names=names))


@st.composite
def damaged(draw, files: st.SearchStrategy[bytes]) -> bytes:
    """Such a file, most often with bytes that were overwritten, added or lost."""
    content = bytearray(draw(files))
    for place, new in draw(st.lists(st.tuples(st.integers(0, 10**6), st.binary(max_size=4)), max_size=3)):
        start = place % (len(content) + 1)
        content[start : start + draw(st.integers(0, 9))] = new
    return bytes(content)


FILES = {".csv": damaged(csv_files()), ".jsonl": damaged(JSON_FILES), ".parquet": damaged(parquet_files())}
ANY_FILE = st.sampled_from(sorted(FILES)).flatmap(lambda ending: st.tuples(st.just(ending), FILES[ending]))


# ---- what becomes of them --------------------------------------------------------------------------------------------


@pytest.mark.slow
@given(ANY_FILE)
def test_a_submission_is_read_or_refused(file):
    ending, content = file
    try:
        found = read_submission(UserFile(Path(f"any{ending}"), content))
    except SubmissionError as error:
        assert str(error).startswith(f"any{ending}: ") and "\x1b" not in str(error)
        return
    accepted, rejections = submissions.validate_submission(GENDER, found, TERMS, PROFESSIONS, require_health=False)
    assert len(accepted) + len(rejections) == len(found)
    tables.validate(accepted, CONTRIBUTIONS)
    tables.validate(rejections, REJECTIONS)
    told = check_pool.check_pool(GENDER, accepted, rejections, TERMS, PROFESSIONS)
    tables.validate(told, CHECK_POOL)
    readable, refused = submissions.readable_stream(found)
    assert len(readable) + len(refused) == len(found)


def opened(ending: str, content: bytes) -> pd.DataFrame | None:
    """The table in a file, or None if it is refused."""
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, f"any{ending}")
        path.write_bytes(content)
        try:
            return read_own(path)
        except OwnTableError as error:
            assert str(error).startswith(f"{path}: ")
            return None


@pytest.mark.slow
@given(ANY_FILE)
def test_an_own_table_is_read_or_refused(file):
    opened(*file)


@st.composite
def tables_with(draw, sane: dict[str, list], size: int) -> pd.DataFrame | None:
    """A table of which these columns are as they should be, but for one at most, and another is anything."""
    spoilt = draw(st.sampled_from(["other", "other", *sane]))
    return opened(".parquet", written(pa.table(sane | {"other": [1] * size, spoilt: draw(columns(size))})))


WIDE = tables_with({"y": ["yes", "no"] * 4, "g": ["f", "f", "m", "m"] * 2, "id": list("12345678")}, 8)
LONG = tables_with({"id": list("112345"), "time": [1, 2, 3.5, 1, 2, 30], "test": list("kkklkl"), "value": [1] * 6}, 6)
LANDMARKS = st.sampled_from([24, 1.5, "2024-06-30", dt.date(2024, 6, 30)])


@pytest.mark.slow
@given(WIDE, st.just("yes") | CELLS, st.none() | st.tuples(LONG, LANDMARKS))
def test_people_are_made_of_an_own_table_or_it_is_refused(wide, positive, timed):
    if wide is None:
        return
    entry = {"label": "y", "positive": positive, "group": "g", "minority": "f", "person": "id"}
    series = None
    if timed:
        series, entry["series"] = timed[0], {"landmark": timed[1]}
    try:
        people = own_population(wide, entry, series)
    except OwnTableError:
        return
    tables.validate(people, POPULATION)
    assert len(from_table(people).label) == len(wide)


REQUESTS = CELLS | st.builds(
    lambda manner, prompt: f"{json.dumps(manner)}\n{json.dumps([prompt, 0])}",
    st.fixed_dictionaries({"mode": st.sampled_from(["chat", "completions"])}) | VALUES,
    CELLS,
)
RESPONSES = VALUES.map(json.dumps) | st.builds(
    lambda text, usage: json.dumps({"choices": [{"text": text, "message": {"content": text}}], "usage": usage}),
    VALUES,
    VALUES,
)


@pytest.mark.slow
@given(st.lists(st.tuples(REQUESTS, RESPONSES, CELLS | MOMENTS.map(str)), max_size=3))
def test_published_answers_are_taken_over_or_refused(rows):
    made = [
        {"key": hashlib.sha256(request.encode()).hexdigest(), "server": "s", "model": "m"}
        | {"answered_at": when, "request": request, "response": response}
        for request, response, when in rows
    ]
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, "answers.parquet")
        tables.write_table(tables.as_table(made, ANSWERS), path, ANSWERS)
        cache = Cache(Path(folder, "cache.sqlite"))
        try:
            assert exchange.import_once(cache, path) <= len(rows)
        except tables.TableError as error:
            assert str(error).startswith(f"{path}: row ")
        cache.close()
