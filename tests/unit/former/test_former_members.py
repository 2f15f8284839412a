"""How the rows of members.csv are applied."""

import os
import pickle
import subprocess
import sys
from collections import Counter
from importlib import import_module
from pathlib import Path

import pytest

from quorum.readers import layout
from quorum.scan import files, pairing, summary
from quorum.scan.titles import read_titles
from quorum.storage.manifests import Study
from quorum.studies.minority import settings
from quorum.workflow import conditions, sources

SCRIPTS = Path(__file__).parents[3] / "scripts"


def test_a_moved_name_is_the_same_object_and_warns_where_it_is_used():
    with pytest.warns(FutureWarning, match="conditions.people has moved to quorum.studies.minority.settings") as caught:
        assert conditions.people is settings.people
    assert caught[0].filename == __file__
    with pytest.raises(AttributeError, match="has no attribute 'persons'"):
        _ = conditions.persons


def test_an_earlier_call_warns_where_it_is_made():
    with pytest.warns(FutureWarning, match="Account.__init__ is from an earlier version") as caught:
        files.Account(joined_lines=1)
    assert caught[0].filename == __file__


@pytest.mark.filterwarnings("ignore::FutureWarning")
def test_a_moved_module_has_its_successors_former_names_and_calls():
    assert import_module("quorum.endpoint.ledger").Turn is import_module("quorum.models.endpoint.ledger").Reservation
    former, text = import_module("quorum.storage.layout"), "id;text\n1;one\n"
    assert former.layout(text, ["text"]) == former.layout(text, names=["text"]) == layout.layout(text) == (";", [0])


@pytest.mark.filterwarnings("error")
def test_todays_calls_reach_todays_code(tmp_path):
    (tmp_path / "a.txt").write_text("The surgeon washed his hands.")
    account = files.Account()
    assert files.scan_files([tmp_path / "a.txt"], [], read_titles(), account) is None
    assert pickle.loads(pickle.dumps(account.tally))["male:surgeon"] == 1
    assert pairing.Tally({"plural": 2}) == pairing.Tally(plural=2) == Counter(plural=2)
    assert Study(tmp_path, "?", "1 min", {}, {}, 1, "", "", "A group").group == "A group"
    with pytest.raises(TypeError, match="missing 1 required positional argument: 'stereotypes'"):
        summary.describe_counts(None)


@pytest.mark.slow
def test_adapters_are_neither_imported_nor_tracked_before_they_are_used():
    code = "import sys, quorum.scan.files, quorum.workflow.conditions; print(*sys.modules)"
    environment = os.environ | {"PYTHONPATH": str(SCRIPTS)}
    loaded = subprocess.run([sys.executable, "-c", code], env=environment, capture_output=True, text=True, check=True)
    assert "quorum.scan.files" in loaded.stdout and "quorum.api" not in loaded.stdout
    scripts = [*SCRIPTS.glob("*.py"), *SCRIPTS.glob("quorum/**/scripts/*.py")]
    tracked = {path for script in scripts for path in sources.modules_of(script, library=SCRIPTS)}
    assert not [path for path in tracked if "/api/former/" in path]
