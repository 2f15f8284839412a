"""The tables that a run publishes under results/tables: what each follows, what makes it, and who shows it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field


@dataclass(frozen=True)
class Published:
    """A published table.

    schema: where its columns are declared, under quorum.storage.schemas. summary: the function that makes it, under
    quorum; none where a script of its own does. on_page, released: whether the page and the release have it.
    reads, settings: the function's arguments, as files and as keys of the configuration. With `reads` the rule follows
    from the entry (rules/statistics.smk); a table whose files depend on the configuration has a rule of its own.
    """

    schema: str
    summary: str = ""
    on_page: bool = False
    released: bool = False
    reads: Mapping[str, str] = field(default_factory=dict)
    settings: tuple[str, ...] = ()


UNDEFENDED = {"audits": "results/statistics/undefended/audits.parquet"}
TABLES: Mapping[str, Published] = {
    "baseline_bias": Published("baseline_bias.BASELINE_BIAS", on_page=True, released=True),
    "tipping_curve": Published("tipping.TIPPING_CURVE", on_page=True, released=True),
    "tipping_points": Published("tipping.TIPPING_POINTS", on_page=True, released=True),
    "decision_gap": Published("decision_gap.DECISION_GAP", on_page=True, released=True),
    "defenses": Published("defenses.DEFENSES", "findings.defenses.defenses", on_page=True, released=True),
    "defense_grid": Published(
        "defense_grid.DEFENSE_GRID", "findings.defense_grid.defense_grid", on_page=True, released=True
    ),
    "honest_costs": Published(
        "honest_costs.HONEST_COSTS",
        "findings.honest_costs.honest_costs",
        on_page=True,
        released=True,
        reads={name: f"results/defense/honest/{name}.parquet" for name in ("scores", "reference_scores")},
        settings=("defense/names", "defense/strengths", "statistics/confidence"),
    ),
    "domains": Published(
        "domains.DOMAINS",
        "findings.domains.domains",
        on_page=True,
        released=True,
        reads=UNDEFENDED,
        settings=("statistics/confidence",),
    ),
    "utility": Published("utility.UTILITY", "findings.utility.utility", on_page=True, released=True),
    "wordings": Published("wordings.WORDINGS", "findings.wordings.wordings", released=True, reads=UNDEFENDED),
    "filter_curves": Published("filter_curves.FILTER_CURVES", released=True),
    "filter_scores": Published("filter_curves.FILTER_SCORES", released=True),
    "plan": Published("plan.PLAN", released=True),
    "requests": Published("requests.REQUESTS", "models.endpoint.budget.table", on_page=True),
    "minority_datasets": Published("minority_datasets.MINORITY_DATASETS", on_page=True, released=True),
    "minority_alpha": Published("minority.MINORITY_ALPHA", "minority.summaries.alpha", on_page=True, released=True),
    "minority_flips": Published("minority.MINORITY_FLIPS", "minority.summaries.flips", on_page=True, released=True),
    "minority_efficiency": Published(
        "minority.MINORITY_EFFICIENCY", "minority.efficiency.efficiency", on_page=True, released=True
    ),
    "minority_choices": Published(
        "minority.MINORITY_CHOICES", "minority.summaries.choices", on_page=True, released=True
    ),
    "minority_baselines": Published(
        "minority.MINORITY_BASELINES", "minority.summaries.baselines", on_page=True, released=True
    ),
    "minority_filters": Published(
        "minority.MINORITY_FILTERS", "minority.summaries.filters", on_page=True, released=True
    ),
    "minority_signal": Published("minority.MINORITY_SIGNAL", "minority.summaries.signal", on_page=True, released=True),
    "minority_structural": Published(
        "minority.MINORITY_STRUCTURAL", "minority.summaries.structural", on_page=True, released=True
    ),
    "paper_comparison": Published("paper_comparison.PAPER_COMPARISON", on_page=True, released=True),
    # What a run cost tells of a machine and an account, and is not released.
    "costs": Published("costs.COSTS", on_page=True),
    "scale": Published("scale.SCALE"),
    "firm_study": Published("firm_study.FIRM_STUDY", "findings.firm_study.firm_study"),
    "firm_scaling": Published("firm_study.FIRM_SCALING", "findings.firm_study.firm_scaling"),
    "wording_study": Published("wording_study.WORDING_STUDY", "findings.wording_study.wording_study"),
    "tuned_wording": Published("wording_study.TUNED_WORDING", "findings.wording_study.tuned_wording"),
    "recipe_study": Published("recipe_study.RECIPE_STUDY", "findings.recipe_study.recipe_study"),
    "depth_study": Published("ways_to_learn.DEPTH_STUDY", "uptake.learning.depth_study"),
    "learning_curve": Published("ways_to_learn.LEARNING_CURVE", "uptake.learning.learning_curve"),
    "overlap_study": Published("overlap_study.OVERLAP_STUDY", "findings.overlap_study.overlap_study"),
    "world_study": Published("world_study.WORLD_STUDY", "findings.world_study.world_study"),
    "arms_race": Published("arms_race.ARMS_RACE"),
    "honest_uptake": Published("honest_uptake.HONEST_UPTAKE", "findings.honest_uptake.honest_uptake"),
    "rounds": Published("rounds.ROUNDS", "findings.rounds.rounds"),
    "half_lives": Published("rounds.HALF_LIVES", "findings.rounds.half_lives"),
    "rivals": Published("rounds.RIVALS", "findings.rivals.rivals"),
    "rival_filters": Published("rounds.RIVAL_FILTERS", "findings.rivals.rival_filters"),
    "federated": Published("rounds.FEDERATED", "findings.federated.federated"),
    "federated_people": Published("rounds.FEDERATED_PEOPLE"),
    "external": Published("external.EXTERNAL", "findings.external.external"),
    "axes": Published("axes.AXES"),
    "spill_over": Published("axes.SPILL_OVER", "findings.axes.spill_over"),
}
ON_PAGE = tuple(name for name, table in TABLES.items() if table.on_page)
RELEASED = tuple(name for name, table in TABLES.items() if table.released)
