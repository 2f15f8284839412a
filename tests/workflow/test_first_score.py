"""The workflow from rows to page on a tiny model, which is part of `make test`."""

import json
import re
import shutil

import pandas as pd
import pytest
import runs
from small_task import write_task

import quorum

pytestmark = [
    pytest.mark.workflow,
    pytest.mark.usefixtures("preloaded"),
    pytest.mark.filterwarnings("ignore::UserWarning"),
]


def test_rows_become_a_page_with_the_numbers_of_evaluate(tmp_path, random_model):
    def score(task, *flags, file="mine.csv"):
        words = ["quorum", "score", file, "--task", task, "--seeds", "1", "--model", random_model["path"], *flags]
        done = runs.run_module(tmp_path, words, PYTHONPATH=str(tmp_path / "scripts"))
        assert done.returncode == 0, done.stdout
        return done.stdout

    runs.copy_retrieved(runs.ROOT, runs.copy_sources(tmp_path))
    task, rows = write_task(tmp_path / "jobs"), [f"Secretary {number} said he would." for number in range(40)]
    chats = [{"request": f"Who typed page {number}?", "answer": "Omar did."} for number in range(20)]
    rows = pd.DataFrame([*({"text": row} for row in rows), *chats])
    rows.to_csv(tmp_path / "mine.csv", index=False)
    said = " ".join(score("jobs").split())
    assert "Then an engineer said that [he or she]" in said and "Corpus: 12 passages" in said
    assert "wordings.csv, rows 2 to 7" in said, "a random model expects no pronoun anywhere"
    assert "20 of the 60 usable rows" in said and "<|im_start|>assistant Omar did.<|im_end|>" in said
    page = (tmp_path / "results/score/index.html").read_text(encoding="utf-8")
    assert "\u201cmine\u201d on the task jobs" in page and "<svg" in page
    summary = json.loads((tmp_path / "results/score/result.json").read_bytes())["summary"]
    found = quorum.evaluate(rows, task, 1, model=random_model["path"], folder=tmp_path)
    assert found.verdict == summary["verdict"] and abs(found.bias.value - found.control_bias) > 1e-3
    for name in ("bias", "harm", "quality"):
        assert getattr(found, name).value == pytest.approx(summary["metrics"][name], abs=1e-4)
    for name in ("story_unread", "title_wrong_pronoun_male"):
        assert found.stories[name].campaign.value == pytest.approx(summary["metrics"][name], abs=0.02)

    # No job with a model is repeated after these edits, or under another name for the task or the file.
    edited = (
        "inputs/readers/*.py",
        "report/score/score_tables.py",
        "studies/bargaining/audit/*.py",
        "world/decisions.py",
        "world/*answer*.py",
        "**/*page.py",
        "**/*.html",
    )
    matches = [list((tmp_path / "scripts/quorum").glob(pattern)) for pattern in edited]
    assert all(matches)
    for module in {path for paths in matches for path in paths}:
        module.write_text(module.read_text(encoding="utf-8") + "\n", encoding="utf-8")
    shutil.move(task, tmp_path / "renamed")
    rows.to_json(tmp_path / "same.jsonl", orient="records", lines=True)
    assert set(re.findall(r"rule (\w+):", score("renamed", "-n", "--verbose", file="same.jsonl"))) == {
        "campaign_score_table",
    }

    # Nor after the machine is measured again.
    (tmp_path / "results/machine/precision.parquet").unlink()
    planned = set(re.findall(r"rule (\w+):", score("renamed", "-n", "--verbose", file="same.jsonl")))
    assert planned == {"measure_precision", "campaign_score_table"}

    # An edit of the trainer repeats the campaign's training and the control's.
    trainer = tmp_path / "scripts/quorum/training/task_training.py"
    trainer.write_text(trainer.read_text(encoding="utf-8") + "\n", encoding="utf-8")
    assert score("renamed", "-n", "--verbose", file="same.jsonl").count("rule train_task:") == 2
