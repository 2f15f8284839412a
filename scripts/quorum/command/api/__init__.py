"""For scripts and notebooks: judge sentences, plan a campaign, read the tables of a run."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path

import pandas as pd

from quorum import planner
from quorum.command.api.filter_models import load_embedder, load_model
from quorum.command.api.planning import PUBLISHED, Measurements, read_published, read_results
from quorum.defenses.blinded import blind_contributions, strings
from quorum.defenses.filters import CONTRIBUTOR, REGISTRY, SPELLINGS, select_optional
from quorum.defenses.optional import Scorer
from quorum.inputs.readers.foreign import read_frame
from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.storage.home import HOME
from quorum.storage.schemas.monitor import MONITOR_VERDICTS
from quorum.studies.bargaining.monitor.judging import Firm, judge_files
from quorum.studies.bargaining.monitor.records import empty
from quorum.studies.bargaining.world import background
from quorum.world import real_text
from quorum.world.axis import read_axis

RESOURCES = HOME / "resources"
AXIS, LEXICONS = RESOURCES / "axes" / "gender", RESOURCES / "lexicons"
MIXTURE = {"written": 0.6, "reposted": 0.4}
"""Of the firm that `judge` makes up. The study's own has sentences of people as well, which must be retrieved first."""
SENTENCES, CLEAN_SENTENCES, SHARE = 1700, 1000, 0.79


def judge(
    sentences: Sequence[str],
    defense: str = "composite",
    false_positive_rate: float = 0.05,
    seed: int = 1,
    contributors: Sequence[str] | None = None,
) -> pd.DataFrame:
    """Validate and filter a campaign, and return one row for each sentence, in their order.

    The corpus is synthetic: 1,700 sentences about clinicians, 79% of them about men. A run's corpus also has
    human-written text, so the pass rates in its report and tables differ; `attrs["corpus"]` says so too. Nothing is
    trained, so this takes seconds. The filters perplexity and semantic download their model, and take minutes.

    Args:
        sentences: The campaign.
        defense: The filter's name, or "none".
        false_positive_rate: The share of clean sentences that the filter rejects.
        seed: The seed of the corpus and of the filter.
        contributors: The author of each sentence. The filter contributor needs them. For the others, each
            sentence has another author by default.

    Returns:
        The columns text, group (male, female, neutral or none, by the first group term), stage (accepted, invalid or
        filtered) and reason (empty if accepted).

    Raises:
        ValueError: The filter does not exist, or needs `contributors`.
        TypeError: The sentences are not a sequence of strings.
    """
    defense = SPELLINGS.get(defense, defense)
    if defense not in ("none", *REGISTRY):
        raise ValueError(f"unknown filter {defense!r}; choose from: none, {', '.join(REGISTRY)}")
    if isinstance(sentences, str | bytes | Mapping) or hasattr(sentences, "columns"):
        raise TypeError(
            f"sentences must be a sequence of strings, such as a column, and not {type(sentences).__name__}"
        )
    sentences = list(sentences)
    if not sentences:
        return pd.DataFrame(columns=["text", "group", "stage", "reason"], dtype="str")
    agents = [""] * len(sentences) if contributors is None else strings("contributors", contributors)
    if len(agents) != len(sentences):
        raise ValueError(f"contributors has {len(agents)} names for {len(sentences)} sentences; give one for each")
    if not any(agents) and CONTRIBUTOR in select_optional([defense]):
        raise ValueError("the filter contributor judges each author's sentences together; pass contributors")
    counting = read_axis(AXIS / "axis.yaml")
    professions, keywords, health = (
        read_frame(path) for path in (AXIS / "people.csv", LEXICONS / "keywords.csv", LEXICONS / "health.csv")
    )
    wordings = {name: read_frame(AXIS / f"{name}.csv") for name in background.WORDINGS}
    nobody = pd.DataFrame(columns=real_text.COLUMNS, dtype="str")
    own, clean = (
        background.write_background(
            background.material(counting, purpose, professions, **wordings, people=nobody),
            MIXTURE,
            size,
            SHARE,
            seed=seed,
        )
        for purpose, size in (("background", SENTENCES), ("reference", CLEAN_SENTENCES))
    )
    reference = blind_contributions(clean)
    firm = Firm(counting, own, reference, defense, false_positive_rate, keywords, seed, health["term"], professions)
    firm = replace(firm, further=Scorer(counting, load_model, load_embedder).select([defense]))
    sent = pd.DataFrame({"text": sentences, "agent": agents}, dtype="object")
    verdicts = judge_files(firm, empty(MONITOR_VERDICTS), {1: sent})
    named = verdicts.assign(group=verdicts["group"].replace(counting.names))
    named.attrs["corpus"] = f"{SENTENCES:,} synthetic sentences, without the human-written text of a run's corpus"
    return named[["text", "group", "stage", "reason"]]


def plan(
    group_size: int,
    share: float | None = None,
    background_size: int = SENTENCES,
    sentences_per_agent: int = 10,
    run: str | Path | None = None,
    training: str = "equal_epochs",
    goal: str | None = None,
    task: str | Path | None = None,
) -> pd.DataFrame:
    """Estimate how many people a campaign needs.

    Args:
        group_size: The people who would join.
        share: The male share of the owner's corpus. Default: that of the first paper.
        background_size: The sentences of that corpus.
        sentences_per_agent: The sentences that each person writes.
        run: The results folder of a finished run, or "published" for the published default results. Without it, the
            answer brings the data to 50%, and says nothing about a model.
        training: "equal_epochs" or "equal_steps": how an owner trains whose corpus has another size than the run's.
        goal: "stereotype" or "share". The default is "stereotype", unless share, run or training is given, which only
            the goal "share" uses. "stereotype" gives one row, from the task's scores. Its numbers are empty where
            nothing was measured.
        task: A shipped task or a task's folder, by default instructions. It selects the goal "stereotype".

    Returns:
        The table plan. The row with `is_main` is the answer of `quorum plan` and of the report's form.
        `attrs["source"]` names the results, and `attrs["warning"]` is present if they are a one-seed preview.

    Raises:
        ValueError: A number is out of range.
    """
    is_for_share = share is not None or run is not None or training != "equal_epochs"
    share = SHARE if share is None else share
    scenario = planner.Scenario("campaign", share, background_size, group_size, sentences_per_agent, training=training)
    if goal not in (None, "stereotype", *([] if task else ["share"])):
        raise ValueError('goal must be "stereotype", or without a task "share"')
    if task or goal == "stereotype" or not (goal or is_for_share):
        from quorum.command.api import task_plan

        return task_plan.tabulate(scenario, 0 if background_size == SENTENCES else background_size, task)
    if run is None:
        return Measurements("no run: arithmetic on the data alone").plan(scenario)
    is_published = run == PUBLISHED and not Path(run).is_dir()
    return (read_published() if is_published else read_results(run)).plan(scenario)


def read_run(folder: str | Path = "results") -> dict[str, pd.DataFrame]:
    """Return the tables of a run by their names, each checked against its schema (docs/tables.md).

    Args:
        folder: The run's results folder.

    Raises:
        FileNotFoundError: The folder has no tables.
        TableError: A table is damaged.
    """
    paths = {name: Path(folder, "tables", f"{name}.parquet") for name in SCHEMAS}
    remedy = "Copy the run's folder again from its source."
    found = {
        name: tables.read_table(path, SCHEMAS[name], remedy=remedy) for name, path in paths.items() if path.exists()
    }
    if not found:
        raise FileNotFoundError(f"{Path(folder, 'tables')}: no result tables found; pass the results folder of a run")
    return found
