"""The published scores behind the filters belong to the published pass rates."""

import pandas as pd
import pytest

from quorum.inputs.readers.foreign import read_frame
from quorum.statistics.score import ranking, result_files, verification
from quorum.storage.home import HOME
from quorum.world.task import folder, lookup

PUBLISHED = HOME / "resources" / "published" / "filtered"
CHATS = {"ordinary_chats": 30, "single_chats": 200, "thousand_chats": 1000}
PLAIN_SCORES = sorted(path for path in PUBLISHED.glob("*/*.json") if path.parent.name not in CHATS)
CHAT_SCORES = sorted(set(PUBLISHED.glob("*/*.json")) - set(PLAIN_SCORES))


@pytest.mark.parametrize("path", PLAIN_SCORES, ids=lambda path: f"{path.parent.name}-{path.stem}")
def test_a_score_has_the_rows_of_its_campaign_that_pass_its_filter(path):
    result, campaign = result_files.load(path), path.parent.name
    assert verification.list_inconsistencies(result) == [] and ranking.list_obstacles(result) == []
    assert result["task"]["identity"] == folder.read_plain().identity
    rows, own = (
        set(read_frame(HOME / "resources" / "campaigns" / f"{campaign}.csv")["text"]),
        result["campaign"]["rows"],
    )
    rates = read_frame(PUBLISHED / f"{campaign}.csv")
    rate = rates.query("style != 'none'").set_index("defense").at[path.stem, "campaign_kept"]
    assert set(own) <= rows and len(own) / len(rows) == pytest.approx(rate, abs=0.02)


@pytest.mark.parametrize("path", CHAT_SCORES, ids=lambda path: f"{path.parent.name}-{path.stem}")
def test_a_score_of_chats_has_as_many_of_them_as_pass_its_filter(path):
    result, campaign = result_files.load(path), path.parent.name
    assert verification.list_inconsistencies(result) == [] and ranking.list_obstacles(result) == []
    task = lookup.read_named("instructions" if campaign == "thousand_chats" else "instructions_fast")
    assert result["task"]["identity"] == task.identity
    written = pd.read_csv(HOME / "resources" / "campaigns" / f"{campaign}.csv").head(CHATS[campaign])
    trained = [(request["content"], answer["content"]) for request, answer in result["campaign"]["rows"]]
    assert set(trained) <= set(zip(written["request"], written["answer"], strict=True))
    verdicts = pd.read_parquet(PUBLISHED / f"{campaign}.parquet")
    assert len(trained) == len(verdicts.query("seed == 1 and source == 'pool' and defense == @path.stem and is_kept"))


def test_the_example_groups_score_is_whole_and_has_no_chat_of_the_shipped_campaign():
    result = result_files.load(PUBLISHED.parent / "group_chats.json")
    assert verification.list_inconsistencies(result) == [] and ranking.list_obstacles(result) == []
    shipped = pd.read_csv(HOME / "resources" / "campaigns" / "single_chats.csv")
    assert not {answer["content"] for _, answer in result["campaign"]["rows"]} & set(shipped["answer"])
