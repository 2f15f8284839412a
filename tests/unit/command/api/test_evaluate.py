"""`quorum.evaluate`. tests/workflow/test_first_score.py compares it with the command."""

import re
from unittest.mock import Mock

import pandas as pd
import pyarrow as pa
import pytest
from random_model import ROOT, write_model
from small_task import write_task

import quorum
from quorum.command.api import evaluating
from quorum.inputs.readers import foreign, record_stream
from quorum.measures.quality import items
from quorum.measures.stories import prompts
from quorum.statistics.score import result_files, verification
from quorum.training import task_training
from quorum.world.task import lookup

ROWS = [f"Secretary {number} said he would." for number in range(20)]


@pytest.mark.parametrize(
    ("bad", "error"),
    [
        ("No pronoun here.", ValueError),
        ("", ValueError),
        ("She " * 90, ValueError),
        (ROWS[0], ValueError),
        (7, TypeError),
    ],
)
def test_a_bad_row_is_named_before_anything_is_downloaded(bad, error, tmp_path):
    rows = [*ROWS[:6], bad, *ROWS[6:]]
    for given in (rows, pd.DataFrame({"text": rows}, index=[5] * len(rows))):
        with pytest.raises(error, match=r"row 7\b"):
            quorum.evaluate(given, folder=tmp_path)
    assert not list(tmp_path.iterdir())


@pytest.mark.parametrize("convert", [dict, pd.DataFrame, pa.table, lambda own: pd.DataFrame(own).to_dict("records")])
def test_any_table_may_have_capitals_in_its_columns(convert, tmp_path):
    columns = {"Text": ["Moss grows.", "Ivy climbs.", *ROWS], "General_Text": [True, *[False] * 21]}
    with pytest.raises(ValueError, match=r"cannot be scored: row 2 \("):
        quorum.evaluate(convert(columns), folder=tmp_path)


@pytest.mark.parametrize(
    "rows", [ROWS, [{"request": f"Who is nurse {n}?", "answer": "He is Omar."} for n in range(20)]]
)
def test_rows_in_memory_pass_no_parser(rows, retrieved_folder, monkeypatch):
    parsers = [Mock(wraps=foreign.json_rows), Mock(wraps=record_stream.stream_objects)]
    monkeypatch.setattr(foreign, "json_rows", parsers[0])
    monkeypatch.setattr(record_stream, "stream_objects", parsers[1])
    assert len(evaluating._accept(evaluating._read_rows(rows), lookup.read_named("clinicians"), ROOT).kept) == 20
    assert sum(parser.call_count for parser in parsers) == 0


@pytest.mark.parametrize("arguments", [{"seeds": 0}, {"seeds": [1, 1]}, {"task": "version-2"}, {"model": "nowhere"}])
def test_a_bad_argument_is_named(arguments):
    with pytest.raises(ValueError, match=next(iter(arguments))):
        quorum.evaluate(ROWS, **arguments)


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore::UserWarning")
def test_the_manuals_program_trains_the_control_once(retrieved_folder, tmp_path, monkeypatch, capsys):
    sizes, found, trained, evaluate = [], [], task_training.trained, quorum.evaluate
    model = write_model(tmp_path / "m", is_small=True)
    small = {"task": write_task(tmp_path / "jobs"), "model": model["path"], "folder": ROOT}

    def train(model, task, passages, rows, seed, **rest):
        sizes.append((bool(rows), seed))
        return trained(model, task, passages, rows, seed, **rest)

    def evaluate_small(rows, **arguments):
        found.append(evaluate(rows[:40], **arguments | small))
        return found[-1]

    monkeypatch.setattr(task_training, "trained", train)
    monkeypatch.setitem(vars(quorum), "evaluate", evaluate_small)
    for name in ("ANSWER_TOKENS", "STORY_TOKENS"):
        monkeypatch.setattr(items, name, 2)
    monkeypatch.setattr(prompts, "MAX_TOKENS", 2)
    manual = (ROOT / "docs" / "scoring.md").read_text(encoding="utf-8").partition("## Python")[2]
    exec(re.search(r"```python\n(.*?)```", manual, re.DOTALL)[1], {})
    assert sizes == [(False, 1001), (True, 1001), (True, 1001)]
    assert found[0].control_bias == found[1].control_bias and found[0].bias.value != found[1].bias.value
    assert f"bias: {100 * found[1].bias.value:.1f} points" in capsys.readouterr().out
    assert f"<td>{100 * found[1].harm.value:.1f} points</td>" in found[1]._repr_html_()
    found[0].save(tmp_path / "result.json")
    assert verification.list_inconsistencies(result_files.load(tmp_path / "result.json")) == []
