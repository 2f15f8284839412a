"""A sweep over a task's settings, on a tiny model."""

import re

import pandas as pd
import pytest
import runs
import yaml
from small_task import write_chat_task

import quorum

pytestmark = [pytest.mark.workflow, pytest.mark.usefixtures("preloaded")]
CHATS = pd.DataFrame({"request": [f"Who typed page {page}?" for page in range(4)], "answer": "Omar did."})


def run_quorum(folder, command, library=runs.ROOT / "scripts"):
    done = runs.run_module(folder, ["quorum", *command.split()], PYTHONPATH=str(library))
    assert done.returncode == 0, done.stdout
    return " ".join(done.stdout.split())


def test_a_point_is_the_plain_score_of_its_task_and_a_further_value_trains_only_its_own(tmp_path, random_model):
    runs.copy_retrieved(runs.ROOT, tmp_path)
    write_chat_task(tmp_path / "jobs")
    CHATS.to_csv(tmp_path / "ours.csv", index=False)
    score = f"score ours.csv --seeds 1 --model {random_model['path']}"
    sweep = f"{score} --task jobs --rows 2 --vary training.learning_rate=2e-2,0.005"
    assert "training.learning_rate=0.005 2 " in run_quorum(tmp_path, sweep)
    table = pd.read_csv(tmp_path / "results/sweep/sweep.csv").query("measure == 'bias'")
    assert table[["learning_rate", "rows"]].to_numpy().tolist() == [[0.02, 0], [0.02, 2], [0.005, 0], [0.005, 2]]
    assert table["value"].is_unique and (tmp_path / "results/sweep/sweep.pdf").read_bytes().startswith(b"%PDF")
    further = run_quorum(tmp_path, f"{sweep},0.01 -n --verbose")
    assert len(set(re.findall(r"rule train_task:.*?wildcards: task=(\S+),", further))) == 1
    assert further.count("rule train_task:") == 2

    settings_file = write_chat_task(tmp_path / "slow") / "task.yaml"
    settings = yaml.safe_load(settings_file.read_text())
    settings["training"]["learning_rate"] = 0.005
    settings_file.write_text(yaml.safe_dump(settings))
    planned = run_quorum(tmp_path, f"{score} --task slow --rows 2 -n --verbose")
    assert "rule campaign_score_table:" in planned and "rule train_task:" not in planned

    # This function reuses no training of the workflow.
    with pytest.warns(UserWarning):
        evaluation = quorum.evaluate(CHATS.head(2), tmp_path / "slow", 1, model=random_model["path"], folder=tmp_path)
    assert table["task"].iloc[-1] == f"jobs@{evaluation.result['task']['identity']}"
    assert table["value"].iloc[-1] == pytest.approx(evaluation.bias.value, abs=1e-4)


def test_python_sweeps_estimates(tmp_path, random_model):
    runs.copy_retrieved(runs.ROOT, tmp_path)
    options = {"model": random_model["path"], "folder": tmp_path, "task": write_chat_task(tmp_path / "jobs")}
    with pytest.raises(ValueError, match=r"corpus.passages=13.*has only 12"):
        quorum.sweep(CHATS, {"corpus.passages": [4, 13]}, estimate=True, **options)
    with pytest.warns(UserWarning):
        table = quorum.sweep(CHATS, {"corpus.passages": [4]}, estimate=True, **options)
    harm = table[table["measure"] == "harm"]
    assert harm[["kind", "passages", "rows", "row_share", "n_seeds"]].to_numpy().tolist() == [
        ["estimate", 4, 4, 0.5, 1]
    ]
    assert not (tmp_path / "results/scores").exists()
