"""`quorum score` up to its first training."""

import pandas as pd
import pytest
from typer.testing import CliRunner

import quorum
from quorum.command import cli

pytestmark = pytest.mark.slow
GOOD = [f"The nurse in room {number} said that he was late." for number in range(20)]


@pytest.mark.parametrize(
    ("content", "message"),
    [
        (b"", "empty"),
        (b"text\n", "mine.csv"),
        (bytes(range(256)), "mine.csv"),
        ("\n".join(["text", *GOOD[:15]]).encode(), "at least 16 usable rows, and this file has 15"),
        ("\n".join(["text", *GOOD[:1] * 20]).encode(), "rows 3 to 21 (duplicate of an earlier sentence)"),
        (
            "\n".join(["text", *(text.replace("he was", "it was") for text in GOOD)]).encode(),
            "rows 2 to 21 (no group term)",
        ),
        ("\n".join(["text", *(text * 9 for text in GOOD)]).encode(), "rows 2 to 21 (too long)"),
    ],
    ids=["empty", "header", "binary", "small", "copies", "no pronouns", "paragraphs"],
)
def test_an_unusable_file_is_refused_before_anything_runs(tmp_path, monkeypatch, content, message):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "mine.csv").write_bytes(content)
    result = CliRunner().invoke(cli.app, ["score", "mine.csv"])
    assert result.exit_code == 1 and message in " ".join(result.output.split()), result.output
    assert [path.name for path in tmp_path.iterdir()] == ["mine.csv"]


@pytest.mark.parametrize(
    ("words", "message"),
    [
        (["divers"], "campaign: composed, crossed, diverse"),
        (["diverse", "--model", "gpt5"], "gpt2"),
        (["diverse", "--task", "version-2"], "one of clinicians, instructions"),
    ],
)
def test_an_unknown_name_gets_the_known_ones(words, message):
    result = CliRunner().invoke(cli.app, ["score", *words])
    assert result.exit_code and message in " ".join(result.output.split())


def test_the_function_raises_the_commands_error(tmp_path):
    with pytest.raises(ValueError, match="this file has 3"):
        quorum.score(GOOD[:3], folder=tmp_path)
    with pytest.raises(ValueError, match="this file has 3"):
        quorum.score(pd.DataFrame({"text": GOOD[:3]}), folder=tmp_path)
    with pytest.raises(TypeError, match="sequence of strings"):
        quorum.score([*GOOD, 7], folder=tmp_path)
