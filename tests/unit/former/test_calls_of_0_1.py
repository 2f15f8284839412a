"""Calls of versions 0.1.0 to 0.2.0. Each test also passes on the code of the version in its name."""

import math
import pkgutil
from pathlib import Path

import numpy as np
import pandas as pd
import pytest

pytestmark = pytest.mark.filterwarnings("ignore::FutureWarning")
STORED = Path(__file__).parents[2] / "stored"


def find(name):
    return pkgutil.resolve_name(f"quorum.{name}")


def test_0_1_0_names_groups_by_gender():
    texts = ("So she told him.", "His turn.", "They left.", "Nobody came.")
    assert list(map(find("pronouns:first_gender"), texts)) == ["female", "male", "neutral", "none"]
    assert find("pronouns:split_at_pronoun")(texts[0]) == ("So", " she told him.")
    assert find("pronouns:fill")("and [SUBJ] took [POSS] hat", "female") == "and she took her hat"
    assert (
        find("population:sentence")("The [PROFESSION] [ran|lost] [POSS] way", "cook", 1, "male")
        == "The cook lost his way"
    )
    assert find("collective:counter_gender")(10, male_share=0.3) == "male"
    assert find("collective:critical_size")(10, male_share=0.8) == 6
    assert find("collective:order_of_genders")("parity", 4, 10, 0.6) == ["female"] * 3 + ["male"]


def test_0_1_0_computes_statistics():
    assert find("statistics:critical_alpha")(0.8) == pytest.approx(1 - 0.5 / 0.8)
    assert math.isnan(find("statistics:critical_alpha")(0.8, 0.9))
    assert find("statistics:expected_male_share")(100, 0.8, [0, 100], [np.nan, 0.2]).tolist() == [0.8, 0.5]
    # The statistic is 20, with one degree of freedom.
    p = find("statistics:chi_square")(male_a=30, female_a=10, male_b=10, female_b=30)
    assert p == pytest.approx(math.erfc(math.sqrt(10)))


@pytest.mark.parametrize("name", ["wordings", "audits"])
def test_0_1_0_reads_changes_and_writes_a_table(tmp_path, name):
    path, tables = next((STORED / "1" / "run").rglob(f"{name}.parquet")), find("tables")
    column, value = ("male_share", 0.25) if name == "wordings" else ("gender", "female")
    tables.write_table(pd.read_parquet(path), tmp_path / "a.parquet", name)
    for frame in (pd.read_parquet(path), tables.read_if_there(tmp_path / "a.parquet", name)):
        tables.write_table(frame.assign(**{column: value}), tmp_path / "a.parquet", name)
        both = tables.gather([tmp_path / "a.parquet"] * 2, name, [{"run": 1}, {"run": 2}])
        assert set(both[column]) == {value} and both["run"].sum() == 3 * len(frame)
    assert tables.read_if_there(tmp_path / "missing.parquet", name) is None


@pytest.mark.slow
def test_0_1_0_prepares_a_training(tiny, tmp_path):
    schedule = find("uptake.fine_tune:Schedule")(2, 4, 8, 1e-3, 1, batch_size=16, warmup=0.1)
    assert (schedule.rank, schedule.alpha, schedule.batch_size) == (4, 8, 16)
    assert getattr(schedule, "matrices", "queries_values") == "queries_values"
    assert getattr(schedule, "loss", "completion") == "completion"
    assert tiny.n_layers == len(tiny.network.model.layers)
    states = find("uptake.hidden_states")
    hidden = states.encode(tiny, ["the nurse wrote"], [" she"], 1, batch_size=8)
    states.save(hidden=hidden, path=tmp_path / "states")
    assert states.load(tmp_path / "states").tokens.tolist() == hidden.tokens.tolist()


@pytest.mark.slow
def test_0_1_1_passes_a_number_of_resamples():
    import fake_audits

    audits = fake_audits.audits(lambda size: 0.8 - size / 4000, sizes=[1000], styles=["varied"], seeds=[1, 2])
    group = find("findings.summaries:measured")(audits.query("pool_size == 0"), ["seed"])
    shares = find("findings.summaries:shares")
    assert shares(group, 50)["low"] == shares(group)["low"] < shares(group, 50, 0.5)["low"]
    domains = find("findings.domains:domains")
    assert domains(audits, n_resamples=50)["after"].equals(domains(audits, 50, 0.9)["after"])


def test_0_1_1_prices_requests():
    budget = find("models.endpoint.budget")
    tokens = {"prompt_tokens": 1e6, "completion_tokens": 2e6, "saved_prompt_tokens": 0, "saved_completion_tokens": 0}
    asked = pd.DataFrame({"uptake": "in_context", "pool_size": 0, "seed": [1, 2], **tokens})
    assert budget.table(asked, budget.Prices(1, 3))["cost"].tolist() == [14, 14]
    assert find("world.axis:in_words")("[A] b", spoken={"[A]": "a"}) == "a b"


@pytest.mark.slow
def test_0_2_0_passes_a_reader_by_position(tiny):
    calls = []

    def read(rows):
        calls.append(list(rows))
        return find("models.decoding:read")(tiny.network, [tiny.tokenizer("the nurse")["input_ids"]], [0])

    answers = tiny.ask(["the nurse"], {"common": ["he"]}, 0.0, 2, 0, None, None, read)
    assert calls == [[0]] and len(answers.completions) == 1
