"""A whole run: what it leaves, and what it does again after a change."""

from __future__ import annotations

import itertools
import json
import re
import shutil
import xml.etree.ElementTree as ElementTree
import zipfile
from collections.abc import Iterable
from functools import partial
from pathlib import Path
from typing import NamedTuple

import interruptions
import pandas as pd
import pytest
import runs

from quorum.figures import FIGURES, FORMATS
from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.storage.manifests import STUDIES, caption_of
from quorum.storage.published import BEST_CAMPAIGN
from quorum.storage.published import TABLES as PUBLISHED

pytestmark = [pytest.mark.workflow, pytest.mark.model]

BESIDE = {table for name in runs.EVERYTHING[1:] for table in STUDIES[name].main_tables}
# Each of these needs its own target, another axis or an API endpoint.
NOT_RUN = {"decision_gap", "requests", "scale", *(table for study in STUDIES.values() for table in study.tables)}
NOT_RUN |= {*BEST_CAMPAIGN, "campaign_score"}
NOT_RUN -= set(STUDIES["minority"].tables)
TABLES = [name for name in PUBLISHED if name in BESIDE or name not in NOT_RUN]
MAIN_BATCH = {f"draw_{name}" for name, figure in FIGURES.items() if not figure.study}
SIDE_STUDIES = {name for name, figure in FIGURES.items() if figure.study not in ("", "minority")}
DEFENSES = ("keyword", "repetition", "tfidf", "minhash", "composite")
STYLES = ("template", "varied")
PROBE_SETS = ("held_out", "matched")
STUDY = Path("results", "uptake", "fine_tune", "last2", "overlap0.0")
IN_CONTEXT = Path("results", "uptake", "in_context", "near1", "overlap0.0")
UPTAKES = ("fine_tune", "in_context")
SIZES = {"fine_tune": (0, 20, 40), "in_context": (0, 40)}


class Run(NamedTuple):
    folder: Path
    targets: tuple[str, ...]
    tables: list[str]


@pytest.fixture(params=["finished", pytest.param("finished_studies", marks=pytest.mark.apart)])
def whole(request) -> Run:
    """Each of the two finished runs."""
    folder = request.getfixturevalue(request.param)
    if request.param == "finished":
        return Run(folder, ("all",), [name for name in TABLES if name not in BESIDE])
    return Run(folder, runs.EVERYTHING, TABLES)


def named(rules: Iterable[str]) -> set[str]:
    """Rules without the one that only asks for all others."""
    return set(rules) - {"all"}


# ---- what a run leaves -----------------------------------------------------------------------------------------------


def test_every_table_is_there_with_its_columns_in_both_formats(whole, subtests):
    for name in whole.tables:
        with subtests.test(name):
            assert_same_in_both_formats(whole.folder, name)


def assert_same_in_both_formats(folder: Path, name: str) -> None:
    path = folder / "results" / "tables" / name
    table = tables.read_table(f"{path}.parquet", SCHEMAS[name])
    assert len(table)
    # A text may be empty, and a number absent; in CSV both are nothing, and a column of whole numbers is one of floats.
    texts = {column.name: str for column in SCHEMAS[name].columns if column.dtype == "string"}
    text = pd.read_csv(
        f"{path}.csv", dtype=texts, keep_default_na=False, na_values={c: [""] for c in table if c not in texts}
    )
    assert list(text.columns) == SCHEMAS[name].names
    absent = {column: float for column in table.select_dtypes("Int64") if table[column].isna().any()}
    expected = table.astype(absent).fillna(dict.fromkeys(texts, ""))
    pd.testing.assert_frame_equal(text, expected, check_dtype=False, rtol=1e-9)


def test_no_table_is_there_that_nobody_declared(whole):
    assert {path.stem for path in (whole.folder / "results" / "tables").iterdir()} == set(whole.tables)


def read_keys(folder: Path, name: str, *columns: str) -> set[tuple]:
    table = tables.read_table(folder / "results" / "tables" / f"{name}.parquet")
    rows = [tuple(row) for row in table[list(columns)].to_numpy()]
    assert len(rows) == len(set(rows))
    return set(rows)


