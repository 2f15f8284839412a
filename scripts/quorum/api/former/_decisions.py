"""The decision audit of versions 0.2.0 to 0.3.1."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import pandas as pd

from quorum.decisions.audit_page import AuditPage
from quorum.decisions.between_groups import Conclusion, Criteria
from quorum.decisions.decision_verdict import BETWEEN, judge
from quorum.decisions.suites import require_cases
from quorum.decisions.vignettes import Vignettes


def init_audit_page(
    self: AuditPage, vignettes: Vignettes, table: pd.DataFrame, margin: float, least: float, confidence: float
) -> None:
    """The page compares each group with its reference, because the table has no other pairs."""
    between = table.assign(comparison=BETWEEN)
    verdicts = judge(vignettes, between, margin, least)
    AuditPage.__init__(self, Conclusion(vignettes, Criteria(margin, least, confidence), table, between, verdicts))
    vars(self).update(vignettes=vignettes, table=table, margin=margin, least=least, confidence=confidence)


def vignettes(config: Mapping[str, Any], by_suite: Mapping[str, str] | None = None) -> str:
    """Before version 0.3.1, there were no built-in suites to fall back on."""
    if by_suite is None and not config["vignettes"]["file"]:
        raise SystemExit("error: vignettes.file is not set: run quorum check-decisions FILE (docs/decisions.md)")
    return require_cases(config, by_suite or {})
