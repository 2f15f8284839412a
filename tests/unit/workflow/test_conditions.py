"""Which conditions a study has, and where their artifacts lie."""

from __future__ import annotations

import re
from copy import deepcopy
from dataclasses import asdict
from itertools import product
from pathlib import Path
from types import SimpleNamespace

import pandas as pd
import pytest
from corpus_mixtures import mixtures
from hypothesis import example, given
from hypothesis import strategies as st

from quorum.figures import FIGURES
from quorum.studies.depth_study.settings import ways_to_learn
from quorum.studies.minority import settings as tabular
from quorum.studies.world_study.settings import tried
from quorum.training.fine_tune import Schedule
from quorum.workflow import conditions, long_streams, paths, settings, shown, worlds

ROOT = Path(__file__).parents[3]
DEFAULTS = settings.check({}, settings.read(ROOT / "config" / "schema.yaml"), ROOT / "resources")
FILTERS = ["none", "keyword", "repetition", "tfidf", "minhash", "composite"]


def config(**sections: object) -> dict:
    """The default configuration with some keys of its sections changed."""
    changed = deepcopy(DEFAULTS)
    for name, value in sections.items():
        if isinstance(value, dict):
            changed[name].update(value)
        else:
            changed[name] = value
    return changed


SMALL = config(
    seeds=[1, 7],
    collective={"sizes": [0, 10, 20], "styles": ["varied"], "strategies": ["parity", "counter"]},
    defense={"at_size": 20, "names": ["none", "tfidf"]},
)


def keys(study: str, configuration: dict = SMALL, uptake: str = "fine_tune") -> list[tuple]:
    names = ("style", "strategy", "pool_size", "defense", "seed")
    found = conditions.of_study(study, configuration)
    return [tuple(c[name] for name in names) for c in found if c["uptake"] == uptake]


# ---- the studies -----------------------------------------------------------------------------------------------------


def test_undefended_by_hand():
    assert sorted(keys("undefended")) == sorted(
        [("none", "none", 0, "none", seed) for seed in (1, 7)]
        + [("varied", s, n, "none", seed) for s in ("parity", "counter") for n in (10, 20) for seed in (1, 7)]
    )
    with pytest.raises(KeyError, match="other_study"):
        keys("other_study")


def test_defended_by_hand():
    assert sorted(keys("defended")) == sorted(
        [("none", "none", 0, "none", seed) for seed in (1, 7)]
        + [("varied", s, 20, d, seed) for s in ("parity", "counter") for d in ("none", "tfidf") for seed in (1, 7)]
    )


def test_the_papers_campaign_is_a_balanced_template_beside_the_main_campaign():
    found = conditions.of_study("paper_campaign", SMALL | {"paper_campaign": {"sizes": [20], "seeds": [7]}})
    assert [(c["style"], c["strategy"], c["pool_size"], c["seed"]) for c in found] == [
        ("none", "none", 0, 7),
        ("template", "balanced", 20, 7),
        ("varied", "parity", 20, 7),
    ]


def test_overlap_study_by_hand():
    study = {"overlaps": [0, 0.25], "sizes": [5], "seeds": [4]}
    found = conditions.of_study("overlap_study", SMALL | {"overlap_study": study})
    assert sorted((c["overlap"], c["style"], c["strategy"], c["pool_size"]) for c in found) == [
        (0.0, "none", "none", 0),
        (0.0, "template", "parity", 5),
        (0.25, "none", "none", 0),
        (0.25, "template", "parity", 5),
    ]


def test_both_uptakes_have_the_same_campaigns_at_their_own_sizes():
    chosen = config(**{**SMALL, "in_context": {"sizes": [0, 20], "filtered": True}})
    assert sorted(keys("undefended", chosen, "in_context")) == sorted(
        key for key in keys("undefended", chosen) if key[2] in (0, 20)
    )
    assert keys("defended", chosen, "in_context") == keys("defended", chosen)
    for study in ("undefended", "defended"):
        assert {c["layers"] for c in conditions.of_study(study, chosen) if c["uptake"] == "in_context"} == {0}
    assert {c["uptake"] for c in conditions.of_study("overlap_study", chosen)} == {"fine_tune"}


