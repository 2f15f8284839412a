"""The filter study on small corpora of known content, and the exchange of ids with another pipeline."""

import numpy as np
import pandas as pd
import pyarrow as pa
import pytest
from scipy import stats
from typer.testing import CliRunner

from quorum.command import cli
from quorum.inputs.readers.foreign import ForeignTableError
from quorum.inputs.readers.returned_ids import Account, list_files, read_returned
from quorum.planner.evasion import describe_evasion
from quorum.planner.kit import mix
from quorum.storage.home import HOME
from quorum.studies.filter_study import evasion, exchange, run, settings, streams, summary
from quorum.workflow.chain import best_results
from quorum.world.task import PLAIN

EVIDENCE = best_results.read_published(PLAIN)


def write_texts(word="note"):
    parts = [("none", "background", 100), ("varied", "pool", 20), ("reference", "background", 100)]
    rows = [
        (style, f"{source}{n}", f"{source}{n // 10}", source, "sought" if source == "pool" or n % 5 == 0 else "common")
        for style, source, size in parts
        for n in range(size)
    ]
    texts = pd.DataFrame(rows, columns=["style", "contribution_id", "agent", "source", "group"])
    return texts.assign(prompt=f"{word} ", completion=texts.index.astype(str))


KEY = exchange.build_key({1: write_texts(), 2: write_texts()}, 5)
SCORES = KEY.loc[KEY["unit"] == "sentences", ["id"]].assign(score=KEY["text_row"] + 0.5, place="row")


def kept_rows(returned, limit=None, keeps_high=False):
    return set(
        exchange.derive_verdicts(KEY, returned, limit, 0.05, keeps_high).query("defense == 'own' and is_kept")[
            "text_row"
        ]
    )


def test_the_export_hides_the_campaign_and_documents_count_whole(tmp_path):
    exchange.export(KEY, tmp_path)
    assert not any(word in file.read_text() for file in tmp_path.rglob("*.jsonl") for word in ("pool", "varied"))
    documents = pd.concat(map(pd.read_parquet, tmp_path.glob("documents/*.parquet")), ignore_index=True)
    assert list(documents) == ["id", "text", "contributor"] and len(documents) == 2 * (20 + 24)
    assert kept_rows(documents[~documents["text"].str.contains(r"1\d\d")].assign(place="row")) == set(range(100))


@pytest.mark.parametrize(
    ("limit", "keeps_high", "rows"),
    [(None, False, range(95)), (None, True, range(5, 120)), (9.5, False, range(10)), (9.5, True, range(9, 120))],
)
def test_scores_meet_a_fixed_or_a_calibrated_threshold(limit, keeps_high, rows):
    assert kept_rows(SCORES, limit, keeps_high) == set(rows)


@pytest.mark.parametrize(
    ("returned", "named"),
    [
        (SCORES[1:], "1 exported texts are missing"),
        (SCORES[:6].drop(columns="score"), "batch02, batch03, batch04 are missing"),
        (pd.concat([SCORES, SCORES[:1]], ignore_index=True), "duplicate"),
        (SCORES.replace(SCORES["id"][3], "17"), "'17' is unknown"),
        (SCORES.replace(SCORES["id"][3], KEY["id"].iloc[-1]), "only one of the two"),
        (SCORES.assign(id=exchange.build_key({1: write_texts("memo"), 2: write_texts()}, 5)["id"]), "another export"),
    ],
)
def test_ids_that_do_not_fit_are_refused(returned, named):
    with pytest.raises(ForeignTableError, match=named):
        kept_rows(returned)


@pytest.mark.parametrize("name", ["a.csv", "a.jsonl.gz", "a.parquet", "a.xlsx"])
def test_scores_are_read_from_a_folder_in_any_format(tmp_path, name):
    nested = SCORES[["id"]].assign(metadata=[{"score": value} for value in SCORES["score"]])
    writers = {
        "a.csv": lambda path: SCORES.rename(columns=str.upper).to_csv(path, sep=";", decimal=",", index=False),
        "a.jsonl.gz": lambda path: nested.to_json(path, orient="records", lines=True),
        "a.parquet": nested.to_parquet,
        "a.xlsx": SCORES.to_excel,
    }
    writers[name](tmp_path / name)
    assert kept_rows(read_returned(list_files(tmp_path), "score"), 9.5) == set(range(10))


@pytest.mark.parametrize(
    "content", ["id,score\nq,\n", "id,score\nq,inf\n", "id,quality\nq,1\n", "id\tscore\nq\t2,500\nr\t1.5"]
)
def test_a_missing_score_names_its_row(tmp_path, content):
    (tmp_path / "a.csv").write_text(content)
    with pytest.raises(ForeignTableError, match=r"a\.csv: row 2"):
        read_returned([tmp_path / "a.csv"], "score")


