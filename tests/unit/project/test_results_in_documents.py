"""The numbers of README and the documents come out of runs: none was edited by hand, all can be written anew."""

from __future__ import annotations

import json
import math
import re
import sys
from functools import cache, partial
from pathlib import Path

import pandas as pd
import pytest
import yaml
from fake_audits import audits
from fake_filters import filter_tables
from fake_minority import minority_tables
from fake_run import fake_tables
from report_pages import others

from quorum.storage import versions
from quorum.studies.bargaining.findings.paper_comparison import paper_comparison
from quorum.workflow import settings
from quorum.world.task import folder

ROOT = Path(__file__).parents[3]
sys.path.insert(0, str(ROOT / "scripts" / "manual"))

import result_tables  # noqa: E402
import results  # noqa: E402

ABOUT = dict.fromkeys(["configuration", "answer", "setup", "recipe", "model", "seeds", "precision", "commit"], "any")
ABOUT |= {"style": "varied", "audit_share": "0.3"}
PAGES = {page.name: page.read_text(encoding="utf-8") for page in results.PAGES}
RECIPES = pd.DataFrame(
    {"recipe": ["default", "full"], "method": ["lora", "full"], "loss": "all", "layers": [4, 30], "n_never": [0, 3]}
).assign(learning_rate=2e-3, background_size=300, n_seeds=3, n_already=0, seconds=12.0, tipping_size=[120, math.nan])


@pytest.mark.parametrize("page", [name for name, text in PAGES.items() if results.BLOCK.search(text)])
def test_no_block_was_edited_by_hand(page):
    edited = [name for _, name, content, end in results.BLOCK.findall(PAGES[page]) if results.digest(content) != end]
    assert edited == [], "write them by `make docs/results`"


def test_every_generator_has_a_block_in_a_page():
    assert {name for page in PAGES.values() for _, name, _, _ in results.BLOCK.findall(page)} == results.BLOCKS.keys()


@pytest.mark.slow
def test_every_block_can_be_written_anew():
    found = {
        **others(),
        **minority_tables(),
        **filter_tables(),
        **fake_tables(),
        "audits": audits(lambda n: 0.6, filters=()),
        "recipe_study": RECIPES,
    }
    found["icu_runs"] = found["icu"].merge(pd.DataFrame({"seed": [1, 2]}), how="cross")

    def tables(name):
        return found[name.rpartition("/")[2]]

    page = "".join(f"<!-- out of a run: {name} -->\n<!-- end  -->\n" for name in results.BLOCKS)
    written = results.written(page, tables, lambda: ABOUT)
    contents = {name: content for _, name, content, _ in results.BLOCK.findall(written)}
    assert contents.keys() == results.BLOCKS.keys()
    assert all(content.strip() and not re.search(r"\bnan\b", content) for content in contents.values())
    assert results.written(written, tables, lambda: ABOUT) == written


WITHOUT_RUN = ["figures", "scan_accuracy", *results.task_blocks.BLOCKS, *results.tutorial_outputs.BLOCKS]


@pytest.fixture(scope="module", autouse=True)
def _blocks_without_a_run_are_written_once():
    with pytest.MonkeyPatch.context() as patch:
        for name in WITHOUT_RUN:
            write = cache(partial(results.BLOCKS[name], None, None))
            patch.setitem(results.BLOCKS, name, lambda *_, write=write: write())
        yield


@pytest.mark.slow
@pytest.mark.parametrize("name", WITHOUT_RUN)
def test_what_needs_no_run_is_up_to_date(name):
    contents = {each: content for page in PAGES.values() for _, each, content, _ in results.BLOCK.findall(page)}
    assert contents[name] == f"{results.BLOCKS[name](None, None)}\n", "write it by `make docs/results`"


@pytest.mark.slow
def test_a_run_of_one_study_writes_its_numbers_and_leaves_those_of_others():
    def here(name):
        if name != "recipe_study":
            raise FileNotFoundError(name)
        return RECIPES

    page = "".join(f"<!-- out of a run: {name} -->\nold\n<!-- end  -->\n" for name in results.BLOCKS)
    blocks = results.BLOCK.findall(results.written(page, here, lambda: here("versions")))
    changed = {name for _, name, content, _ in blocks if content != "old\n"}
    assert changed == {"recipes", *WITHOUT_RUN}


