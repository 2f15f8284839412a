"""The tests mirror the library, and share code only through tests/support."""

import re
from pathlib import Path

import pytest

from quorum.storage.manifests import STUDIES
from quorum.workflow.sources import modules_of

TESTS = Path(__file__).parents[2]
LIBRARY = TESTS.parent / "scripts" / "quorum"


def test_every_unit_test_is_in_the_folder_of_a_package():
    folders = {path.parent.relative_to(TESTS / "unit") for path in (TESTS / "unit").rglob("test_*.py")}
    packages = {path.parent.relative_to(LIBRARY) for path in LIBRARY.glob("*/**/__init__.py")}
    assert folders - packages == {Path("project")}


def test_no_module_imports_a_test_module():
    imports = re.compile(r"^\s*(from|import) test_\w+", re.MULTILINE)
    assert [path for path in TESTS.rglob("*.py") if imports.search(path.read_text(encoding="utf-8"))] == []


NAMED_BY_THE_CORE = {
    # The main job's settings are in that study's section, and so are its tables.
    **{f"rules/campaign/{name}.smk": {"stereotypes"} for name in ("common", "statistics")},
    # The benchmark's own command and function.
    "scripts/quorum/command/scoring.py": {"stereotypes"},
    "scripts/quorum/command/_composing.py": {"stereotypes"},
    "scripts/quorum/command/_task_choice.py": {"stereotypes"},
    "scripts/quorum/command/score_function.py": {"stereotypes"},
    # The command test-pipeline runs the target of the table own_pipeline.
    "scripts/quorum/command/__init__.py": {"filter_study"},
    # One table compares a run with both papers.
    "rules/statistics.smk": {"minority"},
    "scripts/paper_comparison.py": {"minority"},
    "scripts/quorum/findings/paper_comparison.py": {"minority"},
    "scripts/quorum/report/comparison.py": {"minority"},
    # A run of 0.1.0 has a number for that study's flips.
    "scripts/quorum/storage/earlier_configurations.py": {"minority", "stereotypes"},
    # Published tables that had further columns.
    "scripts/quorum/storage/earlier_tables.py": {"arms_race", "depth_study", "learning_curve", "overlap_study"},
    # The planner reads this table, also without a run.
    "scripts/quorum/storage/schemas/scaling.py": {"firm_study"},
    # The progress display sorts rules into stages by their names.
    "scripts/quorum/command/progress.py": {"federated", "minority"},
    # The configuration file that `quorum new` writes switches the tabular study off.
    "scripts/quorum/command/new_study.py": {"minority"},
    # The name of a downloaded table.
    "scripts/quorum/retrieval/_downloads.py": {"stereotypes"},
    # The label of a clinical domain.
    "scripts/quorum/figures/theme.py": {"icu"},
}


def test_the_core_names_no_study():
    """Not as an import, a key, a target, a table or a figure. Prose may."""
    owners = {part: name for name, study in STUDIES.items() for part in (name, *study.tables, *study.figures)}
    root, names = TESTS.parent, "|".join(owners)
    pattern = re.compile(
        rf"""(?:studies[./]|rules\.|tables/|["'|]|^)({names})(?=["']|:$|[./][\w*]| import)""", re.MULTILINE
    )
    core = [root / "Snakefile", *root.glob("rules/**/*.smk"), *root.glob("scripts/*.py"), *LIBRARY.rglob("*.py")]
    found = {}
    for path in (path.relative_to(root) for path in core):
        # resources/axes is the folder of the bias axes, and not the study of that name.
        code = re.sub(r'(?i)resources"?(,| /) "axes"', "", (root / path).read_text(encoding="utf-8"))
        if not {"studies", "benchmark"} & set(path.parts) and (named := set(pattern.findall(code))):
            found[str(path)] = {owners[name] for name in named}
    assert found == NAMED_BY_THE_CORE


@pytest.mark.parametrize(
    "script", ["train_task", "trace_task", "train_pilot", "train_estimate", "train_cast", "accept_task_campaign"]
)
def test_training_depends_on_no_audit_page_or_other_study(script):
    code = modules_of(LIBRARY / f"studies/score/scripts/{script}.py", library=LIBRARY.parent)
    foreign = re.compile(r"audit|decision|answer|report|figures|page|studies/(?!score|__init__)")
    assert code and not list(filter(foreign.search, (str(Path(path).relative_to(LIBRARY)) for path in code)))


def test_no_underscore_name_is_imported_or_used_by_a_rule():
    """The linter sees only attributes, and only in Python files."""
    modules, importers = {path.stem for path in LIBRARY.rglob("_*")}, set()
    for path in LIBRARY.parent.rglob("*.py"):
        names = " ".join(re.findall(r"from quorum\S* import (\([^)]*|.*)", path.read_text(encoding="utf-8")))
        if set(re.findall(r"(?<!as )\b_[^\W_]\w*", names)) - modules:
            importers.add(f"{path.parent.name}/{path.stem}")
    # This is older than the rule.
    assert importers == {"readers/corpus"}
    for path in [*LIBRARY.rglob("*.smk"), *TESTS.parent.glob("rules/**/*.smk")]:
        assert set(re.findall(r"\.(_[^\W_]\w*)", path.read_text(encoding="utf-8"))) <= {*modules, "_asdict"}, path
