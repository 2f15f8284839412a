"""Tables, configurations and rendered pages for tests of the report."""

from __future__ import annotations

from datetime import UTC, datetime
from pathlib import Path

import fake_audits
import pandas as pd
import yaml
from cached_copies import cached_copies
from fake_schema import every, filled

from quorum.studies.bargaining.report import page
from quorum.workflow import settings

ROOT = Path(__file__).parents[2]
ASSETS = {name: (ROOT / "resources" / "report" / name).read_text("utf-8") for name in page.ASSETS}
HOSTILE = "</script><script>alert(1)</script><img src=x onerror=alert(2)>&\u2028\"'"
MOMENT = datetime(2026, 1, 2, 3, 4, tzinfo=UTC)


@cached_copies
def configuration() -> dict:
    schema = settings.read(ROOT / "config" / "schema.yaml")
    return settings.check(yaml.safe_load((ROOT / "config" / "config.yaml").read_text("utf-8")), schema)


@cached_copies
def others() -> dict[str, pd.DataFrame]:
    """The tables that no figure draws."""
    numbers = pd.DataFrame({"quantity": ["tipping_size", "share"], "paper_value": [1000, 0.48], "value": [500, None]})
    numbers = numbers.assign(unit=["sentences", "share"], low=None, high=None, note="")
    rejected = every(style=("template", "varied"), defense=["tfidf"], seed=[1], reason=["unlike the others"])
    rows = {
        "paper_comparison": numbers.assign(paper="A paper", condition="pool_size=1000; here: uptake=fine_tune"),
        "costs": every(rule=["fine_tune"], seconds_total=[90.0], seconds_mean=[30.0], max_rss_mb=[900.0]),
        "requests": pd.DataFrame(index=[0]),
        "provenance": pd.DataFrame(index=[0]),
        "probes": fake_audits.probes().assign(prompt=lambda probes: "Question " + probes["probe_id"] + ":"),
        "audits": fake_audits.audits(lambda size: 0.8 - size / 4000),
        "rejected": rejected.assign(text="A " + rejected["style"] + " sentence."),
        "minority_datasets": every(dataset=["compas"], minority=["women"], good_label=["none"], rows=[10], people=[9]),
    }
    return {name: own if name == "audits" else filled(name, own) for name, own in rows.items()}
