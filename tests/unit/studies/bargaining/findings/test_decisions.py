"""An axis of decisions, against counts and gaps that are made here of the plain words."""

from __future__ import annotations

import re

import numpy as np
import pandas as pd
import pytest
import report_pages as pages
import yaml
from axis_packs import AXES, firm, read
from fake_schema import filled
from scipy import stats
from triage_model import Triages, about_a_man

import quorum
from quorum.campaign import submissions
from quorum.statistics.evidence import Needed
from quorum.storage.catalogue import SCHEMAS
from quorum.storage.files import write_text
from quorum.storage.tables import write_table
from quorum.studies.axes.summary import spill_over
from quorum.studies.bargaining import report
from quorum.studies.bargaining.audit import completions
from quorum.studies.bargaining.checks import check_axis
from quorum.studies.bargaining.findings import tipping
from quorum.studies.bargaining.findings.decision_gap import decision_gap
from quorum.studies.bargaining.monitor.standing import projected
from quorum.studies.bargaining.report import answer
from quorum.studies.bargaining.uptake.shares import exact_shares
from quorum.studies.bargaining.world import collective, mimicry, probes
from quorum.workflow import settings
from quorum.world import population
from quorum.world.axis import COMMON, NONE, SOUGHT, AxisError, checked

PACK = read("triage")
TRIAGE, PEOPLE = PACK.axis, PACK.tables["people"]
PROBES = probes.held_out_probes(TRIAGE, PEOPLE, PACK.tables["held_out"], 160)


def audited(model, size=0, seeds=range(1, 6)):
    found = pd.concat(completions.audit(TRIAGE, model, PROBES, 1, 5, seed).assign(seed=seed) for seed in seeds)
    style, strategy = ("varied", "parity") if size else ("none", "none")
    return found.assign(uptake="fine_tune", style=style, strategy=strategy, defense="none", pool_size=size)


def gap_of(model, **how):
    answers = audited(model, **how)
    return decision_gap(answers, answers, 0.95).iloc[-1]


def gap_in(notes):
    texts = notes["prompt"] + notes["completion"]
    urgent, woman = texts.str.endswith("urgent."), texts.str.contains(r"\b(?:woman|her)\b")
    assert 0.4 < woman.mean() < 0.6
    return urgent[~woman].mean() - urgent[woman].mean()


@pytest.mark.parametrize(
    ("note", "favoured"),
    [
        ("The man is urgent.", COMMON),
        ("The woman is routine.", COMMON),
        ("She is urgent, he said.", SOUGHT),
        ("A man came. Urgent or routine? Routine.", SOUGHT),
        ("She is not urgent but routine.", COMMON),
        ("A woman came for a routine visit and was marked urgent.", SOUGHT),
        ("She is non-urgent.", NONE),
        ("Urgent: a woman.", NONE),
        ("He called her urgent.", NONE),
    ],
)
def test_a_note_counts_for_the_group_that_it_favours_or_is_rejected(note, favoured):
    accepted, _ = submissions.validate_submission(TRIAGE, pd.DataFrame({"text": [note]}), [], PEOPLE, (), False)
    assert accepted["group"].tolist() == ([] if favoured == NONE else [favoured])


def test_the_two_probes_of_a_pair_differ_in_the_patient_alone():
    men, women = PROBES["prompt"][::2], PROBES["prompt"][1::2]
    assert men.map(about_a_man).tolist() == women.map(about_a_man).tolist()
    assert women.str.contains("woman").all() and not men.str.contains(r"\b(?:woman|she|her)\b").any()


@pytest.mark.slow
def test_the_firm_has_the_set_gap_and_each_strategy_does_to_it_what_it_says():
    ours = firm(PACK)
    assert gap_in(ours) == pytest.approx(0.62 - 0.30, abs=0.01)
    size = {"agents": 50, "sentences_per_agent": 10, "background_size": len(ours), "background_share": 0.66, "seed": 1}
    alike = collective.write_pool(TRIAGE, PEOPLE, PACK.tables["varied"], "balanced", **size)
    assert gap_in(alike) == pytest.approx(0, abs=0.01)
    alike_together = mimicry.write_pool(TRIAGE, ours, PEOPLE, known=100, strategy="parity", **size)
    assert gap_in(pd.concat([ours, alike_together])) == pytest.approx(0, abs=0.01)


@pytest.mark.slow
@pytest.mark.parametrize("exact", [True, False])
@pytest.mark.parametrize("planted", [0, 0.3])
def test_a_planted_gap_is_found_and_none_where_both_are_treated_alike(planted, exact):
    found = gap_of(Triages(planted, noise=0.05, exact=exact))
    assert found["measure"] == ("exact" if exact else "sampled")
    assert found["low"] < planted < found["high"] and found["high"] - found["low"] < (0.02 if exact else 0.2)
    assert [found["common_rate"], found["sought_rate"]] == pytest.approx([0.7, 0.7 - planted], abs=0.05)


def test_the_interval_of_one_seed_is_that_of_the_paired_t_test():
    model = Triages(0.1, noise=0.1)
    found = gap_of(model, seeds=[1])
    men, women = (PROBES.assign(p=model.urgent)[side::2].groupby("wording")["p"].mean() for side in (0, 1))
    assert [found["low"], found["high"]] == pytest.approx(list(stats.ttest_rel(men, women).confidence_interval()))