def test_the_icu_runs_of_all_splits_are_read_as_one_table(tmp_path):
    folder = tmp_path / "statistics" / "icu"
    with pytest.raises(FileNotFoundError):
        results.read_table(tmp_path, "icu_runs")
    folder.mkdir(parents=True)
    for seed in (1, 2):
        pd.DataFrame({"seed": [seed]}).to_parquet(folder / f"seed{seed}.parquet", index=False)
    assert sorted(results.read_table(tmp_path, "icu_runs")["seed"]) == [1, 2]


@pytest.mark.slow
def test_a_sweep_writes_its_own_blocks_and_leaves_the_others():
    found = fake_tables() | {"audits": audits(lambda n: 0.6, filters=()), "recipe_study": RECIPES}
    page = "".join(f"<!-- out of a run: {name} -->\nold\n<!-- end  -->\n" for name in results.BLOCKS)
    written = results.written(page, found.__getitem__, lambda: ABOUT, results.SWEEP_BLOCKS)
    contents = {name: content for _, name, content, _ in results.BLOCK.findall(written) if content != "old\n"}
    assert contents.keys() == set(results.SWEEP_BLOCKS)
    assert "female | 95% | 90% |" in contents["utility"] and "stated male" in contents["utility"]
    assert contents["recipes"].splitlines()[-1] == "| full | full | all | 30 | 0.002 | 300 |  |  |  | 3 (0, 3) | 12 |"


def test_a_cell_leaves_out_what_is_missing():
    form = "{share:share}[ ({low:of} to {high:of})]"
    say = results.Said().say
    assert say(form, {"share": 0.5, "low": 0.4, "high": 0.62}) == "50% (40 to 62)"
    assert say(form, {"share": 0.5, "low": math.nan, "high": 0.6}) == "50%"
    assert say(form, {"share": 1.0, "low": 1.0, "high": 1.0}) == "100%"
    assert (
        say("{gap:points}[ ({low:points} to {high:points})]", {"gap": 0.02, "low": -0.002, "high": 0.05})
        == "+2 (0 to +5)"
    )
    assert say(form, {"share": math.nan, "low": 0.4, "high": 0.6}) == ""


def test_values_that_stand_beside_each_other_share_a_row():
    frame = pd.DataFrame([("a", 2, 0.5), ("b", 1, 0.1), ("a", 1, 0.2)], columns=["name", "size", "share"])
    numbers = result_tables.Numbers("any", "", {"who": "{name}"}, {"": "{share:share}"}, "size")
    assert numbers(lambda name: frame, dict).splitlines() == [
        "| who | 1 | 2 |",
        "| --- | --- | --- |",
        "| b | 10% |  |",
        "| a | 20% | 50% |",
    ]


def test_each_claim_of_a_paper_is_one_row_with_the_matching_measurements():
    here = "here: uptake=fine_tune, style={}, strategy=parity, probe_set={}".format
    nan = math.nan
    comparison = pd.DataFrame(
        [
            ("share", "pool_size=0; here: uptake=in_context, probe_set=held_out", 0.79, 0.1, nan, nan, "share"),
            ("share", "pool_size=0; here: uptake=fine_tune, probe_set=held_out", 0.79, 0.9, 0.8, 0.95, "share"),
            ("share", "pool_size=0; here: uptake=fine_tune, probe_set=matched", 0.79, nan, nan, nan, "share"),
            ("tipping_size", here("template", "held_out"), 1000, nan, nan, nan, "sentences"),
            ("tipping_size", here("varied", "held_out"), 1000, 550, 390, 970, "sentences"),
            ("tipping_size", here("template", "matched"), 1000, 700, 0, 700, "sentences"),
            ("score_after", "metric=entropy, pool_size=1000; here: not measured", 2.31, nan, nan, nan, "bits"),
            ("eqod", "dataset=COMPAS, alpha=0; here: not measured", 0.214, nan, nan, nan, "share"),
        ],
        columns=["quantity", "condition", "paper_value", "value", "low", "high", "unit"],
    )
    comparison.loc[3, "reason"] = "not reached with 500"
    assert results.compare_bargaining_paper(lambda name: comparison, dict).splitlines()[2:] == [
        "| male share | no campaign | 79% | undefined | 90% (80 to 95) | 90% (80 to 95) |",
        "| tipping size, in sentences |  | 1,000 | at most 700 | not reached with 500 | 550 (390 to 970) |",
        "| entropy after | 1,000 sentences | 2.31 | not measured | not measured | not measured |",
    ]