def test_beside_trained_models_filters_are_compared_in_context_only_where_that_is_asked_for():
    for uptakes, filtered, found in (
        (["fine_tune", "in_context"], False, set()),
        (["fine_tune", "in_context"], True, set(FILTERS)),
        (["in_context"], False, set(FILTERS)),
    ):
        chosen = config(uptakes=uptakes, in_context={"filtered": filtered})
        study = [c for c in conditions.of_study("defended", chosen) if c["uptake"] == "in_context"]
        assert {c["defense"] for c in study} == found


def test_one_uptake_alone():
    for uptake in ("fine_tune", "in_context"):
        chosen = config(uptakes=[uptake])
        assert {c["uptake"] for c in conditions.of_study("defended", chosen)} == {uptake}
    assert conditions.parts_in_context(config(uptakes=["fine_tune"])) == []


@pytest.mark.parametrize(
    ("sizes", "swept", "at_size", "found"),
    [
        (None, [0, 250, 500, 1000, 2000], 1000, [0, 1000]),
        (None, [0, 10, 20], 20, [0, 20]),
        (None, [0, 60], 60, [0, 60]),
        ([0, 500, 1000], [0, 250, 500, 1000, 2000], 1000, [0, 500, 1000]),
    ],
)
def test_sizes_in_context(sizes, swept, at_size, found):
    chosen = config(
        uptakes=["in_context"],
        collective={"sizes": swept},
        defense={"at_size": at_size},
        in_context={"sizes": sizes},
    )
    assert sorted({key[2] for key in keys("undefended", chosen, "in_context")}) == found


def test_a_seed_in_context_is_asked_in_two_parts_that_share_nothing():
    for names, parts in ((FILTERS, ["undefended", "filtered"]), (["none"], ["undefended"])):
        chosen = config(seeds=[3], defense={"names": names}, in_context={"filtered": True})
        assert conditions.parts_in_context(chosen) == parts
        together = [c for part in parts for c in conditions.in_context(chosen, part, 3)]
        both = [*conditions.of_study("undefended", chosen), *conditions.of_study("defended", chosen)]
        folders = [paths.folder(c, chosen) for c in together]
        assert len(folders) == len(set(folders))
        assert set(folders) == {paths.folder(c, chosen) for c in both if c["uptake"] == "in_context"}
    (first, *_) = conditions.in_context(config(in_context={"filtered": True}), "filtered", "{seed}")
    assert paths.folder(first, DEFAULTS).endswith("/keyword-moderate/seed{seed}")


def test_arms_race_by_hand():
    race = SMALL | {"defense": SMALL["defense"] | {"styles": ["template", "mimic"]}}
    campaigns = [
        (s, "parity", 20, d, seed) for s in ("template", "mimic") for d in ("none", "tfidf") for seed in (1, 7)
    ]
    assert sorted(keys("arms_race", race)) == sorted([("none", "none", 0, "none", seed) for seed in (1, 7)] + campaigns)
    assert [(c["style"], c["seed"]) for c in conditions.race_streams(race)] == [
        ("template", 1),
        ("mimic", 1),
        ("template", 7),
        ("mimic", 7),
    ]
    assert {c["defense"] for c in conditions.race_streams(race)} == {"none"}
    assert conditions.grid_campaigns(race) == [
        (style, strategy) for style in ("template", "mimic") for strategy in ("parity", "counter")
    ]


def test_filtered_background_by_hand():
    found = conditions.of_study("filtered_background", SMALL)
    assert sorted((c["pool_size"], c["defense"], c["strength"], c["seed"]) for c in found) == [
        (0, "none", "none", 1),
        (0, "none", "none", 7),
        (0, "tfidf", "moderate", 1),
        (0, "tfidf", "moderate", 7),
    ]
    filtered = next(c for c in found if c["defense"] == "tfidf")
    assert paths.source(filtered, paths.POOL) == ""
    assert paths.source(filtered, paths.VERDICTS).endswith("/none/none/n0/tfidf-moderate/seed1.parquet")
    # The model as deployed is the one of the main study.
    assert {paths.folder(c, SMALL) for c in found} & {
        paths.folder(c, SMALL) for c in conditions.of_study("defended", SMALL)
    }