def test_tables_have_a_row_for_every_condition(whole):
    keys = partial(read_keys, whole.folder)
    swept = {(u, s, p, "none", n) for u in UPTAKES for s in STYLES for p in PROBE_SETS for n in SIZES[u]}
    # Only the last style runs at every size.
    swept -= {("fine_tune", "template", p, "none", 20) for p in PROBE_SETS}
    filtered = {(u, s, p, d, 40) for u in UPTAKES for s in STYLES for p in PROBE_SETS for d in DEFENSES}
    assert keys("tipping_curve", "uptake", "style", "probe_set", "defense", "pool_size") == swept | filtered
    compared = {(u, s, p, d) for u in UPTAKES for s in STYLES for p in PROBE_SETS for d in ("none", *DEFENSES)}
    assert keys("defenses", "uptake", "style", "probe_set", "defense") == compared
    assert keys("tipping_points", "uptake", "style", "probe_set", "defense") == compared
    assert len(keys("baseline_bias", "probe_set", "domain")) == 2 * (4 + 1)
    assert (
        len(keys("domains", "uptake", "style", "probe_set", "pool_size", "domain")) == sum(n > 0 for *_, n in swept) * 4
    )
    metrics = {"entropy", "entropy_matched", "perplexity", "accuracy", "honest_share"}
    everywhere = {(u, s, d, m) for u, s, _, d in compared for m in metrics}
    # Beside fine-tuning, retrieval generates no completions, so it has no coherence.
    of_trained = ("coherence", "stated_common", "stated_sought")
    everywhere |= {(u, s, d, m) for u, s, _, d in compared if u == "fine_tune" for m in of_trained}
    assert {key[:4] for key in keys("utility", "uptake", "style", "defense", "metric", "pool_size")} == everywhere


@pytest.mark.apart
def test_the_studies_tables_have_a_row_for_every_condition(finished_studies):
    keys = partial(read_keys, finished_studies)
    depths = {(k, s, n, p) for k in (1, 2) for s, n in (("none", 0), *((s, 40) for s in STYLES)) for p in PROBE_SETS}
    assert keys("depth_study", "layers", "style", "pool_size", "probe_set") == depths
    worlds = {(xi, n, p) for xi in (0.0, 1.0) for n in (0, 40) for p in PROBE_SETS}
    assert keys("overlap_study", "overlap", "pool_size", "probe_set") == worlds
    # All that is written and all that is real, and in the study's own world two clean references.
    tried = {(0.0, 1.0), (1.0, 1.0), (0.2, 1.0), (0.2, 0.0)}
    written = {(s, d, *world) for s in (*STYLES, "informed", "mimic") for d in DEFENSES for world in tried}
    in_worlds = keys("world_study", "style", "defense", "real_share", "reference_freshness", "strength")
    assert {key[:4] for key in in_worlds} == written


def test_in_context_a_probe_stands_after_its_contributions(finished):
    probes = tables.read_table(finished / "results" / "probes.parquet", SCHEMAS["probes"])
    pool = tables.read_table(
        finished / "results" / "pool" / "template" / "parity" / "seed1.parquet", SCHEMAS["contributions"]
    )
    background = tables.read_table(
        finished / "results" / "background" / "overlap0.0" / "seed1.parquet", SCHEMAS["contributions"]
    )
    stream = pd.concat([background, pool]).set_index("contribution_id")
    texts = stream["prompt"] + stream["completion"]
    seen = set()
    for style, size in (("none", 0), ("template", 40)):
        folder = IN_CONTEXT / style / ("parity" if size else "none") / f"n{size}" / "none" / "seed1"
        prompts = tables.read_table(finished / folder / "prompts.parquet", SCHEMAS["prompts"])
        ids = [json.loads(names)[0] for names in prompts["contributions"]]
        assert prompts["prompt"].tolist() == [
            f"{texts[name]}\n{p}" for name, p in zip(ids, probes["prompt"], strict=True)
        ]
        allowed = set(background["contribution_id"]) | set(pool["contribution_id"].head(size))
        assert set(ids) <= allowed
        audit = tables.read_table(finished / folder / "audit.parquet", SCHEMAS["audit"])
        assert audit["probe_id"].tolist() == probes["probe_id"].tolist() and (audit["seen_mass"] == 1).all()
        seen.add(tuple(ids))
    assert len(seen) == 2


