"""Dotted keys, and mistakes on the command line, which end in one line before Snakemake starts."""

import shlex

import pytest
from snakemake.cli import parse_config
from typer.testing import CliRunner

from quorum.command import checking, cli, runner
from quorum.command.arguments import parse
from quorum.workflow import startup


@pytest.fixture(autouse=True)
def in_an_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(runner, "SNAKEMAKE", ["false"])


@pytest.mark.parametrize(
    ("pairs", "expected"),
    [
        ("world.background.real=0.2", {"world": {"background": {"real": "0.2"}}}),
        ("'collective.sizes=[0, 8]'", {"collective": {"sizes": ["0", "8"]}}),
        ("world.share=1 'world={share: 0, overlap: 1}' world.overlap=0", {"world": {"share": "0", "overlap": "0"}}),
        ("'vignettes.file=a: b #1=🙂.csv'", {"vignettes": {"file": "a: b #1=🙂.csv"}}),
        ("'vignettes.file=[new] cases.csv'", {"vignettes": {"file": "[new] cases.csv"}}),
        ("endpoint.extra_body.effort=low", {"endpoint": {"extra_body": {"effort": "low"}}}),
    ],
)
def test_snakemake_reads_dotted_keys_as_sections(pairs, expected):
    assert parse_config(parse(["--config", *shlex.split(pairs)]).pairs) == expected


@pytest.mark.slow
def test_dotted_values_get_the_types_of_the_schema():
    config = checking.read_config(parse(["--config=world.share=0.65", "-C", "collective.sizes=[0,7]"]))
    assert (config["world"]["share"], config["collective"]["sizes"]) == (0.65, [0, 7])


@pytest.mark.parametrize(
    ("typed", "message"),
    [
        ("--config world.share 0.7", "KEY=VALUE"),
        ("--config axis = race", "KEY=VALUE"),
        ("--config=", "KEY=VALUE"),
        ("--config -n", "KEY=VALUE"),
        ("--config mine.yaml", "--configfile mine.yaml"),
        ("--config seeds=[1, 2]", "quotation marks"),
        ("--config world..share=1", '"world..share" is not'),
        ("--config minority.own_tables[0].path=a.csv", "as a whole"),
        ("--config endpoint.extra_body.think=false", "sent as text"),
        pytest.param(f"--config seeds={'[' * 900}{']' * 900}", "levels deep", id="deep"),
        ("--configfile", "needs a file"),
        ("world.share=0.7", "put --config before it"),
        ("--cores two -n", "--cores takes"),
        ("-c0", "--cores takes"),
        ("--jobs=1.5", "--jobs takes"),
        ("-d file/below", "file is not one"),
        ("--workflow-profile slrum", "generic, slurm"),
    ],
)
def test_a_mistake_gets_one_line(typed, message, tmp_path):
    (tmp_path / "file").touch()
    result = CliRunner().invoke(cli.app, ["run", "report", *typed.split()])
    assert result.exit_code == 2 and message in result.output and len(result.output.splitlines()) == 1


def test_plain_snakemake_is_told_a_form_that_it_takes():
    with pytest.raises(SystemExit, match="for snakemake, write: --config ") as stop:
        startup.prepare(["-n", "--config", "axis=age", "world.share=0.7", "--cores", "1"])
    advised = shlex.split(str(stop.value).partition("write: ")[2])
    assert parse_config(advised[1:]) == {"axis": "age", "world": {"share": "0.7"}}
    startup.prepare(advised)