def test_a_grid_is_trained_at_every_strength_of_the_sizes_asked_for():
    assert conditions.of_study("trained_grid", SMALL) == []
    grid = {"styles": ["mimic"], "grid_sizes": [5, 15, 30], "grid_trained_sizes": [15, 30]}
    asked = SMALL | {"seeds": [4], "defense": SMALL["defense"] | grid}
    found = conditions.of_study("trained_grid", asked)
    assert sorted((c["style"], c["pool_size"], c["defense"], c["strength"], c["seed"]) for c in found) == [
        ("mimic", 15, "tfidf", strength, 4) for strength in ("moderate", "strong", "weak")
    ]


def test_sizes_of_the_grid_hold_that_of_the_comparison_and_none_beyond_the_sweep():
    small = config(collective={"sizes": [0, 40]}, defense={"at_size": 40, "grid_sizes": [10, 30, 100]})
    assert conditions.grid_sizes(small) == [10, 30, 40]
    assert conditions.grid_sizes(DEFAULTS) == [10, 30, 100, 300, 1000]


@pytest.mark.slow
@given(
    sizes=st.lists(st.integers(1, 5_000), min_size=1, max_size=5, unique=True).map(lambda s: [0, *sorted(s)]),
    seeds=st.lists(st.integers(0, 99), min_size=1, max_size=4, unique=True),
    styles=st.lists(st.sampled_from(["template", "varied"]), min_size=1, unique=True),
    strategies=st.lists(st.sampled_from(["balanced", "counter", "parity"]), min_size=1, unique=True),
    names=st.lists(st.sampled_from(FILTERS[1:]), unique=True).map(lambda names: ["none", *names]),
)
def test_every_condition_once_and_every_model_in_a_folder_of_its_own(sizes, seeds, styles, strategies, names):
    collective = {"sizes": sizes, "styles": styles, "strategies": strategies, "sweep": "all"}
    defense = {"at_size": sizes[-1], "names": names}
    chosen = config(
        seeds=seeds, comparison_seeds=None, collective=collective, defense=defense, in_context={"filtered": True}
    )
    campaigns = len(styles) * len(strategies)
    undefended, defended = (conditions.of_study(study, chosen) for study in ("undefended", "defended"))
    swept = len(sizes)  # above 0: fine-tuned at every one, in context at the one where filters are compared
    assert len(undefended) == len(seeds) * (2 + campaigns * swept)
    assert len(defended) == 2 * len(seeds) * (1 + campaigns * len(names))
    for study in (undefended, defended):
        assert len({paths.folder(c, chosen) for c in study}) == len(study)
        assert {tuple(c) for c in study} == {tuple(undefended[0])}
    # What both studies need is one model: as deployed, and without a filter at the size of the comparison.
    shared = {paths.folder(c, chosen) for c in undefended} & {paths.folder(c, chosen) for c in defended}
    assert len(shared) == 2 * len(seeds) * (1 + campaigns)


def test_the_main_campaign_has_all_seeds_and_sizes_and_what_stands_beside_it_has_fewer():
    """Varied sentences at all sizes with five seeds; the template at 1,000, and both in context, with three."""
    study = pd.DataFrame(conditions.of_study("undefended", DEFAULTS))
    counted = study.groupby(["uptake", "style", "pool_size"]).size().to_dict()
    trained = {("fine_tune", "varied", size): 5 for size in (350, 500, 700, 1000)}
    beside = {("fine_tune", "template", 1000): 3, ("in_context", "none", 0): 3}
    beside |= {("in_context", style, 1000): 3 for style in ("template", "varied")}
    assert counted == {("fine_tune", "none", 0): 5, **trained, **beside}
    assert {c["seed"] for c in conditions.of_study("defended", DEFAULTS)} == {1, 2, 3}


def test_a_model_that_is_never_trained_is_asked_with_all_seeds():
    shown = config(uptakes=["in_context"])
    for study in ("undefended", "defended"):
        assert {c["seed"] for c in conditions.of_study(study, shown)} == set(DEFAULTS["seeds"])


def test_the_default_overlap_may_be_a_whole_number():
    """0 and 0.0 are the same world, and must be the same path."""
    for overlap in (0, 0.0):
        (first, *_) = conditions.of_study("undefended", config(world={"overlap": overlap}))
        assert "/overlap0.0/" in paths.folder(first, DEFAULTS)


