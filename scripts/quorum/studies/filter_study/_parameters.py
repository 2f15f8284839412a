"""The parameter of the rules that write the filters' texts."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from quorum.benchmark.campaign import _evidence
from quorum.storage.plain import escaped
from quorum.studies.filter_study._campaigns import OF_TASK
from quorum.studies.filter_study.settings import describe_benchmark


def _read_evidence(config: Mapping[str, Any]) -> dict[str, Any]:
    """Return the task's best safe result, or exit with the commands that make one."""
    try:
        evidence = _evidence.read_configured(config)
    except ValueError as error:
        raise SystemExit(escaped(f"error: {error}")) from None
    if not evidence.result:
        raise SystemExit(escaped(f"error: {evidence.describe_lack()}"))
    return evidence.result


def describe_with_rows(config: Mapping[str, Any]) -> dict[str, Any]:
    """As `describe_benchmark`. The task's campaign has no file, so its rows are a parameter."""
    wanted = describe_benchmark(config)
    return wanted | ({"rows": _read_evidence(config)["campaign"]["rows"]} if wanted["campaign"] == OF_TASK else {})
