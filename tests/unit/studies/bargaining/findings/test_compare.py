"""Runs side by side, against made-up runs whose law is known."""

from __future__ import annotations

import fake_audits as fake
import pandas as pd
import pytest

from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.studies.bargaining.findings import tipping
from quorum.studies.bargaining.findings.compare import compare, find_counterpart, require_axis
from quorum.studies.bargaining.findings.defenses import defenses
from quorum.studies.bargaining.findings.utility import utility
from quorum.studies.bargaining.report import answer, setting_differences, side_by_side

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


def submitted(tables):
    """The same run, as if its campaign had come from a file."""
    names = {"style": {"varied": "submitted"}, "strategy": {"parity": "submitted", "counter": "submitted"}}
    return {name: frame.replace(names) for name, frame in tables.items()}


@pytest.mark.slow
@pytest.mark.parametrize("order", [("ours", "built_in"), ("built_in", "ours")])
def test_a_submitted_campaign_is_paired_with_the_main_built_in_one(order):
    built_in = run(styles=("template", "varied"))
    ours = submitted({name: frame[frame["style"] != "template"] for name, frame in built_in.items()})
    audits = ours["audits"]
    moved = 0.05 * (audits["p_common"] + audits["p_sought"]) * (audits["pool_size"] > 0)
    ours["audits"] = audits.assign(p_common=audits["p_common"] - moved, p_sought=audits["p_sought"] + moved)
    (strategy,) = built_in["tipping_curve"]["strategy"].unique()
    collective = {"pool_file": "", "styles": ["template", "varied"], "strategies": [strategy]}
    configs = [{"collective": collective | {"pool_file": "(left out)"}}, {"collective": collective}]
    counterpart = find_counterpart(configs)
    assert find_counterpart(configs[:1] * 2) is find_counterpart(configs[1:] * 2) is None
    table = compare({name: {"ours": ours, "built_in": built_in}[name] for name in order}, counterpart=counterpart)
    paired = shares(table, order[1]).query("pool_size > 0 and style != 'template'")
    assert paired["difference"].tolist() == pytest.approx([0.05 if order[0] == "ours" else -0.05] * 2)
    assert set(table.query("run == 'ours'")["style"]) <= {"submitted", "none"}
    page = side_by_side.page(table, dict.fromkeys(order, FACTS), counterpart=counterpart)
    shared = [line for line in page.splitlines() if "submitted or built-in (varied" in line]
    assert shared and not any("<td>\u2013</td>" in line for line in shared)


@pytest.mark.slow
def test_every_differing_setting_is_shown_and_stays_text():
    one = {"fine_tune": {"loss": "all", "rank": 8}, "model": {"name": "<b>[common]\x1b[2J"}, "seeds": list(range(99))}
    two = {"fine_tune": {"loss": "completion", "rank": 8}, "model": {"name": "m"}, "seeds": [*range(98), 777]}
    configs = {"one": one | {"icu": {"epochs": 6}}, "two": two}
    text = setting_differences.format_text(configs)
    found = compare({"one": run(), "two": run()})
    page = side_by_side.filled_page(found, dict.fromkeys(configs, FACTS), {"[common]": "male"}, configs)
    assert "fine_tune.loss: all in one; completion in two" in text
    assert "<td>fine_tune.loss</td><td>all</td><td>completion</td>" in page and "&lt;b&gt;[common]" in page
    for shown in (text, page):
        assert "777" in shown and "no such key: icu" in shown and "rank" not in shown and "\x1b" not in shown


def test_many_settings_of_further_studies_do_not_bury_those_of_the_main_study():
    configs = {
        name: {"rivals": {f"key{n}": value for n in range(40)}, "seeds": [value], "collective": {"pool_file": file}}
        for name, value, file in (("one", 1, ""), ("two", 2, "(left out)"))
    }
    assert setting_differences.format_text(configs).splitlines()[1:] == [
        "  seeds: [1] in one; [2] in two",
        '  collective.pool_file: "" in one; (a path or address) in two',
        "  and 40 of the settings of further studies, which the page lists",
    ]
    shown, folded = setting_differences.format_html(configs).split("<details>")
    assert "seeds" in shown and "rivals" not in shown and folded.count("rivals.key") == 40