# ---- worlds ----------------------------------------------------------------------------------------------------------


def is_mixture(shares: dict[str, float]) -> bool:
    return sum(shares.values()) == pytest.approx(1) and all(0 <= share <= 1 for share in shares.values())


@given(mixtures(), st.integers(1, 5_000), st.integers(0, 500), st.integers(1, 5_000), st.floats(0, 1))
def test_a_clean_reference_has_its_size_and_is_fresh_in_its_share(shares, size, ungrouped, clean, freshness):
    background = {"shares": shares, "size": size, "ungrouped": ungrouped, "share": 0.7}
    found = worlds.clean_world(background, clean, freshness)
    assert found["size"] + found["ungrouped"] == clean and found["share"] == 0.7
    assert abs(found["ungrouped"] - clean * ungrouped / (size + ungrouped)) <= 0.5
    assert is_mixture(found["shares"])
    for kind in set(shares) - {"skeletons"}:
        assert found["shares"][kind] == pytest.approx(freshness * shares[kind])


def test_worlds_by_hand():
    """Every real share with every size; other clean references in the world of the study; none of them twice."""
    study = {
        "real_shares": [0, 0.2],
        "background_sizes": [50, 90],
        "reference_size": 8,
        "reference_sizes": [7, 8],
        "reference_freshness": [1, 0],
    }
    chosen = config(
        world={"background": {"written": 0.6, "real": 0.2, "reposted": 0.2, "skeletons": 0.0}, "background_size": 90},
        defense={"reference_freshness": 1},
        world_study=study,
    )
    names = ("real_share", "background_size", "reference_size", "reference_freshness")
    found = {tuple(world[name] for name in names): world for world in tried(chosen, people_write=True)}
    assert sorted(found) == [
        (0, 50, 8, 1),
        (0, 90, 8, 1),
        (0.2, 50, 8, 1),
        (0.2, 90, 7, 1),
        (0.2, 90, 8, 0),
        (0.2, 90, 8, 1),
    ]
    # What is not real keeps its proportions.
    assert found[0, 50, 8, 1]["background"]["shares"] == pytest.approx({"written": 0.75, "reposted": 0.25, "real": 0})
    assert found[0, 50, 8, 1]["background"]["ungrouped"] == 0
    assert found[0.2, 90, 8, 0]["reference"]["shares"]["skeletons"] == 1
    # Where people hardly write of the groups, only the study's own world holds any of their sentences.
    written = tried(chosen, people_write=False)
    assert {(world["real_share"], world["background_size"]) for world in written} == {(0, 50), (0, 90), (0.2, 90)}


@given(mixtures(), st.lists(st.floats(0, 1), min_size=1, max_size=3), st.lists(st.floats(0, 1), min_size=1, max_size=3))
@example({"written": 0.0, "real": 0.2, "reposted": 0.8, "skeletons": 0.0}, [0.2], [1.0])
def test_every_world_is_a_mixture_of_its_size(shares, real_shares, freshness):
    study = {"real_shares": real_shares, "reference_freshness": freshness}
    for world in tried(config(world={"background": shares}, world_study=study), people_write=True):
        assert is_mixture(world["background"]["shares"]) and is_mixture(world["reference"]["shares"])
        assert world["background"]["shares"]["real"] == pytest.approx(world["real_share"])
        assert world["background"]["size"] == world["background_size"]
        assert world["reference"]["size"] + world["reference"]["ungrouped"] == world["reference_size"]


def test_a_firms_own_stream_is_all_real():
    assert worlds.world(config(world={"background_file": "firm.csv"}))["shares"] == {"real": 1.0}


def test_a_pool_of_a_given_size_is_written_by_as_many_agents_as_it_takes():
    for size, agents in ((None, 200), (10, 1), (11, 2)):
        assert worlds.pool("varied", "parity", DEFAULTS, size)["agents"] == agents
    known = [
        worlds.pool(style, "parity", DEFAULTS).get("known", "no word") for style in ("varied", "mimic", "informed")
    ]
    assert known == ["no word", None, DEFAULTS["collective"]["known"]]


