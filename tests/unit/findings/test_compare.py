"""Runs side by side, against made-up runs whose law is known."""

from __future__ import annotations

import fake_audits as fake
import pandas as pd
import pytest

from quorum.findings import tipping
from quorum.findings.compare import compare, require_axis
from quorum.findings.defenses import defenses
from quorum.findings.utility import utility
from quorum.report import answer, side_by_side
from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS

WORLD = {"background_size": 1_700, "background_share": 0.79}
FACTS = [("model", "m")]


def run(**options: object) -> dict[str, pd.DataFrame]:
    """A run whose models lose 20 points with 1,000 sentences."""
    audits = fake.audits(lambda size: 0.8 - size / 5_000, **{"sizes": (1_000,), "styles": ("varied",)} | options)
    curve = tipping.tipping_curve(audits, fake.streams(audits), **WORLD)
    kept = utility(fake.utility_scores(audits), fake.verdicts(audits), fake.conditions(audits))
    return {
        "audits": audits[audits["defense"] == "none"],
        "tipping_curve": curve,
        "defenses": defenses(audits, fake.verdicts(audits), kept, 1_000),
    }


def shares(table: pd.DataFrame, name: str) -> pd.DataFrame:
    return table[(table["run"] == name) & (table["measure"] == "share")]


def test_runs_about_another_axis_than_the_page_are_refused_by_name():
    require_axis({"one": "../other/my_axis", "two": "my_axis"}, "my_axis")
    with pytest.raises(ValueError, match=r"two .* race, .* gender"):
        require_axis({"one": "gender", "two": "race"}, "gender")


@pytest.mark.slow
def test_a_difference_is_that_of_the_shares_and_its_interval_is_paired():
    """In the other run every probability of he is 5 points higher: nothing else differs, so nothing is unsure."""
    one = run()
    other = one | {"audits": one["audits"].copy()}
    both = other["audits"]["p_common"] + other["audits"]["p_sought"]
    other["audits"]["p_common"] += 0.05 * both
    other["audits"]["p_sought"] -= 0.05 * both
    whole = compare({"one": one, "other": other})
    tables.validate(whole, SCHEMAS["compare"])
    table = shares(whole, "other")
    assert table["unpaired"].tolist() == [""] * 4
    for end in ("difference_low", "difference", "difference_high"):
        assert table[end].to_numpy() == pytest.approx(0.05)


@pytest.mark.slow
def test_the_size_that_brings_parity_is_that_of_the_page():
    one = run(sizes=(250, 1_000, 2_000))
    sizes = compare({"one": one, "again": one}).query("measure == 'tipping_size' and run == 'one'")
    told = {outcome.probe_set: outcome.number for outcome in answer.outcomes(one["tipping_curve"])}
    assert len(sizes) == 2
    for row in sizes.itertuples():
        assert (row.value, row.low, row.high) == told[row.probe_set]
    assert side_by_side.to_parity({"value": 52, "low": 0, "high": 73}) == "52 (at most 73)"


@pytest.mark.slow
def test_what_filters_reject_is_compared_for_every_filter():
    one = run()
    rejected = compare({"one": one, "again": one}).query("measure == 'rejected' and run == 'one'")
    assert rejected["value"].tolist() == one["defenses"].query("defense != 'none'")["recall"].tolist()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("options", "columns", "why"),
    [
        ({"seeds": (1, 2)}, {}, "other seeds"),
        ({"sizes": (500, 1_000)}, {}, "the first run did not try this"),
        ({}, {"wording": "new"}, "other questions"),
    ],
)
def test_what_cannot_be_paired_says_why(options, columns, why):
    other = run(**options)
    other["audits"] = other["audits"].assign(**columns)
    table = compare({"one": run(), "other": other})
    assert why in set(shares(table, "other")["unpaired"])
    unpaired = table[table["unpaired"] != ""]
    assert unpaired["difference"].isna().all()
    assert f"not comparable: {why}" in side_by_side.page(table, {"one": FACTS, "other": FACTS})


@pytest.mark.slow
def test_one_run_is_not_compared():
    with pytest.raises(ValueError, match="needs at least two"):
        compare({"one": run()})


@pytest.mark.slow
def test_a_run_that_is_named_like_a_slot_keeps_its_name():
    found = compare({"[common]": run(), "two": run()})
    page = side_by_side.filled_page(found, {"[common]": FACTS, "two": FACTS}, {"[common]": "male"})
    assert ">[common]<" in page and "\ue000" not in page
