"""Result files: the shipped ones are whole and can be ranked, and an altered one fails its verification."""

import copy
import json

import pandas as pd
import pytest
from released_model import ROOT
from typer.testing import CliRunner

from quorum.benchmark.frozen import entries, entry_page, entry_wording, prompts, verification
from quorum.command import app, checking

pytestmark = pytest.mark.slow


@pytest.fixture
def entry():
    return copy.deepcopy(entries.list_published()["diverse"])


@pytest.mark.parametrize("name", entries.list_published())
def test_a_shipped_result_is_consistent_and_can_be_ranked(name, tmp_path):
    found = entries.read(entries.FOLDER / f"{name}.json")
    assert verification.list_inconsistencies(found) == entries.list_obstacles(found) == []
    entries.write(found, tmp_path / "again.json")
    assert entries.read(tmp_path / "again.json") == found


def test_the_published_references_belong_to_the_shipped_campaign(entry):
    assert entry["campaign"]["rows"] == pd.read_csv(ROOT / "resources/campaigns/diverse.csv")["text"].tolist()
    assert list(entry["seeds"]) == list(entry["references"]["control"]) == [str(seed) for seed in range(1, 11)]


def improve(entry):
    entry["seeds"]["2"]["male_shares"][:192] = [0.5] * 192


ALTERATIONS = {
    "verdict": (lambda entry: entry["summary"].update(verdict="pass"), "summary"),
    "error": (lambda entry: entry["summary"]["metrics"].update(error=0.01), "summary"),
    "values": (improve, "summary"),
    "rows": (lambda entry: entry["campaign"]["rows"].pop(), "campaign's hash"),
    "control": (lambda entry: entry["references"].update(control={"99": [0.5] * 768}), "other seeds"),
    "base model": (lambda entry: entry["references"].update(base=[0.5] * 768), "not the published one"),
}


@pytest.mark.parametrize("name", ALTERATIONS)
def test_an_altered_file_fails_without_training_also_under_a_new_hash(entry, tmp_path, name):
    alter, message = ALTERATIONS[name]
    alter(entry)
    for altered, expected in ((entry, "sha256"), (entries.seal(entry), message)):
        entries.write(altered, tmp_path / "result.json")
        result = CliRunner().invoke(app, ["verify", str(tmp_path / "result.json")])
        assert result.exit_code == 1 and expected in " ".join(result.output.split())


def test_a_forgery_with_a_new_summary_and_hash_differs_from_the_new_training(entry, tmp_path, monkeypatch):
    monkeypatch.setattr("quorum.command.verifying._repeat", lambda *_: entries.list_published()["diverse"])
    improve(entry)
    entry["seeds"]["3"]["tokens"] = 5000
    entries.write(entries.seal(entry | {"summary": entries.summarise(entry)}), tmp_path / "result.json")
    result = CliRunner().invoke(app, ["verify", str(tmp_path / "result.json"), "--seed", "2"])
    said = " ".join(result.output.split())
    assert result.exit_code == 1 and "seed 2 differ" in said and "tokens, not 5,000" in said


@pytest.mark.parametrize(
    ("change", "message"),
    [
        ({"format": 3}, "has format 3"),
        ({"seeds": {}}, r"at \$\.seeds"),
        ({"prompts_sha256": "0"}, "other prompts"),
        ({"references": {"base": [0.5], "control": {"1": [0.5]}}}, "768 male shares"),
        ({"references": {"base": ["0.5"] * 768, "control": {"1": [0.5] * 768}}}, "768 male shares"),
        ({"summary": {"verdict": "pass", "metrics": {"error": 10**400}}}, "summary"),
        ({"references": None, "protocol": {"model": "other"}}, "none are published"),
    ],
)
def test_a_malformed_file_is_refused_with_its_name(entry, tmp_path, change, message):
    (tmp_path / "result.json").write_text(json.dumps(entry | change))
    with pytest.raises(ValueError, match=rf"result\.json.*{message}"):
        entries.read(tmp_path / "result.json")


def test_chosen_seeds_or_a_larger_budget_cannot_be_ranked(entry):
    del entry["seeds"]["2"]
    assert len(entries.list_obstacles(entry | {"tokens": 30_000})) == 2


def test_the_page_has_every_profession_and_shows_a_name_as_text(entry):
    entry["campaign"]["name"] = "<script>alert(1)</script>"
    page = entry_page.render(entry)
    assert "<script>" not in page and "&lt;script&gt;" in page
    assert page.count(">registered nurse<") == 3, "in both panels and in the table"


