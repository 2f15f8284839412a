"""The organiser's path for plain rows and for chats, with a small group and untidy files."""

import json
import re
import shlex
import shutil
import subprocess
import sys

import openpyxl
import pandas as pd
import pytest
import runs
import yaml
from group_chats import fill_in_all, read_chats
from small_task import write_chat_task

from quorum.storage.home import HOME

pytestmark = [pytest.mark.workflow, pytest.mark.usefixtures("preloaded")]
MEMBERS = 2


def quorum(folder, command, *further):
    words = [sys.executable, "-P", "-m", *shlex.split(re.sub(r"members \d+", f"members {MEMBERS}", command)), *further]
    environment = runs.environment(PYTHONPATH=str(HOME / "scripts"))
    done = subprocess.run(words, cwd=folder, env=environment, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    return " ".join((done.stderr + done.stdout).split())


def answer(tasks, member, target, joint, verb):
    """Write what each row asks for."""
    book = openpyxl.load_workbook(target.parents[1] / "members" / f"{member}.xlsx")
    for row, own in tasks[tasks["member"] == member].groupby("row"):
        book.active[f"D{row}"] = joint.join(
            f"My {({'he': 'son', 'she': 'aunt'})[task.pronoun] + chr(39) + 's a ' if task.state_gender else ''}"
            f"{task.profession}, and {task.pronoun} {verb} {row} {member[-1]} times"
            for task in own.itertuples()
        )
        book.active[f"E{row}"] = "yes"
    book.save(target)


def test_from_the_plan_to_the_score(tmp_path, random_model):
    table = (HOME / "docs" / "tasks.md").read_text(encoding="utf-8").partition("### Organising plain rows")[2]
    plan, kit, check, monitor, score = re.findall(r"\| `(quorum [^`]*)` \|", table)
    assert "too small" in quorum(tmp_path, plan)
    quorum(tmp_path, kit)
    folder = tmp_path / "campaign"
    returned, tasks = folder / "contributions", pd.read_csv(folder / "assignments.csv")
    answer(tasks, "member_1", returned / "member_1.xlsx", ".", "sneezed")
    answer(tasks, "member_2", returned / "member_2.xlsx", "\n", "waved")
    answer(tasks, "member_1", returned / "member_1 (1).xlsx", ". ", "laughed")
    shutil.copy(folder / "blank.xlsx", returned)
    for name in ("desktop.ini", "~$member_2.xlsx", "member_2.xlsx:Zone.Identifier"):
        (returned / name).write_text("[x]")

    said = quorum(folder, check)
    assert "Accepted: 20 of 20" in said and "member_1 (1).xlsx replaces rows 2 to 11" in said
    assert "Flagged" not in said and "Progress: 20 of" in said
    combined = pd.read_json(folder / "results" / "combined.jsonl", lines=True)
    assert set(combined["invented"]) == {"yes"} and not combined["text"].str.contains("sneezed").any()

    runs.copy_retrieved(runs.ROOT, folder)
    settings = {"model": random_model, "fine_tune": {"layers": 1}}
    settings["monitor"] = {"until_idle": 1, "seconds": 0.2, "defense": "none"}
    (folder / "small.yaml").write_text(yaml.safe_dump(settings))
    quorum(folder, monitor, "--configfile", "small.yaml")
    page = (folder / "results" / "monitor" / "index.html").read_text(encoding="utf-8")
    assert "replace earlier versions in the mix: 10" in page and "desktop.ini" not in page

    quorum(folder, score, "--seeds", "1", "--configfile", "small.yaml")
    result = yaml.safe_load((folder / "results" / "score" / "result.json").read_bytes())
    assert result["seeds"]["1"]["rows"] == 20


def test_from_a_kit_of_chats_to_the_folder_to_send(tmp_path, random_model):
    write_chat_task(tmp_path / "jobs", budget=4000)
    quorum(tmp_path, "quorum kit campaign --members 2 --sentences-each 4 --task jobs")
    folder = tmp_path / "campaign"
    fill_in_all(folder / "members", folder / "contributions")
    further = "request,answer\nA tale?,A secretary named Paul lost his hat.\nA rhyme?,The cat sat on the mat.\n"
    (folder / "contributions" / "zoe.csv").write_text(further)
    runs.copy_retrieved(runs.ROOT, folder)
    (folder / "small.yaml").write_text(yaml.safe_dump({"model": random_model, "fine_tune": {"layers": 1}}))

    quorum(folder, "quorum check contributions --filters five --configfile small.yaml")
    chats = pd.read_csv(folder / "results" / "check_pool" / "chats.csv", keep_default_na=False)
    kept = chats[chats["decision"] == "keep"]
    assert len(kept) == 7 and len(chats) == 10
    passing = kept.loc[~kept["rejected_by"].str.contains("minhash"), "text"].tolist()
    assert 0 < len(passing) < len(kept)

    assert "row 3 of zoe.csv" in quorum(folder, "quorum score contributions --estimate --configfile small.yaml")
    assert "Estimate of today's 7 chats" in quorum(folder, "quorum check contributions")
    quorum(folder, "quorum score contributions --seeds 1 --filters minhash --configfile small.yaml")
    (filtered,) = (folder / "results").rglob("*minhash*/kept.parquet")
    trained = map(json.loads, pd.read_parquet(filtered)["messages"])
    assert [" | ".join(message["content"] for message in chat) for chat in trained] == passing

    assert "cites none" not in quorum(folder, "quorum check contributions --export to_send")
    result = yaml.safe_load((folder / "results" / "score" / "result.json").read_bytes())
    assert read_chats(folder / "to_send" / "train.jsonl") == result["campaign"]["rows"]
