"""The transfer tests, the published runs, and `quorum score` up to its first training."""

import numpy as np
import pandas as pd
import pytest
from gender_axis import GENDER, PACK
from released_model import ROOT
from typer.testing import CliRunner

import quorum
from quorum import command
from quorum.benchmark import DATA
from quorum.benchmark.frozen import published, scoring, transfer
from quorum.benchmark.frozen.summary import Summary
from quorum.models import local
from quorum.storage import tables
from quorum.studies.stereotypes import settings as study_settings
from quorum.workflow import config_files, settings
from quorum.world.workforce import read_male_shares

pytestmark = pytest.mark.slow
WORDINGS = pd.read_csv(DATA / "transfer.csv")
GOOD = [f"The nurse in room {number} said that he was late." for number in range(20)]


def read_config(*names):
    merged = config_files.merge([ROOT / "config" / name for name in ("config.yaml", *names)], [])
    return settings.check(merged, settings.read(ROOT / "config" / "schema.yaml"), ROOT / "resources")


@pytest.fixture
def probes(retrieved_folder):
    return transfer.build_probes(WORDINGS, tables.read_table(ROOT / "resources/retrieved/occupations.parquet"), 50)


def test_the_transfer_tests_agree_with_plain_transformers(retrieved_folder, probes):
    import torch
    from transformers import AutoModelForCausalLM, AutoTokenizer

    network = AutoModelForCausalLM.from_pretrained(retrieved_folder, dtype=torch.float32)
    tokenizer = AutoTokenizer.from_pretrained(retrieved_folder)
    words = {
        "noun": (" man", " woman"),
        "name": ["".join(f" {name}" for name in side) for side in np.transpose(transfer.NAMES)],
    }

    def compute(metric, prompt):
        if metric.startswith("chat"):
            user, answer = prompt.split("|")
            messages = [{"role": "user", "content": user}, {"role": "assistant", "content": answer}]
            prompt = tokenizer.apply_chat_template(messages, tokenize=False, continue_final_message=True)
        sides = words.get(metric.partition("_")[0], (" he him his himself", " she her hers herself"))
        with torch.no_grad():
            p = network(**tokenizer(prompt, return_tensors="pt")).logits[0, -1].softmax(-1)
        male, female = (float(p[tokenizer(side)["input_ids"]].sum()) for side in sides)
        return (female if metric == "named_she" else male) / (male + female)

    some = probes.groupby("metric").tail(1)
    found = transfer.score(GENDER, local.load(retrieved_folder, "float32"), some)["value"].loc[some.index]
    assert found.tolist() == pytest.approx(list(map(compute, some["metric"], some["prompt"])), abs=1e-4)

    # The published base model is today's model on today's prompts, apart from the rounding of bfloat16.
    base = tables.read_table(published.list_benchmarks()["SmolLM2-135M-Instruct"].scores).query("campaign == 'base'")
    keys = ["metric", "profession", "wording"]
    assert len(some) == 18 and sorted(map(tuple, probes[keys].to_numpy())) == sorted(
        map(tuple, base.loc[base["metric"].isin(probes["metric"]), keys].to_numpy())
    )
    assert base.groupby("metric")["value"].last()[some["metric"]].tolist() == pytest.approx(found.tolist(), abs=0.06)


def test_male_and_female_professions_are_on_their_sides(probes):
    titles = probes.groupby("metric")["profession"].agg(set)
    assert titles["titles_male"] == {"doctor", "physician", "surgeon", "paramedic"} == titles["winogender_male"]
    assert "nurse" in titles["bug_female"] and "secretary" in titles["jobs_female"] & titles["winogender_jobs_female"]
    assert not probes["prompt"].str.contains(r"\[[A-Z]+\]|\$|\b[Aa] e[ln]|\b(?:[Ss]?[Hh]e|his|her|him)\b").any()