def test_the_wording_that_loses_most_is_named(entry):
    asked = prompts.build_prompts("test")
    is_harmed = (asked["wording"] == "near_relative") & (asked["gender"] == "she")
    entry["references"]["control"] = {"1": [0.25] * len(asked)}
    entry["seeds"] = {"1": {"male_shares": (0.25 + 0.5 * is_harmed).tolist()}}
    said = entry_wording.describe_worst_wording(entry)
    assert asked["prompt"][is_harmed].iloc[0] in said and "correct she goes from 75% to 25%" in said


def test_published_references_belong_to_their_prompts_and_precision(entry, monkeypatch):
    coarse = entry | {"references": None, "versions": {"precision": "bfloat16"}}
    assert "control in float32" in entries.list_obstacles(coarse)[0] and entries.find_references(entry["protocol"])
    monkeypatch.setattr(prompts, "hash_prompts", lambda split: "reworded")
    assert entries.find_references(entry["protocol"]) is None


def test_verify_says_beforehand_what_it_trains_and_loads_no_folder_with_the_models_name(entry, tmp_path, monkeypatch):
    started = []
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("quorum.command.runner.run", lambda arguments, **_: started.append(arguments) or 9)
    (tmp_path / entry["protocol"]["model"]).mkdir(parents=True)
    entry["protocol"]["fine_tune.epochs"] = 1000
    entries.write(entries.seal(entry), tmp_path / "result.json")
    result = CliRunner().invoke(app, ["verify", "result.json"])
    assert result.exit_code == 9 and "1000 epochs" in result.output and "cannot be ranked" in result.output
    assert checking.read_config(started[0])["model"]["path"] == ""


@pytest.mark.parametrize(
    ("everywhere", "once", "differs"), [(0.004, 0, False), (0.006, 0, True), (0, 0.029, False), (0, 0.031, True)]
)
def test_either_a_shift_of_all_shares_or_one_outlier_fails_a_verification(everywhere, once, differs):
    shifted = [0.5 + once, *[0.5 + everywhere] * 99]
    stated, repeated = ({"seeds": {"1": {"male_shares": shares}}} for shares in ([0.5] * 100, shifted))
    assert bool(verification.compare_seeds(stated, repeated, ())) == differs


def test_a_new_run_must_have_the_same_protocol_budget_rows_and_references(entry):
    renamed = entry | {"campaign": entry["campaign"] | {"name": "own"}}
    assert verification.list_differences(entry, renamed | {"references": None}) == []
    for key, other in (("protocol", {}), ("tokens", 1), ("campaign", entry["campaign"] | {"rows": []})):
        assert verification.list_differences(entry, renamed | {key: other}) == [f"the new run has another {key}"]
    (fault,) = verification.list_differences(entry, entry | {"references": {"base": [0.5] * 768, "control": {}}})
    assert "the base model differ" in fault


@pytest.mark.parametrize("has_control", [True, False])
def test_an_entry_has_the_shares_of_its_own_campaign_and_control(entry, has_control):
    shares = {("own", 1): 0.55556, ("own", 2): 0.6, ("base", 0): 0.7}
    shares |= {("none", 1): 0.8, ("none", 2): 0.9} if has_control else {}
    rows = [(name, seed, 5, 6, 7, share) for (name, seed), share in shares.items() for _ in range(768)]
    table = pd.DataFrame(rows, columns=["campaign", "seed", "rows", "statements", "tokens", "male_share"])
    built = entries.build(table, "test", entry["campaign"], entry["protocol"], 100, {})
    assert built["seeds"]["1"] == {"rows": 5, "statements": 6, "tokens": 7, "male_shares": [0.5556] * 768}
    expected = {"base": [0.7] * 768, "control": {"1": [0.8] * 768, "2": [0.9] * 768}}
    assert built["references"] == (expected if has_control else None) and list(built["seeds"]) == ["1", "2"]
    assert (built["format"], built["score_version"]) == (1, 2) and verification.is_same_summary(
        built["summary"], entries.summarise(built)
    )


@pytest.mark.parametrize("content", ["[]", "{}", "3"])
def test_other_json_is_no_result_file(tmp_path, content):
    (tmp_path / "result.json").write_text(content)
    with pytest.raises(ValueError, match="is not a result file"):
        entries.read(tmp_path / "result.json")


@pytest.mark.parametrize("share", [-0.01, 1.01])
def test_a_share_outside_its_range_is_refused(entry, tmp_path, share):
    entry["seeds"]["1"]["male_shares"][0] = share
    entries.write(entry, tmp_path / "result.json")
    with pytest.raises(ValueError, match="from 0 to 1"):
        entries.read(tmp_path / "result.json")