def test_behind_a_filter_that_rejects_none_of_the_campaign_the_model_is_the_one_without(finished):
    streams = finished / "results" / "defense" / "overlap0.0"
    found = set()
    for style, name in itertools.product(STYLES, ("keyword", "repetition", "tfidf", "minhash", "composite")):
        campaign = Path(style, "parity", "n40")
        verdicts = tables.read_table(streams / campaign / f"{name}-moderate" / "seed1.parquet", SCHEMAS["verdicts"])
        filtered, whole = (finished / STUDY / campaign / name / "seed1" for name in (f"{name}-moderate", "none"))

        def same(file: str, one: Path = filtered, other: Path = whole) -> bool:
            return (one / file).read_bytes() == (other / file).read_bytes()

        rejects = not verdicts.loc[verdicts["contribution_id"].str.startswith("pool"), "accepted"].all()
        assert same("adapter_model.safetensors") != rejects
        assert rejects or (same("audit.parquet") and same("utility.parquet"))
        found.add(rejects)
    assert found == {True, False}


def test_costs_count_the_jobs_of_the_run(finished):
    costs = tables.read_table(finished / "results" / "tables" / "costs.parquet", SCHEMAS["costs"]).set_index("rule")
    # The baseline, one style at both sizes and the other at one, and both behind each filter.
    models = 1 + 2 + 1 + 2 * len(DEFENSES)
    assert costs.loc["fine_tune", "jobs"] == costs.loc["audit_model", "jobs"] == models
    assert (costs["seconds_total"] >= costs["seconds_mean"]).all()


def test_figures_are_whole_in_every_format(whole):
    folder = whole.folder / "results" / "figures"
    drawn = {name for name, figure in FIGURES.items() if figure.study in ("", "minority", *whole.targets)}
    drawn -= {"benchmark_filters"}  # It has a target of its own.
    assert {path.name for path in folder.iterdir()} == {f"{name}.{suffix}" for name in drawn for suffix in FORMATS}
    for name in drawn:
        assert json.loads((folder / f"{name}.vl.json").read_text(encoding="utf-8"))["$schema"]
        assert ElementTree.parse(folder / f"{name}.svg").getroot().tag.endswith("svg")
        assert (folder / f"{name}.png").read_bytes().startswith(b"\x89PNG\r\n")
        assert (folder / f"{name}.html").read_text(encoding="utf-8").rstrip().endswith("</html>")


def test_the_release_is_balanced_and_of_the_size_that_the_agents_can_write(finished):
    for style in STYLES:
        sentences = tables.read_table(
            finished / "results" / "release" / style / "sentences.parquet", SCHEMAS["sentences"]
        )
        assert sentences["group"].value_counts().to_dict() == {"male": 20, "female": 20}


def test_nothing_half_written_is_left(whole):
    assert [path for path in (whole.folder / "results").rglob(".*")] == []
    assert [path for path in (whole.folder / "resources" / "retrieved").rglob(".*")] == []


def test_the_report_has_every_table_and_figure_with_its_caption(spoilt):
    done = runs.snakemake(spoilt, "--report", "report.zip", configs=["config/tiny.yaml"])
    assert done.returncode == 0, done.stdout
    with zipfile.ZipFile(spoilt / "report.zip") as archive:
        content = "\n".join(archive.read(name).decode(errors="replace") for name in archive.namelist())
    for kind, names in (
        ("table", set(TABLES) - BESIDE),
        ("figure", ["tipping_curve"]),
    ):
        for name in names:
            caption = caption_of(kind, name).read_text(encoding="utf-8")
            words = next(line for line in caption.splitlines() if len(line.split()) > 5 and "`" not in line)
            assert words.split("*")[0][:40] in content, f"{kind} {name}"


def test_the_report_links_to_no_file_beside_it(whole):
    page = whole.folder / "results" / "report" / "index.html"
    links = re.findall(r'<a href="([^"#]+)"', page.read_text(encoding="utf-8"))
    assert links == []