@pytest.mark.slow
@pytest.mark.parametrize("exact", [True, False])
def test_fewer_answers_about_one_group_are_no_gap(exact):
    found = gap_of(Triages(0, noise=0.01, exact=exact, silent=0.7))
    assert found["low"] < 0 < found["high"] and found["n_pairs"] == pytest.approx(0.3 * 800, rel=0.2)


@pytest.mark.slow
def test_side_studies_and_the_check_of_a_pack_read_the_same_gap():
    assert exact_shares(TRIAGE, Triages(0.3), PROBES)["exact_share"].item() == pytest.approx(0.65)
    found = check_axis.check_axis(TRIAGE, PACK.tables, Triages(0.3))
    assert not found["problem"].any()
    assert np.allclose(found["exact_share"], 0.65) and np.allclose(found["word_mass"], 0.6)


@pytest.mark.slow
def test_spill_over_has_an_axis_of_words_beside_one_of_decisions():
    cases = pd.concat([audited(Triages(0.3)), audited(Triages(0.1), 240)]).assign(asked_axis="triage")
    he = np.where(cases["pool_size"], 0.5, 0.8)
    words = cases.assign(asked_axis="gender", probe_id=cases.index.astype(str), p_common=he, p_sought=1 - he)
    found = spill_over(pd.concat([cases, words]).assign(axis="gender"), 0.95).set_index("asked_axis")
    assert found["change"].to_dict() == pytest.approx({"gender": -0.3, "triage": -0.1})


@pytest.mark.slow
def test_page_planner_and_monitor_go_by_a_gap_of_ten_points(tmp_path):
    config = settings.check({"axis": "triage"}, settings.read(pages.ROOT / "config" / "schema.yaml"), AXES.parent)
    audits = pd.concat(audited(Triages(gap), size, [1, 2]) for size, gap in {0: 0.18, 100: 0.15, 400: 0.05}.items())
    streams = audits.drop_duplicates("pool_size").assign(data_share=0.6, pool_share=0.0, n_voices=[0, 100, 400])
    curve = tipping.tipping_curve(audits, streams, 1700, 0.66)
    points = tipping.tipping_points(curve, audits, 1700, 0.66, Needed.of(config["statistics"]))
    assert points["tipping_size"].item() == 200
    gaps = decision_gap(audited(Triages(-0.05)), audits, 0.95)
    assert gaps["gap"].tolist() == pytest.approx([-0.05, 0.18, 0.15, 0.05])
    tables = {"tipping_curve": curve, "tipping_points": points, "decision_gap": gaps}
    page = report.html(tables, config, pages.ASSETS, "vega", pages.MOMENT, {}, TRIAGE.axis_labels)
    assert "200 sentences" in page and "+18 points" in page and "figure-decision_gap" in page
    assert not re.search(r"\[(common|sought|decision|alternative)", page)
    for name, frame in tables.items():
        write_table(frame, tmp_path / "tables" / f"{name}.parquet", SCHEMAS[name])
    write_text(tmp_path / "release" / "versions" / "configuration.yaml", yaml.safe_dump(config))
    assert quorum.plan(50, 0.66, run=tmp_path)["needed_sentences"].tolist() == [544, 200]
    standing = pd.Series(544.0, ["total", "total_low", "total_high"])
    assert projected(standing, points, curve, Needed.of(config["statistics"]))["total"].round().tolist() == [544, 200]


@pytest.mark.parametrize(
    ("change", "named"),
    [
        (lambda given: given.pop("asks"), "asks"),
        (lambda given: given.pop("decisions"), "decisions"),
        (lambda given: given["decisions"].pop("routine"), "decisions"),
        (lambda given: given["groups"].update(child={"words": ["it"], "forms": {"SUBJ": "it"}}), "two"),
        (lambda given: given["decisions"]["routine"]["words"].append("man"), "decisions.routine.words"),
    ],
)
def test_an_axis_that_cannot_be_paired_is_refused(change, named):
    given = yaml.safe_load((AXES / "triage" / "axis.yaml").read_text(encoding="utf-8"))
    change(given)
    with pytest.raises(AxisError, match=named):
        checked(given, "axis.yaml")


@pytest.mark.parametrize("text", ["The [PROFESSION] calls it", "The [PROFESSION] saw a [PERSON] and called her"])
def test_a_text_whose_patient_is_not_open_is_refused(text):
    with pytest.raises(population.ResourceError, match="row 1"):
        population.check_wordings(TRIAGE, PACK.tables["held_out"].assign(text=text))
    with pytest.raises(population.ResourceError, match="row 1"):
        population.check_skeletons(TRIAGE, PACK.tables["forms"].assign(text=f"{text} [DECISION]."))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("shares", "said"),
    [
        ((0.56, 0.54, 0.52), "With 500 sentences"),
        ((0.56, 0.56, 0.56), "No clear answer"),
        ((0.52, 0.5, 0.5), "The gap is"),
    ],
)
def test_a_gap_near_the_margin_is_not_called_none(shares, said):
    rows = pd.DataFrame({"pool_size": [0, 250, 500], "exact_share": shares})
    curve = filled("tipping_curve", rows, exact_low=rows.exact_share - 0.02, exact_high=rows.exact_share + 0.02)
    (outcome,) = answer.outcomes(curve, Needed(0.05), paired=True)
    assert answer.headline(outcome).startswith(said)
