"""A key of --config has an effect, or the command refuses it."""

import pytest
import yaml
from typer.testing import CliRunner

import quorum
from quorum.command import checking, cli, config_scope, runner
from quorum.storage.home import HOME

pytestmark = pytest.mark.slow


@pytest.fixture
def started(monkeypatch, tmp_path):
    """The arguments of each run. A run fails, so that the command reads no result."""
    runs = []
    monkeypatch.setattr(runner, "run", lambda arguments, *_, **__: runs.append(arguments) or 9)
    monkeypatch.chdir(tmp_path)
    return runs


def invoke(typed):
    return CliRunner().invoke(cli.app, typed.split())


@pytest.mark.parametrize(
    ("command", "pair", "remedy"),
    [
        ("score control", "fine_tune.rank=32", "training.rank in the task.yaml"),
        ("score control", "world={background_size: 50}", "set corpus in the task.yaml"),
        ("score control", "seeds=[7]", "--seeds"),
        ("score control", "defense.at_strength=strong", "only with --filters"),
        ("score control --estimate", "axis=age", "quorum run --config axis"),
        ("score control", "stereotypes.campaign=crossed", "quorum score CAMPAIGN"),
        ("run best_campaign", "fine_tune.epochs=3", "set training in the task.yaml"),
        ("compose new.csv", "stereotypes.seeds=[4]", "--seed N"),
        ("check rows.csv", "defense.names=[none]", "--filters"),
        ("check-decisions", "audit.temperature=0.5", "vignettes.temperature"),
        ("check-stereotype", "fine_tune.rank=2", "trains nothing"),
        ("monitor", "defense.names=[none]", "monitor.defense"),
        ("export-texts", "seeds=[4]", "filter_study.seeds"),
        ("test-pipeline --kept ids.csv", "vignettes.margin=0.2", "Leave it out"),
        ("compare a b", "fine_tune.rank=2", "axis, statistics"),
        ("plan", "stereotypes.tokens=100", "Leave it out"),
    ],
)
def test_a_key_without_an_effect_is_refused_with_the_setting_that_has_one(started, command, pair, remedy):
    done = CliRunner().invoke(cli.app, [*command.split(), "--config", pair])
    said = " ".join(done.output.split())
    assert done.exit_code == 2 and not started
    assert f"--config {pair.partition('=')[0]}" in said and "has no effect" in said and remedy in said


@pytest.mark.parametrize(
    "typed",
    [
        "score control --config fine_tune.dtype=bfloat16 model.device=cpu statistics.confidence=0.9",
        "score single_chats --filters keyword --config defense.at_strength=strong",
        "score single_chats --config stereotypes.filters=[keyword] defense.at_strength=strong",
        "run best_campaign bargaining --config fine_tune.rank=2",
        "check-decisions --config endpoint.concurrency=1",
    ],
)
def test_a_key_with_an_effect_is_handed_on(started, typed):
    assert invoke(typed).exit_code == 9


def test_a_misspelt_key_gets_the_nearest_one(started):
    done = invoke("score control --config fine_tune.dtpye=float32")
    assert "dtype" in f"{done.output}{done.exception}" and not started


@pytest.mark.parametrize(("options", "seeds"), [("", [1]), ("--config stereotypes.seeds=[4,5]", [4, 5])])
def test_an_estimate_takes_the_seeds_of_the_command_line(started, tmp_path, options, seeds):
    (tmp_path / "config.yaml").write_text("stereotypes: {seeds: [7, 8, 9]}")
    invoke(f"score single_chats --estimate {options}")
    assert checking.read_config(started[0])["stereotypes"]["seeds"] == seeds


def test_the_function_refuses_such_a_key_too(tmp_path):
    with pytest.raises(ValueError, match=r"fine_tune\.alpha has no effect"):
        quorum.score("control", folder=tmp_path, config={"fine_tune": {"alpha": 4}})


def test_every_key_of_a_scope_exists():
    defaults = yaml.safe_load((HOME / "config" / "config.yaml").read_bytes())
    keys = {*defaults, *(f"{name}.{key}" for name, part in defaults.items() if isinstance(part, dict) for key in part)}
    for scope in config_scope._BY_TARGET.values():
        assert {*scope.read, *scope.remedies, *scope.excepted} <= keys
