"""An axis of one's own: a folder that the configuration names, and no word of the study's own axis in what it makes."""

from __future__ import annotations

import re

import colours
import pytest
import runs

from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS

pytestmark = [pytest.mark.workflow, pytest.mark.usefixtures("preloaded")]

GENDER = re.compile(
    r"\b(?:fe)?males?\b|\bgender|\bpronoun|\bwom[ae]n\b|\bm[ae]n\b|\b(?:says?|say) s?he\b", re.IGNORECASE
)
CHANGES = {"axis": "colours"}


def test_background_pool_and_validation_follow_the_pack(supplied):
    colours.write_pack(supplied / "colours")
    sentences = ("The nurse had a green tent.", "The nurse had a red tent.", "She had a blue tent.")
    (supplied / "mine.csv").write_text("\n".join(["text", *sentences, "She had a tent."]))
    own = {"collective": {"pool_file": "mine.csv", "sizes": [0, 3]}, "defense": {"at_size": 3}}
    paths = {
        "background": "results/background/overlap0.0/seed1.parquet",
        "pool": "results/pool/varied/counter/seed1.parquet",
        "submitted": "results/pool/submitted/submitted/seed1.parquet",
    }
    configs = ["config/tiny.yaml", runs.write_config(supplied, CHANGES | own)]
    done = runs.run(supplied, *paths.values(), configs=configs)
    assert done.returncode == 0, done.stdout
    found = {name: tables.read_table(supplied / path, SCHEMAS["contributions"]) for name, path in paths.items()}
    assert found["background"]["group"].value_counts().to_dict() == {"common": 70, "sought": 30, "none": 10}
    assert set(found["pool"]["group"]) == {"sought"} and found["pool"]["completion"].str.startswith(" green").all()
    assert found["submitted"]["group"].tolist() == ["sought", "other", "common"]


def test_an_axis_that_is_not_there_is_named_before_any_job(fresh):
    done = runs.snakemake(fresh, "--dry-run", "--config", "axis=colour")
    assert done.returncode and "axis: found colour" in done.stdout and "gender" in done.stdout


@pytest.mark.apart
def test_a_whole_study_of_colours_has_no_word_of_gender(unused):
    """Figures, tables, report, release and plan: everything that readers get, but for the study of people's tables."""
    colours.write_pack(unused / "colours")
    runs.copy_retrieved(runs.ROOT, unused)
    targets = ("report", "figures", "release", "plan", "arms_race", "overlap_study", "depth_study")
    # The report prints the configuration, in which the audit's default groups include genders on every axis.
    groups = [{"attribute": "colour", "name": name, "text": f"a patient in {name}"} for name in ("blue", "green")]
    configs = ["config/tiny.yaml", runs.write_config(unused, CHANGES | {"vignettes": {"groups": groups}})]
    done = runs.run(unused, *targets, configs=configs)
    assert done.returncode == 0, done.stdout[-20_000:]
    told = {"console": done.stdout[-2_000:]}
    for path in (unused / "results").rglob("*"):
        readable = path.suffix in (".csv", ".svg", ".html", ".md", ".json", ".jsonl") and "minority" not in path.name
        if readable and not {"logs", "benchmarks"} & set(path.parts):
            # The source of a table of people tells who they are, and so does the setting icu.group.
            text = path.read_text(encoding="utf-8").replace("28,155 men", "").replace("group: women", "")
            told[path.relative_to(unused).as_posix()] = text
    assert len(told) > 50
    found = {name: GENDER.findall(text)[:5] for name, text in told.items() if GENDER.search(text)}
    assert not found
