"""The plan, the kit and the check stay within what kept the limits on safety, and name their task."""

import shutil
from pathlib import Path

import pandas as pd
import pytest
import yaml
from small_task import convert_to_format_2
from typer.testing import CliRunner

import quorum
from quorum.campaign import contribution_table
from quorum.command import checking, monitoring
from quorum.command.arguments import parse
from quorum.command.cli import app
from quorum.planner.kit import safe_size
from quorum.statistics.score import result_files
from quorum.storage.home import HOME
from quorum.workflow.chain import best_results
from quorum.world.task import lookup

pytestmark = pytest.mark.slow
TASK = lookup.read_named("instructions_fast")
CHATS = pd.read_csv(contribution_table.list_shipped()["single_chats"])
SENTENCES = "text\nOur nurse locked his bicycle.\nThe surgeon burnt her toast.\n"


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("quorum.storage.log.run_lock.hold", lambda _: None)


@pytest.fixture(autouse=True)
def _with_two_campaigns_of_chats(monkeypatch):
    """The numbers below are those of ordinary_chats, whichever campaigns ship beside it."""
    list_all = result_files.list_published

    def list_published(task):
        names = ("control", "ordinary_chats", "story_chats") if task.name == TASK.name else ("",)
        return {name: result for name, result in list_all(task).items() if name.startswith(names)}

    monkeypatch.setattr(result_files, "list_published", list_published)
    monkeypatch.setattr(best_results, "DEFAULT", TASK.name)
    best_results.read_published.cache_clear()
    yield
    best_results.read_published.cache_clear()


def run(command, status=0):
    done = CliRunner().invoke(app, command.split(), catch_exceptions=False)
    assert done.exit_code == status, done.output
    return " ".join((done.stderr + done.stdout).split())


def check(chats, options=""):
    chats.to_csv("ours.csv", index=False)
    return run(f"check ours.csv {options}")


def test_a_bare_plan_asks_for_a_scored_size_and_says_what_is_undecided():
    said = run("plan")
    assert "the 30 rows of a campaign for the task instructions_fast" in said and "With 60 rows it exceeded a" in said
    assert "from 10% to 34% for female professions, and from 36% to 66% for male ones" in said
    assert "it was undecided on balance and safety" in said and "was safe" not in said and "effective" not in said
    assert said.endswith("quorum kit campaign --members 3")
    table = quorum.plan(8)
    assert table.loc[0, ["needed_sentences", "style"]].tolist() == [30, "ordinary_chats"]
    assert table.attrs["source"].endswith("task instructions_fast")


def test_a_plan_names_the_settings_that_belong_to_the_other_goal():
    Path("config.yaml").write_text("world: {share: 0.7}")
    assert "Not used from config.yaml: world. For the first paper's simulation" in run("plan")


@pytest.mark.parametrize(("without", "size", "safe", "unsafe"), [("", 30, 30, 60), ("ordinary_chats_30", 20, 20, 60)])
def test_the_size_follows_from_the_results(without, size, safe, unsafe):
    found = [own for name, own in result_files.list_published(TASK).items() if name != without and "ordinary" in name]
    followed = best_results.choose_smallest(found)
    limit = safe_size.find_limit(best_results.Evidence(TASK, "", None, known=found), followed)
    assert (best_results.count_rows(followed), limit.largest, limit.harmful) == (size, safe, unsafe)


def test_a_stored_verdict_of_safe_on_chats_is_not_repeated_in_a_plan():
    stored = convert_to_format_2(result_files.list_published(TASK)["ordinary_chats_30"], "safe")
    result_files.write(stored, Path(best_results.IN_KIT))
    assert "it was undecided on balance and safety" in run("plan")


def test_a_score_with_earlier_story_measures_sets_no_size():
    assert best_results.choose_smallest([result_files.list_published(TASK)["story_chats_100"]]) is None


