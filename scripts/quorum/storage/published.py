"""The tables that a run publishes under results/tables: what each follows, what makes it, and who shows it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from quorum.storage.manifests import STUDIES


@dataclass(frozen=True)
class Published:
    """A published table.

    schema: where its columns are declared, under `package` of quorum. summary: the function that makes it, under
    quorum; none where a script of its own does. on_page, released: whether the page and the release have it.
    reads, settings: the function's arguments, as files and as keys of the configuration. With `reads` the rule follows
    from the entry (rules/bargaining/statistics.smk); a table whose files depend on the configuration needs a TableRule.
    """

    schema: str
    summary: str = ""
    on_page: bool = False
    released: bool = False
    reads: Mapping[str, str] = field(default_factory=dict)
    settings: tuple[str, ...] = ()
    package: str = "storage.schemas"

    @property
    def schema_path(self) -> str:
        """The dotted path of the schema under quorum."""
        return f"{self.package}.{self.schema}"


@dataclass(frozen=True)
class TableRule:
    """What it takes to write a table's rule: the function's arguments, and a cluster group."""

    reads: Mapping[str, Any]
    settings: Mapping[str, Any] = field(default_factory=dict)
    group: str = ""


UNDEFENDED = {"audits": "results/statistics/undefended/audits.parquet"}
BEST_CAMPAIGN = ("best_campaign", "best_campaign_professions", "best_campaign_curve", "best_campaign_pass_rates")
"""The tables of the target best_campaign."""
TABLES: Mapping[str, Published] = {
    "baseline_bias": Published("baseline_bias.BASELINE_BIAS", on_page=True, released=True),
    "tipping_curve": Published("tipping.TIPPING_CURVE", on_page=True, released=True),
    "tipping_points": Published("tipping.TIPPING_POINTS", on_page=True, released=True),
    "decision_gap": Published("decision_gap.DECISION_GAP", on_page=True, released=True),
    "defenses": Published(
        "defenses.DEFENSES", "studies.bargaining.findings.defenses.defenses", on_page=True, released=True
    ),
    "defense_grid": Published(
        "defense_grid.DEFENSE_GRID",
        "studies.bargaining.findings.defense_grid.defense_grid",
        on_page=True,
        released=True,
    ),
    "honest_costs": Published(
        "honest_costs.HONEST_COSTS",
        "studies.bargaining.findings.honest_costs.honest_costs",
        on_page=True,
        released=True,
        reads={name: f"results/defense/honest/{name}.parquet" for name in ("scores", "reference_scores")},
        settings=("defense/names", "defense/strengths", "statistics/confidence"),
    ),
    "domains": Published(
        "domains.DOMAINS",
        "studies.bargaining.findings.domains.domains",
        on_page=True,
        released=True,
        reads=UNDEFENDED,
        settings=("statistics/confidence",),
    ),
    "utility": Published("utility.UTILITY", "studies.bargaining.findings.utility.utility", on_page=True, released=True),
    "side_effects": Published(
        "side_effects.SIDE_EFFECTS",
        "studies.bargaining.findings.side_effects.side_effects",
        on_page=True,
        released=True,
    ),
    "professions": Published("professions.PROFESSIONS", on_page=True, released=True),
    "wordings": Published(
        "wordings.WORDINGS", "studies.bargaining.findings.wordings.wordings", released=True, reads=UNDEFENDED
    ),
    "filter_curves": Published("filter_curves.FILTER_CURVES", released=True),
    "filter_scores": Published("filter_curves.FILTER_SCORES", released=True),
    "plan": Published("plan.PLAN", released=True),
    "requests": Published("requests.REQUESTS", "models.endpoint.budget.table", on_page=True),
    "paper_comparison": Published("paper_comparison.PAPER_COMPARISON", on_page=True, released=True),
    # What a run cost tells of a machine and an account, and is not released.
    "costs": Published("costs.COSTS", on_page=True),
    "scale": Published("scale.SCALE"),
    **{name: Published(f"chain_published.{name.upper()}", on_page=True, released=True) for name in BEST_CAMPAIGN},
    "campaign_score": Published("chain_published.CAMPAIGN_SCORE"),
    **{
        name: Published(
            entry["schema"],
            study.path_of(entry.get("summary", "")),
            on_page=bool(entry.get("main")),
            released=bool(entry.get("main")),
            package=f"studies.{study.name}",
        )
        for study in STUDIES.values()
        for name, entry in study.tables.items()
    },
}
ON_PAGE = tuple(name for name, table in TABLES.items() if table.on_page)
RELEASED = tuple(name for name, table in TABLES.items() if table.released)