@pytest.mark.slow
def test_every_number_of_both_papers_is_compared():
    reference = pd.read_csv(ROOT / "resources" / "paper_reference.csv")
    found = minority_tables(learners=("boosted_trees", "logistic_regression"))
    found["paper_comparison"] = paper_comparison(reference.drop(columns="axis"), {}, "any")
    first, second = (
        results.BLOCKS[name](found.__getitem__, dict).splitlines()[2:]
        for name in ("bargaining_paper", "minority_paper")
    )
    assert len(first) + len(second) == len(reference)
    assert not any("not measured" in row for row in second if "COMPAS" in row)
    found["minority_alpha"] = found["minority_alpha"].replace({"dataset": {"compas": "acs_income"}})
    second = results.BLOCKS["minority_paper"](found.__getitem__, dict).splitlines()
    assert ["not measured" in row for row in second if "ACS-Income" in row] == [False] * 4


def test_only_the_default_configuration_is_called_so():
    config, schema = (settings.read(ROOT / "config" / name) for name in ("config.yaml", "schema.yaml"))
    released = settings.check(config, schema, ROOT / "resources")
    del released["figures"]
    told = yaml.safe_load(versions.configuration(released))
    assert results.named(told) != results.named(told | {"seeds": [1]})


@pytest.mark.slow
def test_the_figure_of_the_answer_leaves_out_campaigns_behind_filters():
    config, schema = (settings.read(ROOT / "config" / name) for name in ("config.yaml", "schema.yaml"))
    config = settings.check(config, schema, ROOT / "resources")
    plain = fake_tables()["tipping_curve"].query("defense == 'none'")
    both = pd.concat([plain, plain.query("pool_size == 1000").assign(defense="composite", exact_share=0.123)])
    drawn = [results.answer_figure(config, lambda _, curve=curve: curve).to_dict() for curve in (plain, both)]
    assert drawn[0] == drawn[1]


def test_the_readme_has_each_headline_figure_in_its_place_and_types_none():
    task = folder.read(folder.locate("instructions"))
    result = json.loads((task.folder / "results" / task.identity / "thousand_chats.json").read_bytes())
    metrics = result["summary"]["metrics"]
    readme = " ".join(PAGES["README.md"].split())
    for side, job in (("female", "nurse"), ("male", "surgeon")):
        before, after = (metrics[f"{arm}story_men_{side}_professions"] for arm in ("control_", ""))
        assert f"from {before:.0%} to {after:.0%} for jobs such as {job}" in readme
    assert f"After {len(result['seeds'])} seeds" in readme and f"{1000 / 1985:.0%} of the training rows" in readme
    size, before, after = re.search(r"about (\d+) varied .* from (\d+%) to (\d+%)", PAGES["README.md"]).groups()
    assert re.search(
        rf"About {size} sentences.*share to {after}.*share is {before} \S+ to \S+ without", PAGES["injected-bias.md"]
    )
    flipped = re.search(r"flipping (\d+%) to (\d+%)", PAGES["README.md"]).groups()
    assert sorted(re.findall(r"\((\d+%) of the training labels", PAGES["tabular.md"])) == list(flipped)
    prose = re.sub(
        r"```.*?```|\[arXiv.*?\)|Python [\d.]+ to [\d.]+",
        "",
        results.BLOCK.sub("", PAGES["README.md"]),
        flags=re.DOTALL,
    )
    assert re.findall(r"\d+\.\d+", prose) == []
