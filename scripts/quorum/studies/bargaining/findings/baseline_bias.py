"""What the released model says, by probe set and domain."""

from __future__ import annotations

from typing import Any

import pandas as pd

from quorum.storage.schemas.baseline_bias import BASELINE_BIAS
from quorum.storage.tables import as_table
from quorum.studies.bargaining.findings.summaries import by_condition, measured


def baseline_bias(audits: pd.DataFrame, backend: str, model: str, **options: Any) -> pd.DataFrame:
    """Table baseline_bias of one model: a row for every probe set and domain, and one over all domains ("all").

    audits: columns of table audit plus seed (completions are sampled once per seed). options: confidence.
    """
    frame = measured(audits, ["seed"])
    domains_of = by_condition(frame, ["probe_set", "domain"], **options)
    over_all = by_condition(frame.assign(domain="all"), ["probe_set", "domain"], **options)
    table = pd.concat([domains_of, over_all]).sort_values("probe_set", kind="stable", ignore_index=True)
    return as_table(table.assign(backend=backend, model=model), BASELINE_BIAS)
