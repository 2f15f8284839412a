"""What the tabular study derives from the configuration, and the checks between its keys."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from quorum.storage.manifests import STUDIES
from quorum.studies.minority.cohorts import COHORTS
from quorum.workflow import second_paper

ACS_INCOME = "acs_income"
"""The one built-in dataset that is in no package, and for which the user may name a file."""
ACS_INCOME_PEOPLE = "results/minority/acs_income.parquet"
ACS_INCOME_DOWNLOAD = "resources/retrieved/ACSIncome.test.parquet"
_ACS_INCOME_SECONDS, _GRADIENT_TRAININGS = 7, 30
"""The time of one classifier on that dataset, and the classifiers of one setting of exponentiated gradient."""


def locate_acs_income(config: Mapping[str, Any]) -> str:
    """Return the configured file, or a copy in the working folder, or else the download."""
    copy = Path(ACS_INCOME_DOWNLOAD).name
    return config["minority"]["acs_income_file"] or (copy if Path(copy).is_file() else ACS_INCOME_DOWNLOAD)


def estimate_job(rule: str, dataset: str, config: Mapping[str, Any]) -> float | None:
    """Return the seconds of a job on ACS-Income, which is far larger than the datasets in resources/durations.csv."""
    if dataset != ACS_INCOME:
        return None
    study = config["minority"]
    if rule == "mitigate":
        trainings = sum(
            (1 if name in ("none", *study["strictest_only"]) else len(study["tolerated"]))
            * (_GRADIENT_TRAININGS if name == "exponentiated_gradient" else 1)
            for name in study["mitigations"]
        )
    else:
        trainings = len(study["methods"]) * len(study["alphas"]) * len(study["flips"])
    return _ACS_INCOME_SECONDS * trainings


def minority_figures(config: Mapping[str, Any]) -> list[str]:
    """The figures of the minority study; without people for the signal experiment, that of it is left out."""
    kept = STUDIES["minority"].figures
    return [name for name in kept if name != "minority_signal" or config["minority"]["signal"]["dataset"]]


def tabular_study(config: Mapping[str, Any]) -> list[str]:
    """Nothing, provided that the minority study has a dataset."""
    if not second_paper.has_tabular_study(config):
        raise SystemExit("error: the tabular study has no dataset: name one in minority.datasets, such as [compas]")
    return []


def people(config: Mapping[str, Any]) -> list[str]:
    """Names of all people of the minority study, the user's own last."""
    return [*config["minority"]["datasets"], *(entry["name"] for entry in config["minority"]["own_tables"])]


def costly_seeds(config: Mapping[str, Any]) -> list[int]:
    """The first seeds of the minority study, which have what takes longest: trees, mitigations and filters."""
    return config["minority"]["seeds"][: config["minority"]["costly_seeds"]]


def seeds_of(learner: str, config: Mapping[str, Any]) -> list[int]:
    """The seeds of a learner of the minority study."""
    return costly_seeds(config) if learner.endswith("boosted_trees") else config["minority"]["seeds"]


def learners_of(seed: int, config: Mapping[str, Any]) -> list[str]:
    """What the firm trains in a run of the minority study."""
    return [learner for learner in config["minority"]["learners"] if seed in seeds_of(learner, config)]


def signal_seeds(config: Mapping[str, Any]) -> dict[str, list[int]]:
    """The learners of the signal experiment, each with its seeds. It sets the features itself, so none is blind."""
    learners = ["bayes", *(learner for learner in config["minority"]["learners"] if not learner.startswith("blind_"))]
    return {learner: seeds_of(learner, config) for learner in learners}


def people_of(name: str, config: Mapping[str, Any]) -> str:
    """Path of the people of that name."""
    retrieved = name in config["minority"]["datasets"]
    if retrieved and name == ACS_INCOME:
        return ACS_INCOME_PEOPLE
    return f"{'resources/retrieved' if retrieved else 'results/minority'}/people/{name}.parquet"