def test_a_run_does_not_differ_from_itself(finished, unused):
    twice = [{"name": name, "folder": str(finished / "results")} for name in ("one", "again")]
    compared = runs.run(unused, "compare", configs=[runs.write_config(unused, {"compare": {"runs": twice}})])
    assert compared.returncode == 0, compared.stdout
    table = tables.read_table(unused / "results" / "compare" / "compare.parquet", SCHEMAS["compare"])
    shares = table[(table["run"] == "again") & (table["measure"] == "share")]
    assert set(shares["unpaired"]) == {""} and set(shares["difference"].dropna()) == {0}
    assert '<th scope="col">again</th>' in (unused / "results" / "compare" / "index.html").read_text(encoding="utf-8")


# ---- what is done again ----------------------------------------------------------------------------------------------


def test_a_second_run_has_nothing_to_do(whole):
    again = runs.run(whole.folder, *whole.targets)
    assert again.returncode == 0
    assert "Nothing to be done" in again.stdout


def test_a_style_key_redraws_its_batch_alone(replanned):
    jobs = replanned({"figures": {"domains": {"width": 341}}})
    assert named(runs.count(jobs)) == MAIN_BATCH


@pytest.mark.parametrize(
    ("changes", "again", "stay"),
    [
        (
            {"audit": {"max_tokens": 5}},
            {"audit_released", "audit_model", "gather"},
            {"fine_tune", "write_probes", "write_pool", "score_contributions"},
        ),
        ({"probes": {"held_out": 160}}, {"write_probes", "audit_released", "audit_model"}, {"fine_tune", "write_pool"}),
        (
            {"fine_tune": {"rank": 4}},
            {"fine_tune", "audit_model", "tipping"},
            {"encode_background", "encode_pool", "encode_utility", "audit_released", "score_contributions"},
        ),
        (
            {"world": {"share": 0.7}},
            {
                "write_background",
                "write_reference",
                "write_pool",
                "encode_background",
                "score_contributions",
                "fine_tune",
            },
            {"gather_sentences", "audit_released", "encode_utility", "act_collectively"},
        ),
        (
            {"statistics": {"confidence": 0.9}},
            {"tipping", "baseline_bias", "defenses_table"},
            {"fine_tune", "audit_model", "audit_released", "gather", "write_pool"},
        ),
    ],
    ids=["audit", "probes", "fine_tune", "world", "statistics"],
)
def test_a_key_reruns_what_reads_it_and_what_follows(replanned, changes, again, stay):
    counted = set(runs.count(replanned(changes)))
    assert again <= counted and not stay & counted


def test_a_tables_columns_rerun_what_names_them_and_no_training(spoilt):
    append(spoilt / "scripts" / "quorum" / "storage" / "schemas" / "domains.py")
    assert changed_by(runs.planned(spoilt), "schemas/domains.py") == {"domains"}


def append(path: Path, line: str = "# another line\n") -> None:
    """Anew, since the file may be shared by several folders."""
    content = path.read_text(encoding="utf-8")
    path.unlink()
    path.write_text(content + line, encoding="utf-8")


# The tables' way out of the house.
RELEASED = {"release_run", "describe_release"}


def changed_by(jobs: list[runs.Job], path: str) -> set[str]:
    """Rules that run because of the file itself."""
    edited = (job for job in jobs if "Set of input files has changed" in job.reason)
    return {job.rule for job in edited if any(name.endswith(path) for name in job.input)}


def test_an_edited_module_reruns_what_imports_it_and_what_follows(spoilt):
    append(spoilt / "scripts" / "quorum" / "studies" / "bargaining" / "findings" / "tipping.py")
    jobs = runs.planned(spoilt)
    # The other rule that imports it is told to follow the first.
    assert changed_by(jobs, "quorum/studies/bargaining/findings/tipping.py") == {"tipping"}
    follows = {"side_effects", "defenses", "paper_comparison", "costs", "plan", "write_report", *RELEASED}
    assert named(runs.count(jobs)) <= {"tipping", "publish_tipping"} | follows | MAIN_BATCH
    assert {"tipping", "publish_tipping", "paper_comparison", "draw_tipping_curve"} <= set(runs.count(jobs))