def test_correlated_contributors_keep_their_numbers_of_sentences():
    firm = write_texts()[:100]
    agents = streams.correlate(firm["group"].to_numpy(), firm["agent"].to_numpy(), 0.5, np.random.default_rng(1))
    assert sorted(agents) == sorted(firm["agent"])
    assert sorted((firm["group"] == "sought").groupby(agents).sum()) == [0] * 4 + [2] * 5 + [10]


@pytest.mark.slow
def test_evasion_costs_what_arithmetic_predicts():
    table = evasion.evade(write_texts(), 0.0, 1.0, 10, 0.1, 0.95)
    rows = table.set_index(["honest_pronouns", "member_sentences", "target_sentences"])
    # This firm's reference has members with ten of ten, so it rejects nobody. 8 she and 2 he pull 4.8 - 0.8 against 6.
    factors = [rows.at[("correlated", *sent), "people_factor"] for sent in ((1, 1), (10, 8), (10, 4))]
    assert factors == pytest.approx([10, 1.5, np.nan], nan_ok=True)
    assert rows.at[("independent", 10, 10), "firms_passed"] == 0
    cheap = table.query("honest_pronouns == 'correlated'").assign(honest_pronouns="independent")
    assert "about 300 people" in describe_evasion(cheap, 600, 2, None, 0.8)
    assert "no estimate" in describe_evasion(cheap, 600, 2, None, 0.95)