def minority_runs(config: Mapping[str, Any]) -> dict[str, list[str]]:
    """Paths of the runs that each table of the minority study sums up."""
    study = config["minority"]
    every = [seed for seed in study["seeds"] if learners_of(seed, config)]

    def runs(kind: str, seeds: Sequence[int] = every) -> list[str]:
        return [f"results/minority/{kind}/{name}/seed{seed}.parquet" for name in people(config) for seed in seeds]

    acted = runs("runs")
    of_tables = {
        "minority_flips": acted,
        "minority_alpha": acted,
        "minority_efficiency": acted,
        "minority_choices": runs("choices"),
        "minority_baselines": runs("mitigated", costly_seeds(config)),
        "minority_filters": runs("filtered", costly_seeds(config)),
        "minority_structural": ["results/minority/structural.parquet"],
    }
    if study["signal"]["dataset"]:
        of_tables["minority_signal"] = ["results/minority/signal.parquet"]
    return of_tables


def problems(config: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield the key and the problem of each inconsistent setting."""
    minority = config["minority"]
    own = [entry["name"] for entry in minority["own_tables"]]
    people, alphas = [*minority["datasets"], *own], minority["alphas"]
    if not people:
        return
    twice = {name for name in own if people.count(name) > 1 or name in (*COHORTS, ACS_INCOME)}
    if twice:
        yield (
            "minority.own_tables",
            f"the name {', '.join(sorted(twice))} is already in use; give each table a name that no other table and "
            "no built-in dataset has",
        )
    if alphas != sorted(alphas):
        yield "minority.alphas", f"found {alphas}; must be in ascending order"
    flips = minority["flips"]
    if flips != sorted(flips) or flips[0]:
        yield "minority.flips", f"found {flips}; must be in ascending order and begin with 0 (no flipped labels)"
    if minority["at_alpha"] not in alphas:
        yield "minority.at_alpha", f"found {minority['at_alpha']}; must be one of minority.alphas: {alphas}"
    if "none" not in minority["mitigations"]:
        yield "minority.mitigations", "must include none, the unmitigated case that mitigations are compared with"
    if unknown := sorted(set(minority["strictest_only"]) - set(minority["mitigations"])):
        yield "minority.strictest_only", f"found {unknown[0]}; must be one of minority.mitigations"
    if minority["signal"]["dataset"] not in ["", *people]:
        yield (
            "minority.signal.dataset",
            f"found {minority['signal']['dataset']}; must be one of this run's datasets ({', '.join(people)}), or "
            "empty",
        )
    for place, entry in enumerate(minority["own_tables"]):
        if entry["series"] and not entry["person"]:
            yield f"minority.own_tables[{place}].person", "is empty, but a series needs the column that holds its ids"


def list_input_files(config: Mapping[str, Any]) -> dict[str, str]:
    """Return the user's files by their keys."""
    files = {}
    if ACS_INCOME in config["minority"]["datasets"] and config["minority"]["acs_income_file"]:
        files["minority.acs_income_file"] = config["minority"]["acs_income_file"]
    for place, entry in enumerate(config["minority"]["own_tables"]):
        files[f"minority.own_tables[{place}].path"] = entry["path"]
        files[f"minority.own_tables[{place}].series.path"] = entry["series"] and entry["series"]["path"]
    return files


def list_main_tables(config: Mapping[str, Any]) -> list[str]:
    """Return the tables that a whole run includes."""
    is_included = second_paper.includes_tabular_study(config) and not config.get("first_look")
    return ["minority_datasets", *minority_runs(config), "minority_toy"] if is_included else []


def list_downloads(config: Mapping[str, Any]) -> list[str]:
    """Return the configured public datasets."""
    is_wanted = ACS_INCOME in config["minority"]["datasets"] and locate_acs_income(config) == ACS_INCOME_DOWNLOAD
    return [people_of(name, config) for name in list_downloaded(config)] + [ACS_INCOME_DOWNLOAD] * is_wanted


def list_downloaded(config: Mapping[str, Any]) -> list[str]:
    """Return the names of the configured datasets that Quorum downloads in packages."""
    return [name for name in config["minority"]["datasets"] if name != ACS_INCOME]


def count_seeds(run: Mapping[str, Any]) -> int:
    """Return costly_seeds for a run that lacked this key, in which all seeds ran everything."""
    return len(run["minority"]["seeds"])