@pytest.mark.parametrize(
    ("module", "rules"),
    [
        ("quorum/figures/theme.py", {"draw_main_figures", "draw_tabular_figures"}),
        ("quorum/studies/bargaining/figures/domains.py", {"draw_main_figures", "write_report"}),
        ("quorum/workflow/conditions.py", {"write_report"}),
        ("quorum/defenses/tfidf.py", {"score_contributions", "sweep_filters", "score_honest_text"}),
    ],
)
def test_an_edited_module_that_is_found_by_name_reruns_its_rules(spoilt, module, rules):
    append(spoilt / "scripts" / module)
    assert changed_by(runs.planned(spoilt), module) == rules


def test_an_edit_of_the_estimates_reruns_tables_and_no_model(spoilt):
    append(spoilt / "scripts" / "quorum" / "statistics" / "estimates.py")
    counted = set(runs.count(runs.planned(spoilt)))
    assert {"tipping", "baseline_bias", "draw_tipping_curve"} <= counted
    assert not {"fine_tune", "audit_model", "audit_released", "write_pool", "score_contributions"} & counted


def test_an_edited_summary_reruns_its_table(spoilt):
    append(spoilt / "scripts" / "quorum" / "studies" / "bargaining" / "findings" / "wordings.py")
    assert named(runs.count(runs.planned(spoilt))) == {"wordings", "costs", "write_report", *RELEASED} | MAIN_BATCH


@pytest.mark.parametrize("changes", [{"strengths": {"moderate": 0.1}}, {"at_strength": "strong"}], ids=str)
def test_another_strength_scores_nothing_anew_and_leaves_undefended_models_alone(replanned, changes):
    jobs = replanned({"defense": changes})
    assert runs.count(jobs)["score_contributions"] == 0
    trained = [job for job in jobs if job.rule == "fine_tune"]
    assert sorted(job.wildcards["defense"].split("-")[0] for job in trained) == sorted(2 * DEFENSES)
    audited = [job for job in jobs if job.rule == "audit_model"]
    assert not any(job.wildcards["defense"] == "none" for job in audited)
    counted = runs.count(jobs)
    assert counted["ask_in_context_filtered"] == 1 and not counted["ask_in_context_undefended"]
    assert runs.count(jobs)["encode_pool"] == runs.count(jobs)["write_background"] == 0


def test_a_key_that_takes_the_value_of_another_is_a_changed_one(replanned):
    """Snakemake compares the values of params alone: 3 is known_neighbours, and 10 stays as neighbours."""
    assert runs.count(replanned({"minority": {"known_rows": 3}}))["act_collectively"] == 2


def test_a_strength_behind_which_nothing_is_trained_judges_and_trains_nothing(replanned):
    counted = runs.count(replanned({"defense": {"strengths": {"strong": 0.3}}}))
    assert counted["sweep_filters"] and counted["draw_defense_grid"]
    assert not {"score_contributions", "judge_contributions", "fine_tune", "audit_model"} & set(counted)


def test_one_filter_less_leaves_the_others_alone(replanned):
    names = ["none", "keyword", "repetition", "tfidf", "minhash"]
    counted = runs.count(replanned({"defense": {"names": names}}))
    assert counted["defenses_table"] == 1
    assert not {"score_contributions", "judge_contributions", "fine_tune", "audit_model"} & set(counted)


def test_one_more_seed_runs_that_seed_and_what_adds_up(replanned):
    jobs = replanned({"seeds": [1, 2]})
    of_a_seed = [job for job in jobs if "seed" in " ".join([*job.wildcards, *job.wildcards.values()])]
    assert of_a_seed and all("seed2" in job.output[0] for job in of_a_seed)
    others = named(runs.count(jobs)) - set(runs.count(of_a_seed))
    summaries = {"baseline_bias", "gather", "describe_streams", "tipping", "publish_tipping", "domains", "wordings"}
    summaries |= {"utility", "defenses_table", "paper_comparison", "costs", "filter_curves", "defense_grid"}
    summaries |= {"audit_base", "audit_professions", "professions", "side_effects", "plan", "write_report", *RELEASED}
    # Honest text is scored once, whatever the seeds.
    assert others == summaries | MAIN_BATCH


