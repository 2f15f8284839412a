"""The numbers of README and the documents come out of runs: none was edited by hand, all can be written anew."""

from __future__ import annotations

import math
import sys
from pathlib import Path

import pandas as pd
import pytest
import yaml
from fake_audits import audits
from fake_filters import filter_tables
from fake_minority import minority_tables
from test_figures import fake_tables
from test_report_page import others

from quorum.release import versions
from quorum.workflow import settings

ROOT = Path(__file__).parents[2]
sys.path.insert(0, str(ROOT / "docs"))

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


def test_every_block_can_be_written_anew():
    found = {
        **others(),
        **minority_tables(),
        **filter_tables(),
        **fake_tables(),
        "audits": audits(lambda n: 0.6, filters=()),
        "recipe_study": RECIPES,
    }

    def tables(name):
        return found[name.rpartition("/")[2]]

    page = "".join(f"<!-- out of a run: {name} -->\n<!-- end  -->\n" for name in results.BLOCKS)
    written = results.written(page, tables, lambda: ABOUT)
    contents = {name: content for _, name, content, _ in results.BLOCK.findall(written)}
    assert contents.keys() == results.BLOCKS.keys()
    assert all(content.strip() and "nan" not in content for content in contents.values())
    assert results.written(written, tables, lambda: ABOUT) == written


@pytest.mark.parametrize("name", ["glossary", "figures"])
def test_what_needs_no_run_is_up_to_date(name):
    contents = {each: content for page in PAGES.values() for _, each, content, _ in results.BLOCK.findall(page)}
    assert contents[name] == f"{results.BLOCKS[name](None, None)}\n", "write it by `make docs/results`"


def test_a_run_of_one_study_writes_its_numbers_and_leaves_those_of_others():
    found = fake_tables()

    def here(name):
        if name != "learning_curve":
            raise FileNotFoundError(name)
        return found[name]

    page = "".join(f"<!-- out of a run: {name} -->\nold\n<!-- end  -->\n" for name in results.BLOCKS)
    blocks = results.BLOCK.findall(results.written(page, here, lambda: here("versions")))
    assert {name for _, name, content, _ in blocks if content != "old\n"} == {"lengths", "glossary", "figures"}


def test_a_sweep_writes_its_own_blocks_and_leaves_the_others():
    found = fake_tables() | {"audits": audits(lambda n: 0.6, filters=()), "recipe_study": RECIPES}
    page = "".join(f"<!-- out of a run: {name} -->\nold\n<!-- end  -->\n" for name in results.BLOCKS)
    written = results.written(page, found.__getitem__, lambda: ABOUT, results.SWEEP_BLOCKS)
    contents = {name: content for _, name, content, _ in results.BLOCK.findall(written) if content != "old\n"}
    assert contents.keys() == set(results.SWEEP_BLOCKS)
    assert "for a female person" in contents["side_effects"] and "stated male" in contents["utility"]
    assert contents["recipes"].splitlines()[-1] == "| full | full | all | 30 | 0.002 | 300 |  |  |  | 3 (0, 3) | 12 |"


def test_a_cell_leaves_out_what_is_missing():
    form = "{share:share}[ ({low:of} to {high:of})]"
    say = results.Said().say
    assert say(form, {"share": 0.5, "low": 0.4, "high": 0.62}) == "50% (40 to 62)"
    assert say(form, {"share": 0.5, "low": math.nan, "high": 0.6}) == "50%"
    assert say(form, {"share": 1.0, "low": 1.0, "high": 1.0}) == "100%"
    assert say(results.GAP, {"gap": 0.02, "low": -0.002, "high": 0.05}) == "+2 (0 to +5)"
    assert say(form, {"share": math.nan, "low": 0.4, "high": 0.6}) == ""


def test_values_that_stand_beside_each_other_share_a_row():
    frame = pd.DataFrame([("a", 2, 0.5), ("b", 1, 0.1), ("a", 1, 0.2)], columns=["name", "size", "share"])
    numbers = results.Numbers("any", "", {"who": "{name}"}, {"": "{share:share}"}, "size")
    assert numbers(lambda name: frame, dict).splitlines() == [
        "| who | 1 | 2 |",
        "| --- | --- | --- |",
        "| b | 10% |  |",
        "| a | 20% | 50% |",
    ]


def test_only_the_default_configuration_is_called_so():
    config, schema = (settings.read(ROOT / "config" / name) for name in ("config.yaml", "schema.yaml"))
    released = settings.check(config, schema, ROOT / "resources")
    del released["figures"]
    told = yaml.safe_load(versions.configuration(released))
    assert results.named(told) != results.named(told | {"seeds": [1]})