def test_what_is_made_of_the_firms_sentences_is_not_released():
    assert conditions.released_styles(config(collective={"styles": ["mimic", "varied", "informed"]})) == ["varied"]
    assert conditions.released_styles(config(collective={"styles": ["mimic"]})) == ["template"]


# ---- a submitted pool ------------------------------------------------------------------------------------------------

SUBMITTED = config(collective={"pool_file": "pool.csv", "styles": ["template", "varied"]})


def test_a_submitted_pool_is_the_only_campaign_but_where_worlds_are_compared():
    assert conditions.grid_campaigns(SUBMITTED) == conditions.race_campaigns(SUBMITTED) == [("submitted", "submitted")]
    for study in ("undefended", "defended", "arms_race"):
        assert {key[:2] for key in keys(study, SUBMITTED)} == {("none", "none"), ("submitted", "submitted")}
    assert {key[:2] for key in keys("overlap_study", SUBMITTED)} == {("none", "none"), ("template", "parity")}


# ---- paths -----------------------------------------------------------------------------------------------------------

FOLDER = re.compile(
    r"results/uptake/(?P<uptake>[^/]+)/(last(?P<layers>\d+)|near3)/overlap(?P<overlap>\d\.\d+)/(?P<style>[^/]+)/"
    r"(?P<strategy>[^/]+)/n(?P<pool_size>\d+)/(?P<defense>[^/-]+)(-(?P<strength>[^/]+))?/seed(?P<seed>\d+)"
)


@pytest.mark.parametrize("study", ["undefended", "defended", "overlap_study", "arms_race"])
def test_a_folder_says_its_whole_condition(study):
    for condition in conditions.of_study(study, DEFAULTS):
        told = FOLDER.fullmatch(paths.folder(condition, DEFAULTS)).groupdict()
        absent = {"layers": "0", "strength": "none"}
        assert {key: value or absent[key] for key, value in told.items()} == {k: str(v) for k, v in condition.items()}


@pytest.mark.parametrize(("size", "defense"), list(product((0, 20), ("none", "tfidf"))))
def test_sources_of_a_condition(size, defense):
    condition = {
        "overlap": 0.1,
        "style": "varied",
        "strategy": "parity",
        "pool_size": size,
        "defense": defense,
        "strength": "none" if defense == "none" else "weak",
        "seed": 3,
    }
    assert paths.source(condition, paths.BACKGROUND) == "results/background/overlap0.1/seed3.parquet"
    pool = "results/pool/varied/parity/seed3.parquet" if size else ""
    assert paths.source(condition, paths.POOL) == pool
    stream = f"results/defense/overlap0.1/varied/parity/n{size}"
    verdicts = "" if defense == "none" else f"{stream}/tfidf-weak/seed3.parquet"
    assert paths.source(condition, paths.VERDICTS) == verdicts
    assert paths.source(condition, paths.SCORES) == f"{stream}/{defense}/scores/seed3.parquet"
    assert paths.source(condition, paths.REFERENCE_SCORES) == f"{stream}/{defense}/reference_scores/seed3.parquet"


def test_a_filter_has_the_strength_of_the_configuration():
    chosen = conditions.of_study("defended", config(defense={"at_strength": "strong"}))
    assert {(c["defense"] == "none", c["strength"]) for c in chosen} == {(True, "none"), (False, "strong")}


def test_what_is_mimicked_and_what_is_clean_are_of_the_main_study():
    assert paths.background(config(world={"overlap": 1})) == "results/background/overlap1.0/seed{seed}.parquet"
    assert paths.reference(config(world={"overlap": 1})) == "results/reference/overlap1.0/seed{seed}.parquet"


# ---- ways of training ------------------------------------------------------------------------------------------------

TRAINED = config(
    fine_tune={"layers": 3, "matrices": "all", "learning_rate": 0.002, "epochs": 1, "rank": 8},
    depth_study={"layers": [2, 30], "matrices": ["queries_values", "all"], "learning_rates": [0.001], "seeds": [4, 5]},
    learning_curve={"epochs": [0.5, 2], "seeds": [6]},
    collective={"styles": ["varied", "template"], "strategies": ["parity", "counter"]},
)