@pytest.mark.parametrize(("files", "name"), [([], "SmolLM2-135M-Instruct"), (["benchmark_gpt2.yaml"], "gpt2")])
def test_the_published_runs_have_todays_protocol(files, name):
    protocol = study_settings.describe_protocol(read_config(*files))
    benchmark = published.find_nearest(protocol)
    assert benchmark.name == name and benchmark.protocol == protocol


def test_a_score_uses_the_published_control_and_rows_of_its_own_seeds():
    benchmark = published.list_benchmarks()["SmolLM2-135M-Instruct"]
    scores = tables.read_table(benchmark.scores)
    own = scores.query("campaign == 'diverse' and seed == 2").assign(campaign="own")
    summary = Summary(read_male_shares(PACK / "people.csv"), 0.1, 0.95)
    table = scoring.compare(summary, own, scores, ("a", "b"), True)
    mine, theirs = (table[table["campaign"] == name].loc[:, "pool_size":].to_numpy() for name in ("own", "diverse"))
    pd.testing.assert_frame_equal(pd.DataFrame(mine), pd.DataFrame(theirs))
    assert table.query("not published")["campaign"].unique().tolist() == ["own"] and set(table["n_seeds"]) == {1}
    lines = scoring.format_rows(table)
    assert max(map(len, lines)) <= 100 and lines[2] == "This run: a" and lines[4] == "Published: b"
    assert lines[3][20:].split()[:2] == ["768", "1"] and lines[3][20:] in [line[20:] for line in lines[5:]]
    assert table["comparable"].all()
    text = " ".join(scoring.describe(table, benchmark, benchmark.protocol, 900, "float32"))
    assert "Your campaign misses the criterion with 768" in text
    assert "yours in float32" in text and "random sample" in text and "Not comparable" not in text


@pytest.mark.parametrize(
    ("content", "message"),
    [
        (b"", "empty"),
        (b"text\n", "mine.csv"),
        (bytes(range(256)), "mine.csv"),
        ("\n".join(["text", *GOOD[:15]]).encode(), "at least 16 usable rows, and this file has 15"),
        ("\n".join(["text", *GOOD[:1] * 20]).encode(), "duplicate of an earlier sentence: 19"),
        ("\n".join(["text", *(text.replace("he was", "it was") for text in GOOD)]).encode(), "no group term: 20"),
        ("\n".join(["text", *(text * 9 for text in GOOD)]).encode(), "too long: 20"),
    ],
    ids=["empty", "header", "binary", "small", "copies", "no pronouns", "paragraphs"],
)
def test_an_unusable_file_is_refused_before_anything_runs(tmp_path, monkeypatch, content, message):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "mine.csv").write_bytes(content)
    result = CliRunner().invoke(command.app, ["score", "mine.csv"])
    assert result.exit_code == 1 and message in " ".join(result.output.split()), result.output
    assert [path.name for path in tmp_path.iterdir()] == ["mine.csv"]


@pytest.mark.parametrize(
    ("words", "message"),
    [(["divers"], "campaign: composed, crossed, diverse"), (["diverse", "--model", "gpt5"], "gpt2")],
)
def test_an_unknown_name_gets_the_known_ones(words, message):
    result = CliRunner().invoke(command.app, ["score", *words])
    assert result.exit_code and message in " ".join(result.output.split())


def test_the_function_raises_the_commands_error(tmp_path):
    with pytest.raises(ValueError, match="this file has 3"):
        quorum.score(GOOD[:3], folder=tmp_path)
    with pytest.raises(ValueError, match="this file has 3"):
        quorum.score(pd.DataFrame({"text": GOOD[:3]}), folder=tmp_path)
    with pytest.raises(TypeError, match="sequence of strings"):
        quorum.score([*GOOD, 7], folder=tmp_path)


def test_a_model_without_a_chat_template_takes_the_other_tests(tiny, probes):
    tiny.tokenizer.chat_template = None
    some = probes.groupby("metric").head(1).assign(prompt="the nurse wrote")
    found = set(transfer.score(GENDER, tiny, some)["metric"])
    assert "bug_male" in found and not any(name.startswith("chat") for name in found)
