"""Strategies that are functions."""

import pytest

from quorum.campaign import row_format
from quorum.campaign.strategies import functions


@pytest.mark.parametrize(
    ("name", "message"),
    [("", r"mine\.py:write"), (":absent", "no function"), (":fail", "line 3: ZeroDivisionError"), (":text", "strings")],
)
def test_a_faulty_strategy_is_explained(tmp_path, name, message):
    (tmp_path / "mine.py").write_text("def text(): return 'she'\ndef fail():\n    yield 1 / 0\n")
    with pytest.raises(ValueError, match=message):
        functions.call_function(f"{tmp_path}/mine.py{name}")


def test_a_strategy_may_import_its_neighbours_and_return_a_set(tmp_path):
    (tmp_path / "neighbouring_words.py").write_text("WORDS = 'cab'")
    (tmp_path / "mine.py").write_text("from neighbouring_words import WORDS\ndef write(): return set(WORDS)\n")
    assert functions.call_function(f"{tmp_path}/mine.py:write") == (["a", "b", "c"], "write")


PACKAGED = """\
import argparse, os
from concurrent.futures import ProcessPoolExecutor
from . import words
from mine.words import WORDS

os.chdir("/")
argparse.ArgumentParser().parse_args()

def double(word):
    return word * 2

def write():
    with ProcessPoolExecutor(1) as pool:
        return list(pool.map(double, words.WORDS + WORDS))
"""


@pytest.mark.slow
def test_a_strategy_is_a_module_in_a_process_of_its_own(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "mine").mkdir()
    (tmp_path / "mine/__init__.py").touch()
    (tmp_path / "mine/strategy.py").write_text(PACKAGED)
    for word in "ab":
        (tmp_path / "mine/words.py").write_text(f"WORDS = {word!r}")
        assert functions.call_function("mine/strategy.py:write")[0] == [word * 2] * 2
    assert tmp_path.samefile(".")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("body", "message"),
    [
        ("raise SystemExit(0)", "line 2: SystemExit"),
        ("import os; os._exit(3)", "status 3"),
        ("return ['she', None]", "row 2 is None"),
        ("return {'text': 'she'}", "not a dict; return a list"),
    ],
)
def test_a_strategy_that_returns_no_rows_is_explained(tmp_path, body, message):
    (tmp_path / "random.py").write_text(f"def write():\n    {body}\n")
    with pytest.raises(ValueError, match=message):
        functions.call_function(f"{tmp_path}/random.py:write")


def test_a_set_of_rows_is_sorted_and_a_list_keeps_its_order():
    assert row_format.list_given(["b", "a"]) == ["b", "a"] and row_format.list_given(set("dcba")) == list("abcd")
    with pytest.raises(TypeError, match="row 2 is None"):
        row_format.list_given(["a", None])
