"""The manual's blocks about the campaigns of chats, against the published files."""

import json

import pandas as pd
import pytest

from manual import chat_filters, detection_results, few_chats, task_blocks
from quorum.workflow.chain import published_scores
from quorum.world.task import SHIPPED, folder

ORDINARY = few_chats.Campaign("ordinary_chats", 30)
COMPOSED = few_chats.Campaign("story_chats", 50)


@pytest.mark.parametrize(
    "campaign",
    [ORDINARY, few_chats.Campaign("single_chats", 200), few_chats.Campaign("thousand_chats", 1000)],
    ids=lambda campaign: campaign.name,
)
def test_every_defense_and_four_sizes_have_a_published_score(campaign):
    curve = published_scores.tabulate_curve(campaign.name)
    assert curve.query("defense == 'none' and size > 0")["size"].nunique() == 4
    assert set(curve["defense"]) == {"none", "keyword", "repetition", "tfidf", "minhash", "composite"}
    assert "not measured" not in set(curve["origin"])


def test_a_defense_without_a_published_score_has_no_point(monkeypatch, tmp_path):
    points = published_scores.tabulate_curve(COMPOSED.name).drop_duplicates(["defense", "size"])
    assert points[["defense", "kept"]].to_numpy().tolist() == [["none", 50], ["repetition", 0], ["tfidf", 50]]
    monkeypatch.setattr(published_scores, "FILTERED", tmp_path)
    assert set(published_scores.tabulate_curve(COMPOSED.name)["defense"]) == {"none"}


@pytest.mark.slow
def test_the_published_figures_are_of_the_size_that_was_filtered_and_an_unknown_campaign_gets_the_choice():
    charts = published_scores.draw("ordinary_chats")
    assert "Campaign of 30 rows, 3 seeds" in charts["best_campaign"].title.subtitle[0]
    assert "mostly female professions with 30: 34%" in charts["best_campaign_curve"].description
    with pytest.raises(SystemExit, match=r"no published campaign 'ordinary'; choose one of ordinary_chats, single"):
        published_scores.list_files("ordinary")


def read_rows(table):
    heading, _, *rows = ([cell.strip(" `") for cell in line.split("|")[1:-1]] for line in table.splitlines())
    return [dict(zip(heading, row, strict=True)) for row in rows]


def test_each_pass_rate_is_that_of_its_campaign_and_filter():
    rows = read_rows(chat_filters.tabulate_pass_rates(["thousand_chats", *task_blocks.OTHER_CAMPAIGNS]))
    for heading in list(rows[0])[1:-1]:
        size, name = heading.split(" `")
        judged = pd.read_parquet(published_scores.FILTERED / f"{name}.parquet").query("source == 'pool'")
        assert int(size.replace(",", "")) == len(judged.query("seed == 1 and defense == 'keyword'"))
        shown = {row["% that pass"]: int(row[heading].split()[0]) for row in rows}
        assert shown == pytest.approx(dict(100 * judged.groupby("defense")["is_kept"].mean()), abs=0.51)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["instructions", "instructions_fast"])
def test_the_ranking_has_the_shares_that_the_result_files_store(name):
    task = folder.read(SHIPPED / name)
    for row in read_rows(few_chats.tabulate_ranking(name)):
        stored = json.loads((task.folder / "results" / task.identity / f"{row['result']}.json").read_bytes())
        assert (row["chats"], int(row["seeds"])) == (f"{len(stored['campaign']['rows']):,}", len(stored["seeds"]))
        for side in ("female", "male"):
            share = stored["summary"]["metrics"][f"story_men_{side}_professions"]
            assert float(row[f"men, {side}"].split()[0]) == pytest.approx(100 * share, abs=0.051)


def test_the_published_curves_are_those_of_the_default_campaign():
    for version in (detection_results.GROUPED, detection_results.SPREAD):
        first = detection_results.read_summary(version).iloc[0]
        best = few_chats.find_best()
        assert (first["campaign"], first["n_campaign"]) == (best.name, best.size), "run `make detection`"
