"""The flags that choose a sheet and a header, and what the commands say about the file that they read."""

import shlex

import pytest
import yaml
from typer.testing import CliRunner
from workbooks import write_sheets

from quorum.command import cli
from quorum.inputs.readers.yaml_files import problems

TEXTS = [f"The {who} checked the dose, and she left." for who in ("nurse", "surgeon", "pharmacist")]


@pytest.fixture(autouse=True)
def in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    # A process holds the lock until it ends, and a test runs several commands.
    monkeypatch.setattr("quorum.storage.log.run_lock.hold", lambda folder: None)


def quorum(*arguments):
    return CliRunner().invoke(cli.app, list(arguments))


@pytest.mark.slow
def test_the_next_command_carries_the_choices_into_the_new_study(tmp_path):
    second = [["text", "a sentence"], [], ["text", "note"], *([text] for text in TEXTS)]
    write_sheets(tmp_path / "a.xlsx", {"Ward A": [["text"], TEXTS[:1]], "Ward B": second})
    first = quorum("check", "a.xlsx").output
    assert "Accepted: 1 of 1" in first and 'and not "Ward B"' in first and "--sheet" in first
    assert "--header-row" in quorum("check", "a.xlsx", "--sheet", "Ward B").output
    chosen = quorum("check", "a.xlsx", "--sheet", "Ward B", "--header-row", "3", "--goal", "share").stdout
    assert "Accepted: 3 of 3" in chosen and 'sheet "Ward B", header in row 3' in chosen
    created = quorum(*shlex.split(chosen.partition("Next:")[2].replace("\\\n", ""))[1:])
    assert "with 3 sentences" in created.stdout and 'Left out: sheet "Ward A"' in created.stdout
    columns = yaml.safe_load((tmp_path / "a" / "config.yaml").read_text())["collective"]["pool_columns"]
    assert columns == {"text": "text", "agent": "agent", "sheet": "Ward B", "header_row": 3}


@pytest.mark.slow
def test_the_account_of_an_untidy_workbook_fits_on_one_screen(tmp_path):
    names = [f"A long question that the form asked, number {n}" for n in range(8)]
    rows = [[f"{n} {TEXTS[n % 3].replace('she', 'he' if n % 4 else 'she')}", ["Ida", "IDA"][n % 2]] for n in range(60)]
    sheets = {"Responses of the spring": [["Title"], ["text", "agent", *names], *rows]}
    write_sheets(tmp_path / "a.xlsx", sheets | {f"Another long name, number {n}": [["x"]] for n in range(6)})
    done = quorum("check", "a.xlsx")
    lines = (done.stderr + done.stdout).splitlines()
    assert len(lines) <= 25 and max(map(len, lines)) <= 80 and lines[-1].startswith("Next:")
    assert "differ only in case" in (tmp_path / "results" / "check_pool" / "index.html").read_text()


@pytest.mark.parametrize("arguments", [["check", "a.csv"], ["new", "study", "--from", "a.csv"]])
def test_a_file_without_a_header_is_refused(tmp_path, arguments):
    (tmp_path / "a.csv").write_text("".join(f'"{text}"\n' for text in TEXTS))
    done = quorum(*arguments)
    assert done.exit_code == 1 and "no header" in " ".join(done.output.split()) and not (tmp_path / "study").exists()


@pytest.mark.parametrize("character", ["\x7f", "\x01", "\x85", "\x9b", "\u2028", "\uffff", "🙂"])
def test_any_heading_gives_a_valid_configuration(tmp_path, character):
    heading = f"Your {character} answer"
    (tmp_path / "a.csv").write_text("".join(f'"{text}"\n' for text in [heading, *TEXTS]), encoding="utf-8")
    assert quorum("new", "study", "--from", "a.csv").exit_code == 0
    path = tmp_path / "study" / "config.yaml"
    assert list(problems(path)) == []
    # These two are punctuation of Windows-1252 that was read as Latin-1, and every reader repairs them.
    repaired = heading.replace("\x85", "\u2026").replace("\x9b", "\u203a")
    assert yaml.safe_load(path.read_bytes())["collective"]["pool_columns"]["text"] == repaired