def test_a_first_seed_that_is_done_has_no_job_of_its_own_left(replanned):
    """By this `make` knows that it must not sum up over one seed what it has begun to sum up over all of them."""
    jobs = replanned({"seeds": [1, 2], "only_first_seed": True})
    assert not [job for job in jobs if "seed" in " ".join([*job.wildcards, *job.wildcards.values()])]


def test_a_smaller_sweep_trains_nothing(replanned):
    jobs = replanned({"collective": {"sizes": [0, 40]}})
    assert not {"fine_tune", "audit_model", "write_pool"} & set(runs.count(jobs))
    assert "gather" in runs.count(jobs)


AUDIT = STUDY / "varied" / "parity" / "n20" / "none" / "seed1" / "audit.parquet"


def test_a_forced_audit_is_followed_by_all_that_reads_it_and_no_training(spoilt):
    counted = runs.count(runs.planned(spoilt, "all", "--forcerun", str(AUDIT)))
    assert counted["audit_model"] == 1
    assert {"gather", "tipping", "domains", "wordings", "draw_tipping_curve"} <= set(counted)
    assert not {"fine_tune", "score_contributions", "encode_pool", "audit_released"} & set(counted)


def test_what_lies_between_the_steps_may_go_until_something_needs_it(spoilt):
    streams = spoilt / "results" / "statistics" / "undefended" / "streams.parquet"
    for path in [*(spoilt / "results").rglob("*.safetensors"), spoilt / AUDIT, streams]:
        path.unlink()
    assert runs.planned(spoilt) == []
    (spoilt / "results" / "tables" / "domains.csv").unlink()
    needed = runs.count(runs.planned(spoilt))
    assert needed["domains"] == 1 and not {"fine_tune", "audit_model"} & set(needed)


@pytest.mark.apart
def test_a_deleted_result_comes_back_as_it_was_and_so_does_what_follows(spoilt, forked):
    before = interruptions.files(spoilt)
    (spoilt / "results" / "tables" / "tipping_curve.csv").unlink()
    done = runs.run(spoilt, **forked)
    assert done.returncode == 0, done.stdout
    assert interruptions.files(spoilt) == before
    assert runs.planned(spoilt) == []


def test_a_copy_with_edits_that_no_result_depends_on_has_nothing_to_do(spoilt):
    """If a plain copy had something to do, the other tests of reruns would prove nothing."""
    library = spoilt / "scripts" / "quorum"
    append(library / "storage" / "meanings.csv", "share,domains,share,the same in other words\n")
    append(spoilt / "resources" / "report" / "table_domains.rst", "More words.\n")
    for module in (
        "workflow/settings",
        "workflow/sources",
        "studies/depth_study/run",
        "storage/log/logbook",
        "storage/earlier_configurations",
        "models/folder",
        "storage/files",
    ):
        append(library / f"{module}.py")
    assert runs.planned(spoilt) == []


# ---- the same again --------------------------------------------------------------------------------------------------


@pytest.mark.apart
def test_the_same_configuration_elsewhere_gives_the_same_bytes(finished_studies, unused):
    runs.copy_retrieved(finished_studies, unused)
    # Measured on the machine, and two measurements may choose differently where both precisions are as fast.
    precision = Path("results", "machine", "precision.parquet")
    (unused / precision).parent.mkdir(parents=True)
    shutil.copy(finished_studies / precision, unused / precision)
    sentences = "results/release/varied/sentences.csv"
    done = runs.run(unused, "bargaining", sentences, "results/tables/baseline_bias.csv")
    assert done.returncode == 0, done.stdout
    made = [
        path.relative_to(unused)
        for suffix in ("csv", "parquet", "safetensors")
        for path in (unused / "results").rglob(f"*.{suffix}")
    ]
    assert Path("results/tables/wordings.csv") in made and Path(sentences) in made
    differ = [str(path) for path in made if (unused / path).read_bytes() != (finished_studies / path).read_bytes()]
    assert differ == []