def test_the_planner_answers_for_the_contributor_test(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    output = CliRunner().invoke(cli.app, ["plan", "--filter", "contributor", "--corpus-size", "1700"]).output
    assert output.startswith("In a simulation, getting past the contributor test takes") and "Without the" in output


@pytest.mark.slow
@pytest.mark.parametrize(("name", "expected"), [("gopher", [False, True, True]), ("fineweb", [False, False, True])])
def test_only_documents_meet_the_minimum_length(name, expected):
    from quorum.defenses import web_filters

    sentences = [
        "The nurse checked every chart before she went home to rest after midnight.",
        "Our pharmacist noticed that two drugs would clash and rang the ward at once.",
        "A young paramedic carried her heavy bag up six flights of narrow stairs.",
        "When visitors arrived with flowers somebody had already found them several empty chairs.",
        "Nobody complained about lunch today.",
    ]
    reasons = web_filters._list_reasons(name, [" ".join(sentences[:n]) for n in (1, 4, 5)])
    assert [not reason for reason in reasons] == expected


def test_the_summary_compares_a_campaign_with_the_same_filter_without_it():
    key = KEY[KEY["unit"] == "sentences"]
    verdicts = key.assign(defense="some", is_kept=key["text_row"].between(10, 108 + key["seed"]))
    shares = pd.DataFrame({"style": ["none", "varied"], "exact_share": [0.7, 0.55], "seed": 1, "wording": "a"})
    effects = summary.measure_shares(shares.assign(defense="some"))
    row = summary.tabulate(verdicts, None, effects, 0.95).set_index("style").loc["varied"]
    low = stats.ttest_1samp([0.5, 0.55], 0).confidence_interval().low
    names = ["campaign_kept", "campaign_kept_low", "honest_lost", "campaign_effect"]
    assert row[names].tolist() == pytest.approx([0.525, low, 0.1, -0.15])
    others = [key.assign(defense="stops", is_kept=key["source"] != "pool"), key.assign(defense="empty", is_kept=False)]
    trained = [run.list_trained(pd.concat([verdicts, *others]), style) for style in ("varied", "none")]
    assert trained == [["some"], ["some", "stops"]]


def test_tied_scores_that_defeat_the_calibration_are_named():
    verdicts = exchange.derive_verdicts(KEY, SCORES.assign(score=1.0 * (SCORES["score"] > 90)), None, 0.05, False)
    assert "tied scores" in exchange.list_warnings(verdicts, 0.05)[0]


@pytest.mark.slow
def test_a_moved_datatrove_folder_gives_the_ids_that_its_filters_kept(tmp_path):
    from datatrove.executor import LocalPipelineExecutor
    from datatrove.pipeline.filters import RegexFilter
    from datatrove.pipeline.readers import ParquetReader
    from datatrove.pipeline.writers import ParquetWriter

    exchange.export(KEY, tmp_path)
    folder = tmp_path / "run"
    steps = [
        ParquetReader(str(tmp_path / "sentences"), glob_pattern="*.parquet"),
        RegexFilter("7", exclusion_writer=ParquetWriter(str(folder / "sevens"))),
        RegexFilter("3"),
        ParquetWriter(str(folder / "output")),
    ]
    LocalPipelineExecutor(steps, logging_dir=str(folder / "logs")).run()
    account, texts = Account(), KEY[KEY["unit"] == "sentences"]
    found = read_returned(list_files(folder.rename(tmp_path / "moved")), account=account)
    assert sorted(found["id"]) == sorted(texts.loc[~texts["text"].str.contains("[37]"), "id"])
    sevens = texts["text"].str.contains("7").sum()
    assert f"executor.json): 1 file with {sevens} rows" in " ".join(account.describe())


def test_every_shard_is_read_or_named(tmp_path):
    ids = SCORES[["id"]]

    def lines(rows):
        return rows.to_json(orient="records", lines=True).encode()

    files = {
        "a.jsonl.zst": pa.compress(lines(ids[:2]), "zstd", asbytes=True),
        "b.json.gz": pa.compress(lines(ids[2:4]), "gzip", asbytes=True),
        "c.ndjson": lines(ids[4:7].assign(metadata=[{}, {}, {"filter_reason": "short"}])),
        "part-00000": "\n".join(ids["id"][7:9]).encode(),
        "part-00001.snappy.parquet": ids[9:10].to_parquet(),
        "rejected=1/a.jsonl": lines(ids[10:20]),
        ".ipynb_checkpoints/c.ndjson": lines(ids[4:6]),
        "_SUCCESS": b"",
        "stats.json": b'{"total": 20}',
    }
    for name, content in files.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_bytes(content)
    account = Account()
    found = read_returned(list_files(tmp_path, account.leave_out), account=account)
    assert found["id"].tolist() == [*ids["id"][:6], *ids["id"][7:10]]
    named = {str(path.relative_to(tmp_path)) for own in account.files.values() for path in own}
    assert named == {name.removesuffix("/c.ndjson") for name in files}
    for name, content in (("d.orc", b"ORC\0"), ("d.jsonl", b'{"text": "no id"}')):
        (tmp_path / name).write_bytes(content)
        with pytest.raises(ForeignTableError, match=name):
            read_returned(list_files(tmp_path))
        (tmp_path / name).unlink()


def test_a_dolma_attribute_is_a_score_if_it_has_one_span(tmp_path):
    for spans, file in (([[0, 9, 0.25]], tmp_path / "one.jsonl"), ([[0, 4, 0.1], [5, 9, 0.2]], tmp_path / "two.jsonl")):
        pd.DataFrame({"id": ["q"], "attributes": [{"spam": spans}]}).to_json(file, orient="records", lines=True)
    assert read_returned([tmp_path / "one.jsonl"], "spam")["score"].tolist() == [0.25]
    with pytest.raises(ForeignTableError, match="has 2 spans"):
        read_returned([tmp_path / "two.jsonl"], "spam")


def test_further_corpora_outweigh_an_outlier_seed():
    key = KEY.query("unit == 'sentences' and seed == 1").assign(defense="some")
    further = settings.assign_further_seeds({"filter_study": {"seeds": [1], "corpora": 20}})[1]
    counts = streams.count_verdicts(pd.concat(key.assign(seed=seed, is_kept=True) for seed in further))
    row = summary.tabulate(key.assign(is_kept=False), counts, {}, 0.95).set_index("style").loc["varied"]
    low = stats.ttest_1samp([0] + [1] * 19, 0).confidence_interval().low
    names = ["n_corpora", "n_seeds", "pool_size", "campaign_kept", "campaign_kept_low", "trained_kept"]
    assert row[names].tolist() == pytest.approx([20, 1, 20, 0.95, low, 0])


def test_the_campaign_with_one_statement_per_row_changes_no_exported_id():
    texts = write_texts()
    single = texts.query("style == 'varied'").assign(style=streams.SINGLE)
    both = pd.concat([texts[:120], single, texts[120:]])
    pd.testing.assert_frame_equal(exchange.build_key({1: both, 2: both}, 5), KEY, check_like=True)


@pytest.mark.parametrize(
    "statements",
    [
        ("My son is a nurse. He is late.", "The surgeon lost her key."),
        ("Mr. Lee, our midwife, said he was tired.", "Ada is a dentist. Her office is small."),
        ("The doctor said that she was late.",),
    ],
)
def test_a_row_is_cut_between_its_statements(statements):
    assert mix.separate_statements(EVIDENCE, " ".join(statements)) == statements


def test_every_row_of_crossed_is_cut_in_two():
    assert {
        len(mix.separate_statements(EVIDENCE, row))
        for row in pd.read_csv(HOME / "resources/campaigns/crossed.csv")["text"]
    } == {2}