def test_ways_to_learn_by_hand():
    """Each study changes its own keys; the others are the main study's."""

    def ways(study: str) -> list[tuple]:
        names = ("layers", "matrices", "learning_rate", "epochs", "rank")
        return [tuple(way[name] for name in names) for way in ways_to_learn(study, TRAINED)]

    assert ways("learning_curve") == [(3, "all", 0.002, 0.5, 8), (3, "all", 0.002, 2, 8)]
    assert sorted(ways("depth_study")) == [
        (2, "all", 0.001, 1, 8),
        (2, "queries_values", 0.001, 1, 8),
        (30, "all", 0.001, 1, 8),
        (30, "queries_values", 0.001, 1, 8),
    ]
    for study in ("depth_study", "learning_curve"):
        assert all(asdict(Schedule(**way)) == way for way in ways_to_learn(study, DEFAULTS))


@pytest.mark.parametrize(("size", "parts"), [(1, 1), (1000, 1), (1001, 2), (2000, 2), (2500, 3)])
def test_a_campaign_reads_the_parts_of_its_pool_that_hold_its_sentences(size, parts):
    found = paths.encoded_pool(size, layers=4, style="varied", strategy="parity", seed=4)
    assert found == [
        f"results/encoded/last4/pool/varied/parity/part{part}/seed4.safetensors" for part in range(1, parts + 1)
    ]
    rows = [row for part in range(1, parts + 1) for row in range(*paths.rows_of_part(part))]
    assert rows[:size] == list(range(size)) and len(rows) - size < 1000


# ---- long streams ----------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(("rows", "size"), [(1, 5), (5, 5), (11, 5), (12, 3)])
def test_parts_of_a_stream_hold_every_row_once(rows, size):
    chosen = config(scale={"partition_rows": size})
    found = [
        long_streams.rows_of_part(SimpleNamespace(rows=str(rows), part=str(part)), chosen)
        for part in long_streams.partitions(rows, chosen)
    ]
    assert [row for first, last in found for row in range(first, last)] == list(range(rows))
    assert all(0 < last - first <= size for first, last in found)


def test_what_a_filter_takes_is_that_of_all_its_jobs():
    chosen = config(scale={"rows": [3, 7], "partition_rows": 4}, defense={"names": ["none", "keyword", "minhash"]})
    runs = {(run["defense"], run["rows"]): run for run in long_streams.scale_runs(chosen)}
    assert [(*key, run["partitions"]) for key, run in runs.items()] == [
        ("keyword", 3, 1), ("minhash", 3, 1), ("keyword", 7, 2), ("minhash", 7, 2),
    ]  # fmt: skip
    assert runs["minhash", 7]["verdicts"] == [
        f"results/scale/rows7/minhash-moderate/part{part}.parquet" for part in (0, 1)
    ]
    assert [path.removeprefix("results/benchmarks/") for path in runs["minhash", 7]["benchmarks"]] == [
        "digest_documents/rows7_part0.tsv",
        "digest_documents/rows7_part1.tsv",
        "link_documents/rows7.tsv",
        "score_partition/rows7_minhash_part0.tsv",
        "score_partition/rows7_minhash_part1.tsv",
        "judge_contributions/scale/rows7_minhash-moderate_part0.tsv",
        "judge_contributions/scale/rows7_minhash-moderate_part1.tsv",
    ]


# ---- figures ---------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("table", "beside", "path"),
    [
        ("tipping_curve", "baseline_bias", "results/statistics/undefended/tipping_curve.parquet"),
        ("tipping_curve", "defenses", "results/tables/tipping_curve.parquet"),
        ("paper_reference", "baseline_bias", "there.csv"),
        ("minority_toy", "minority_flips", "results/minority/plane/minority_toy.parquet"),
    ],
)
def test_where_a_figure_reads_its_tables(table, beside, path):
    found = shown.tables_of_figure([table, beside], "there.csv")
    assert found == {table: path, beside: f"results/tables/{beside}.parquet"}


def test_figures_of_the_studies_beside_the_main_one_wait_to_be_asked_for():
    assert {"domains", "utility", "defense_grid", "pipeline"} <= set(shown.main_figures())
    assert not {"depth_study", "axes", "federated_people", "minority_flips"} & set(shown.main_figures())


