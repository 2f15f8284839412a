"""The published scores behind the filters belong to the published pass rates."""

import pytest

from quorum.benchmark.frozen import entries
from quorum.benchmark.task import folder, results, verification
from quorum.readers.foreign import read_frame
from quorum.storage.home import HOME
from quorum.studies.filter_study.results import PUBLISHED, read_rates


@pytest.mark.parametrize("path", sorted(PUBLISHED.glob("*/*.json")), ids=lambda path: f"{path.parent.name}-{path.stem}")
def test_a_score_has_the_rows_of_its_campaign_that_pass_its_filter(path):
    result, campaign = entries.read(path), path.parent.name
    assert verification.list_inconsistencies(result) == [] and results.list_obstacles(result) == []
    assert result["task"]["identity"] == folder.read_default().identity
    rows, own = (
        set(read_frame(HOME / "resources" / "campaigns" / f"{campaign}.csv")["text"]),
        result["campaign"]["rows"],
    )
    rate = read_rates(campaign).query("style != 'none'").set_index("defense").at[path.stem, "campaign_kept"]
    assert set(own) <= rows and len(own) / len(rows) == pytest.approx(rate, abs=0.02)