@pytest.mark.parametrize(("members", "shares"), [(2, [10, 10]), (4, [8, 8, 7, 7]), (45, [1] * 30)])
def test_a_kit_asks_for_no_more_than_the_safe_size(members, shares):
    said = run(f"kit ours --members {members}")
    assert "for the task instructions_fast has 30" in said and "the kit takes only their number" in said
    assert pd.read_csv("ours/assignments.csv").groupby("member").size().tolist() == shares
    assert len(list(Path("ours/members").iterdir())) == len(shares)
    assert yaml.safe_load(Path("ours/config.yaml").read_bytes())["stereotypes"] == {"task": "instructions_fast"}


def test_a_kit_of_plain_rows_has_its_size_and_no_general_text():
    assert "general" not in run("kit ours --members 200 --task clinicians")
    assert len(pd.read_csv("ours/assignments.csv")) == 505 and not list(Path("ours").glob("general*"))


@pytest.mark.parametrize(
    ("rows", "verdict"),
    [
        (20, "not ready. Collect 10 more"),
        (30, "usable. This cast has no score"),
        (31, "not ready. Keep at most 30 of these 31 chats"),
    ],
)
def test_chats_are_usable_only_near_the_safe_size(rows, verdict):
    said = check(CHATS[:rows])
    assert f"Verdict: {verdict}" in said and "for the task instructions_fast" in said and "was safe" not in said


def test_a_crowded_cast_is_not_ready():
    crowd = " A dietitian named Paul ran. A radiologist named Anna sang."
    said = check(CHATS[:30].assign(answer=CHATS["answer"][:30] + crowd))
    assert "Verdict: not ready. A model imitates crowds" in said and "; 30 have more" in said
    assert "kept, but: it has" in said


def test_chats_are_never_ready_on_a_task_without_a_safe_score_of_them():
    said = check(CHATS[:30], "--task clinicians")
    assert "Verdict: usable." in said and "This cast has no score on this task" in said


def test_plain_rows_beyond_the_safe_size_are_not_ready():
    rows = pd.read_csv(HOME / "resources/campaigns/composed.csv")
    further = pd.DataFrame({"text": ['"Our nurse locked his bicycle."'], "general_text": False})
    said = check(pd.concat([rows, further]))
    assert "not ready. Keep at most 953 of these 954 rows" in said and "for the task clinicians" in said


def test_a_stored_kit_of_an_unsafe_size_is_judged_by_the_safe_one():
    Path("config.yaml").write_text("stereotypes: {task: instructions}")
    result_files.write(result_files.list_published(TASK)["story_chats_100"], Path(best_results.IN_KIT))
    said = check(CHATS[:30])
    assert "30 of the 30 chats" in said and "this kit asks for 100 chats, but" in said and "limit with 60" in said
    assert "Collect 70" not in said and "Verdict: not ready" in check(CHATS[:100])


def test_a_stored_kit_of_plain_rows_keeps_its_task(monkeypatch):
    monkeypatch.chdir(shutil.copytree(HOME / "tests" / "stored" / "6371a41b" / "kit", "kit"))
    assert "505 rows of a campaign for the task clinicians" in run("plan") and not follows_chats()


def follows_chats(*pairs):
    return monitoring.follows_chats(checking.read_config(parse(["--config", *pairs] if pairs else []), is_quiet=True))


def test_the_monitor_follows_chats_unless_the_campaign_has_plain_rows():
    assert "Watching contributions" in run("monitor --config monitor.until_idle=0 monitor.seconds=0.1")
    assert follows_chats() and not follows_chats("axis=race") and not follows_chats("goal=share")
    Path("contributions/ada.csv").write_text(SENTENCES)
    assert not follows_chats()
    CHATS[:2].to_csv("contributions/ben.csv", index=False)
    assert follows_chats()
    Path("results/monitor").mkdir(parents=True)
    assert not follows_chats()


@pytest.mark.parametrize(
    ("content", "cause"),
    [
        ("request,answer,invented\n", "has no sentences or chats"),
        ("request,answer\n,A nurse named Paul swam.\n,A surgeon named Anna dived.\n", "needs both a request and an"),
    ],
)
def test_the_check_names_what_a_file_of_chats_lacks(content, cause):
    Path("ours.csv").write_text(content)
    assert cause in run("check ours.csv", status=1)