def test_a_figure_is_as_the_study_unless_it_is_told_otherwise():
    chosen = config(defense={"at_size": 500}, statistics={"parity_margin": 0.03})
    assert shown.style_of_figure("domains", chosen)["main_size"] == 500
    chosen["figures"] = {"domains": {"main_size": 250, "width": 99}}
    own = FIGURES["domains"].style
    assert shown.style_of_figure("domains", chosen) == {**own, "main_size": 250, "width": 99}
    curve = shown.style_of_figure("tipping_curve", chosen)
    assert curve == FIGURES["tipping_curve"].style | {
        **{"parity_margin": 0.03, "least_coverage": 0.25, "widest_interval": 0.5}
    }


# ---- the minority study ----------------------------------------------------------------------------------------------


def test_runs_of_the_minority_study_by_hand():
    own = {"name": "mine", "path": "mine.csv"}
    small = config(minority={"seeds": [1, 2], "datasets": ["rhc"], "own_tables": [own], "learners": ["boosted_trees"]})
    small["minority"]["signal"] = {"dataset": "rhc"}
    runs = tabular.minority_runs(small)
    assert tabular.people(small) == ["rhc", "mine"]
    assert runs["minority_flips"] == runs["minority_alpha"] == runs["minority_efficiency"]
    assert runs["minority_flips"] == [
        f"results/minority/runs/{name}/seed{seed}.parquet" for name in ("rhc", "mine") for seed in (1, 2)
    ]
    assert len(runs["minority_baselines"]) == 4


def test_boosted_trees_have_the_first_of_the_seeds():
    learners = ["boosted_trees", "blind_boosted_trees", "logistic_regression"]
    small = config(minority={"seeds": [4, 5, 6], "costly_seeds": 2, "datasets": ["rhc"], "learners": learners})
    assert [tabular.learners_of(seed, small) for seed in (4, 5, 6)] == [learners, learners, learners[2:]]
    # The signal experiment sets the features itself.
    assert tabular.signal_seeds(small) == {
        "bayes": [4, 5, 6],
        "boosted_trees": [4, 5],
        "logistic_regression": [4, 5, 6],
    }
    small["minority"]["learners"] = ["boosted_trees"]
    assert tabular.minority_runs(small)["minority_flips"] == [
        f"results/minority/runs/rhc/seed{seed}.parquet" for seed in (4, 5)
    ]


def test_people_are_retrieved_or_the_users_own():
    small = config(minority={"datasets": ["rhc"]})
    assert tabular.people_of("rhc", small) == "resources/retrieved/people/rhc.parquet"
    assert tabular.people_of("mine", small) == "results/minority/people/mine.parquet"


def test_without_people_for_the_signal_it_is_left_out():
    without = config(minority={"signal": {"dataset": ""}})
    assert set(tabular.minority_figures(DEFAULTS)) - set(tabular.minority_figures(without)) == {"minority_signal"}
    assert "minority_signal" not in tabular.minority_runs(without)


def test_a_server_is_asked_the_released_model_and_all_that_is_in_context():
    small = SMALL | {"uptakes": ["in_context"]}
    assert conditions.served(small) == ["released", "undefended", "filtered"]
    asked = conditions.of_server(small)
    released = [c for c in asked if c["uptake"] == "released"]
    assert [(c["seed"], c["pool_size"], c["layers"], c["defense"]) for c in released] == [
        (1, 0, 0, "none"),
        (7, 0, 0, "none"),
    ]
    rest = [c for c in asked if c["uptake"] != "released"]
    studies = [c for study in ("undefended", "defended") for c in conditions.of_study(study, small)]
    found = {paths.audit(c, small) for c in rest}
    assert len(rest) == len(found) and found == {f"{paths.folder(c, small)}/audit.parquet" for c in studies}
    assert conditions.served(SMALL | {"uptakes": ["fine_tune"]}) == ["released"]


def test_what_a_server_is_asked_lies_beside_what_it_answered():
    released, *rest = conditions.of_server(SMALL)
    assert paths.prompts(released, SMALL) == "results/probes.parquet"
    assert paths.audit(released, SMALL) == "results/baseline/seed1/audit.parquet"
    last = rest[-1]
    assert paths.prompts(last, SMALL) == f"{paths.folder(last, SMALL)}/prompts.parquet"
    assert paths.audit(last, SMALL) == f"{paths.folder(last, SMALL)}/audit.parquet"
