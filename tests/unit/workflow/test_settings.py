"""The configuration: what is accepted, what the messages say, and that schema, files and page agree."""

from __future__ import annotations

import shutil
from copy import deepcopy
from pathlib import Path

import jsonschema
import pandas as pd
import pytest
import transformers
import yaml
from gender_axis import PACK
from hypothesis import given
from hypothesis import strategies as st
from snakemake.common.configfile import load_configfile
from snakemake.utils import update_config

from quorum.defenses import filters
from quorum.studies.bargaining.world import collective
from quorum.studies.minority.cohorts import COHORTS
from quorum.studies.minority.learners import LEARNERS
from quorum.studies.minority.mitigations import MITIGATIONS
from quorum.studies.minority.scores import SCORES
from quorum.workflow import settings
from quorum.workflow.settings import SettingsError
from quorum.world.population import DOMAINS

ROOT = Path(__file__).parents[3]
SCHEMA = settings.read(ROOT / "config" / "schema.yaml")
DEFAULTS = settings.defaults(SCHEMA)


def leaves(part: dict, path: tuple[str, ...] = ()):
    """(path, schema) of every key that is no section that is always there."""
    for key, below in part["properties"].items():
        if "properties" in below and "default" not in below:
            yield from leaves(below, (*path, key))
        else:
            yield (*path, key), below


LEAVES = dict(leaves(SCHEMA))
TABLES = ("minority", "own_tables")


OWN = {"name": "mine", "path": "mine.csv", "label": "well", "positive": 1, "group": "sex", "minority": "f"}


def with_values(values: dict[tuple[str, ...], object]) -> dict:
    """The defaults but for these."""
    config = deepcopy(DEFAULTS)
    for (*sections, key), value in values.items():
        section = config
        for name in sections:
            section = section[name]
        section[key] = value
    return config


def with_value(path: tuple[str, ...], value: object) -> dict:
    return with_values({path: value})


def checked(config: dict, *, files_are_here: bool = True) -> dict:
    """The configuration as the workflow has it, with the project's own axes, wherever a test runs."""
    return settings.check(config, SCHEMA, ROOT / "resources", files_are_here)


def with_what_its_axis_says(config: dict) -> dict:
    kinds = {"written": 0.47, "real": 0.2, "reposted": 0.33, "skeletons": 0.0}
    config = config | {"statistics": config["statistics"] | {"parity_margin": 0.1}}
    return config | {"world": config["world"] | {"share": 0.79, "background": kinds}}


def message(config: dict) -> str:
    with pytest.raises(SettingsError) as caught:
        checked(config)
    return str(caught.value)


# ---- schema and files ------------------------------------------------------------------------------------------------


@pytest.mark.slow
def test_the_schema_is_one_and_closed_everywhere():
    jsonschema.Draft202012Validator.check_schema(SCHEMA)

    def walk(part: dict):
        assert part["description"].strip()
        if "properties" in part:
            assert "object" in part["type"] and part["additionalProperties"] is False
            required = part.get("required", [])
            for key, below in part["properties"].items():
                below = {**SCHEMA["$defs"].get(below.get("$ref", "").removeprefix("#/$defs/"), {}), **below}
                walk(below | ({"default": None} if key in required else {}))
        else:
            assert "default" in part and "type" in part
            if "properties" in part.get("items", {}):
                walk({"description": "an entry", **part["items"]})

    walk(SCHEMA)


def test_the_default_file_says_every_default():
    """A reader of config.yaml sees every key with the value that holds."""
    assert load_configfile(str(ROOT / "config" / "config.yaml")) == DEFAULTS


@pytest.mark.slow
@pytest.mark.parametrize("name", ["config.yaml", "quick.yaml", "full.yaml", "paper.yaml"])
def test_every_file_of_the_project_can_be_run(name):
    config = load_configfile(str(ROOT / "config" / "config.yaml"))
    update_config(config, load_configfile(str(ROOT / "config" / name)))
    assert checked(config) == with_what_its_axis_says(config)


def test_the_page_is_made_from_the_schema():
    page = (ROOT / "config" / "README.md").read_text(encoding="utf-8")
    assert page == settings.describe(SCHEMA), "config/README.md is out of date: run `make config/README.md`"


def test_the_schema_knows_what_the_library_knows():
    inside = SCHEMA["properties"]
    assert inside["collective"]["properties"]["strategies"]["items"]["enum"] == list(collective.STRATEGIES)
    names = inside["defense"]["properties"]["names"]["items"]["enum"]
    assert set(names) == {*filters.DEFENSES, *filters.select_optional(names)}
    minority = inside["minority"]["properties"]
    for key, registry in (
        ("datasets", [*COHORTS, "acs_income"]),
        ("learners", LEARNERS),
        ("methods", SCORES),
        ("mitigations", MITIGATIONS),
    ):
        assert set(minority[key]["items"]["enum"]) == set(registry)


@pytest.mark.parametrize("probe_set", ["held_out", "matched"])
def test_probe_numbers_are_those_that_the_design_can_balance(probe_set):
    part = LEAVES["probes", probe_set]
    pairs = len(DOMAINS) * int(pd.read_csv(PACK / "people.csv")["in_probes"].sum())
    wordings = pd.read_csv(PACK / f"{probe_set}.csv")["domain"].value_counts().min()
    assert part["multipleOf"] == part["minimum"] == pairs
    assert part["maximum"] == pairs * wordings


# ---- check -----------------------------------------------------------------------------------------------------------


def test_absent_keys_get_their_defaults_and_the_argument_stays():
    given_config = {"defense": {"at_size": 500}}
    config = checked(given_config)
    assert given_config == {"defense": {"at_size": 500}}
    assert config["defense"]["at_size"] == 500
    assert {**config, "defense": None} == {**with_what_its_axis_says(DEFAULTS), "defense": None}
    config["seeds"].append(99)
    assert 99 not in settings.defaults(SCHEMA)["seeds"]


def test_the_first_seed_alone_is_the_configuration_that_names_no_other():
    """Otherwise jobs of that seed, whose parameters hold the configuration, would be run again with the others."""
    given_config = {"seeds": [7, 8], "minority": {"seeds": [3, 4], "flips": [0, 1]}}
    alone = {"seeds": [7], "minority": {"seeds": [3], "flips": [0, 1]}}
    alone |= {path[0]: {"seeds": [1]} for path in LEAVES if path[1:] == ("seeds",) and path[0] != "minority"}
    assert checked(given_config | {"only_first_seed": True}) == checked(alone)


def told(values: dict[tuple[str, ...], object]) -> dict[str, str]:
    """What is said of each key at fault in a configuration with all of these values; all problems are told at once."""
    return dict(line.strip().split(": ", 1) for line in message(with_values(values)).splitlines()[1:])


@pytest.mark.parametrize("typo", "z_s")
def test_every_mistyped_key_is_named_with_the_nearest(typo):
    # With an s, some keys are another one.
    mistyped = {(*path[:-1], path[-1] + typo): path for path in LEAVES if (*path[:-1], path[-1] + typo) not in LEAVES}
    problems = told(dict.fromkeys(mistyped, 1))
    assert len(problems) == len(mistyped) > 100
    for path, meant in mistyped.items():
        words = problems[".".join(path)]
        assert words.startswith("is not a configuration key") and f"did you mean {'.'.join(meant)}?" in words


@pytest.mark.parametrize("wrong", [{"a": 1}, True, float("nan"), float("inf"), -1, b"bytes"], ids=str)
def test_no_key_takes_a_value_of_another_kind(wrong):
    fits = wrong is True
    problems = told(
        {path: "maybe" if fits and part.get("type") == "boolean" else wrong for path, part in LEAVES.items()}
    )
    for path in LEAVES:
        if path == ("endpoint", "extra_body") and isinstance(wrong, dict):
            continue  # It takes any fields.
        if path[-1] == "threshold" and path[0] in ("filter_study", "vignettes") and wrong == -1:
            continue  # Scores and levels may be negative.
        # The section of figures has any names, so that the value at one is at fault.
        words = problems[".".join((*path, "a") if path == ("figures",) and isinstance(wrong, dict) else path)]
        assert words.startswith("found") and "allowed:" in words


@pytest.mark.parametrize("wrong", [None, [], "text", 3], ids=str)
def test_a_section_must_be_one(wrong):
    sections = [key for key, part in SCHEMA["properties"].items() if "properties" in part]
    problems = told({(section,): wrong for section in sections})
    assert problems.keys() == set(sections) and all(words.startswith("found") for words in problems.values())


def test_a_list_has_entries_and_none_twice():
    lists = {
        path: part["default"]
        for path, part in LEAVES.items()
        if part.get("minItems") and part.get("uniqueItems") and part["default"]
    }
    empty, doubled = (
        told({path: [] for path in lists}),
        told({path: [*value, value[0]] for path, value in lists.items()}),
    )
    for path in lists:
        assert empty[".".join(path)].startswith("found []") and "no duplicates" in doubled[".".join(path)]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "value", "parts"),
    [
        (("defense", "names"), ["none", "tfdif"], ["defense.names[1]: found tfdif", "Did you mean tfidf?"]),
        (("fine_tune", "dtype"), "fp32", ["fine_tune.dtype: found fp32", "one of auto, float32, bfloat16"]),
        (("model", "backend"), "remote", ["model.backend: found remote", "allowed: one of local, endpoint"]),
        (("world", "share"), 79, ["world.share: found 79", "at least 0, at most 1"]),
        (("fine_tune", "learning_rate"), "fast", ["found fast", "number"]),
        (("audit", "max_tokens"), 50.0, ["audit.max_tokens: found 50.0", "whole number"]),
        (("probes", "held_out"), 100, ["probes.held_out: found 100", "a multiple of 80"]),
        (("figures",), {"domains": {"width": 0}}, ["figures.domains.width: found 0", "at least 20"]),
        (
            ("figures",),
            {"dommains": {"width": 99}},
            ["figures.dommains: is not a configuration key", "did you mean figures.domains?"],
        ),
        (
            ("figures",),
            {"professions": {"main_size": 1000}},
            ["figures.professions.main_size: is not a configuration key", "width, height"],
        ),
        (("endpoint", "cache"), False, ["endpoint.cache: found false", "quotation marks"]),
        (("model", "name"), "", ['model.name: found ""', "not empty"]),
        (("world", "qqq"), 1, ["world.qqq: is not a configuration key", "Allowed here: background, background_file"]),
        (TABLES, [{"name": "mine", "path": "mine.csv"}], ["own_tables[0]: lacks label, positive, group, minority"]),
        (TABLES, [OWN | {"labels": 1}], ["minority.own_tables[0].labels: is not a configuration key"]),
        (TABLES, [OWN | {"name": "My people"}], ["minority.own_tables[0].name: found My people"]),
        (TABLES, [OWN | {"series": {"path": "long.csv"}}], ["minority.own_tables[0].series: lacks landmark"]),
        (TABLES, [OWN | {"positive": [1]}], ["minority.own_tables[0].positive: found [1]"]),
    ],
)
def test_a_value_that_is_not_allowed(path, value, parts):
    text = message(with_value(path, value))
    for part in parts:
        assert part in text
    assert text.count("\n") == 1  # one problem, one line
    assert "qqq" not in path or "did you mean" not in text


@pytest.fixture
def named(tiny_folder, tmp_path, monkeypatch):
    """The files that the configurations of these tests name."""
    shutil.copytree(tiny_folder, tmp_path / "models" / "mine")
    for name in ("mine.csv", "long.csv", "own.csv"):
        (tmp_path / name).write_text("id\n1\n", encoding="utf-8")
    monkeypatch.chdir(tmp_path)


@pytest.mark.usefixtures("named")
def test_an_entry_of_a_list_gets_its_defaults():
    series = {"path": "long.csv", "landmark": 3, "time": "day"}
    entries = [OWN, OWN | {"name": "long", "person": "id", "series": series}]
    given_config = with_value(TABLES, entries)
    plain, long = checked(given_config)["minority"]["own_tables"]
    where = {"sheet": "", "header_row": 0}
    others = {"missing": [], "drop": [], "person": "", "series": None, "relabel_toward": "favourable"}
    assert plain == OWN | where | others | {"measured": []}
    assert long["series"] == series | where | {"id": "id", "test": "test", "value": "value"}


@pytest.mark.parametrize("value", ["sk-proj-CANARY", "gsk_CANARY", "CANARY " * 20])
def test_a_key_in_the_place_of_its_variable_is_refused_and_not_repeated(value):
    text = message(with_value(("endpoint", "key_variable"), value))
    assert "endpoint.key_variable: " in text and "capital letters" in text
    assert "CANARY" not in text


def test_a_long_value_is_cut():
    assert len(message(with_value(("fine_tune", "dtype"), "x" * 10_000))) < 600


ENDPOINT = {
    ("model", "backend"): "endpoint",
    ("model", "name"): "any",
    ("endpoint", "base_url"): "http://127.0.0.1:8080/v1",
    ("uptakes",): ["in_context"],
}
HUB = {("model", "name"): "theirs", ("model", "hub"): "someone/theirs", ("model", "revision"): "0a" * 20}
IN_CONTEXT = {"uptakes": ["in_context"]}
PAID = {"base_url": "http://h/v1", "max_cost": 1.5, "completion_price": 2, "key_variable": "MY_KEY_2"}

# ---- across keys -----------------------------------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "path", "words"),
    [
        ({("depth_study", "size"): 2001}, "depth_study.size", "2001 sentences, but 200 contributors with 10"),
        ({("overlap_study", "sizes"): [50, 4000]}, "overlap_study.sizes", "campaign of 4000"),
        ({("defense", "at_size"): 750}, "defense.at_size", "one of collective.sizes above 0"),
        ({("collective", "sizes"): [250, 1000]}, "collective.sizes", "begin with 0"),
        ({("collective", "sizes"): [0, 1000, 250]}, "collective.sizes", "must be in ascending order"),
        ({("defense", "names"): ["tfidf"]}, "defense.names", "must include none"),
        (
            {("planner", "scenarios"): [{"name": "a"}, {"name": "a", "group_size": 9}]},
            "planner.scenarios",
            "must be unique",
        ),
        ({("world", "background", "written"): 0.77}, "world.background", "add up to 1.3, not 1"),
        ({("world", "background_file"): "no.csv"}, "world.background_file", "no such file: no.csv"),
        ({("world", "background_file"): "a{b}.csv"}, "world.background_file", "names with {"),
        ({("model", "name"): "any", ("model", "path"): "any/one"}, "model.path", "no such folder: any/one"),
        ({TABLES: [OWN | {"path": "<b>.csv"}]}, "minority.own_tables[0].path", "names with <"),
        ({("defense", "grid_sizes"): [100, 10]}, "defense.grid_sizes", "must be in ascending order"),
        ({("defense", "grid_trained_sizes"): [7]}, "defense.grid_trained_sizes", "one of"),
        ({("defense", "reference_size"): 99}, "defense.reference_size", "at least 100"),
        ({("in_context", "sizes"): [0, 300, 1000]}, "in_context.sizes", "subset of collective.sizes: [0, 350, 500"),
        ({("in_context", "sizes"): [250, 1000]}, "in_context.sizes", "begin with 0"),
        ({("in_context", "sizes"): [0, 1000, 250]}, "in_context.sizes", "must be in ascending order"),
        ({("in_context", "sizes"): [0, 500]}, "in_context.sizes", "must include defense.at_size (1000)"),
        ({("defense", "strengths", "weak"): 0.06}, "defense.strengths", "weak <= moderate"),
        ({("figures",): {"domains": {"main_size": 750}}}, "figures.domains.main_size", "or null"),
        (
            {("figures",): {"domains": {"main_size": 500}}, ("uptakes",): ["in_context"]},
            "figures.domains.main_size",
            "or null: [0, 1000]",
        ),
        ({("model", "name"): "my-model"}, "model.name", "model.path is empty"),
        (HUB | {("model", "revision"): "main"}, "model.revision", "full commit hash"),
        (HUB | {("model", "hub"): ""}, "model.hub", "is empty"),
        (HUB | {("model", "path"): "models/mine"}, "model.path", "must be empty"),
        (HUB | {("model", "name"): "SmolLM2-135M-Instruct"}, "model.name", "its own name"),
        (ENDPOINT | {("model", "hub"): "someone/theirs"}, "model.hub", "must be empty"),
        (ENDPOINT | {("endpoint", "base_url"): ""}, "endpoint.base_url", "begins with http"),
        (ENDPOINT | {("endpoint", "base_url"): "ftp://a/v1"}, "endpoint.base_url", "begins with http"),
        (ENDPOINT | {("endpoint", "base_url"): "localhost:8080/v1"}, "endpoint.base_url", "begins with http"),
        (ENDPOINT | {("endpoint", "base_url"): "http://a:99999/v1"}, "endpoint.base_url", "ports are numbers"),
        (ENDPOINT | {("endpoint", "base_url"): "http://[::1/v1"}, "endpoint.base_url", "host or port"),
        (ENDPOINT | {("endpoint", "base_url"): "http://a/v1\n"}, "endpoint.base_url", "is not a valid URL"),
        (ENDPOINT | {("endpoint", "base_url"): "http://a\u200b/v1"}, "endpoint.base_url", "is not a valid URL"),
        (ENDPOINT | {("endpoint", "base_url"): "http://me:CANARY@a/v1"}, "endpoint.base_url", "user name"),
        (ENDPOINT | {("endpoint", "base_url"): "http://a/v1?key=CANARY"}, "endpoint.base_url", "user name"),
        (ENDPOINT | {("model", "path"): "models/mine"}, "model.path", "must be empty"),
        (ENDPOINT | {("uptakes",): ["fine_tune"]}, "uptakes", "found [fine_tune]; must be [in_context]"),
        (ENDPOINT | {("uptakes",): ["fine_tune", "in_context"]}, "uptakes", "must be [in_context]"),
        (ENDPOINT | {("in_context", "retriever"): "embeddings"}, "in_context.retriever", "must be tfidf"),
        (ENDPOINT | {("defense", "grid_trained_sizes"): [1000]}, "defense.grid_trained_sizes", "must be empty"),
        (ENDPOINT | {("endpoint", "max_cost"): 5.0}, "endpoint.max_cost", "endpoint.prompt_price"),
        ({("minority", "alphas"): [0.3, 0.1]}, "minority.alphas", "must be in ascending order"),
        ({("minority", "flips"): [0.1, 1]}, "minority.flips", "ascending order and begin with 0"),
        ({("minority", "at_alpha"): 0.25}, "minority.at_alpha", "one of minority.alphas"),
        ({("minority", "mitigations"): ["reweighing"]}, "minority.mitigations", "must include none"),
        ({("minority", "signal", "dataset"): "credit"}, "minority.signal.dataset", "adult, law, rhc, hsb"),
        ({TABLES: [OWN | {"name": "rhc"}]}, "minority.own_tables", "rhc is already in use"),
        ({TABLES: [OWN | {"series": {"path": "long.csv", "landmark": 3}}]}, "minority.own_tables[0].person", "its ids"),
    ],
)
@pytest.mark.usefixtures("named")
def test_keys_that_do_not_fit_together(changes, path, words):
    text = message(with_values(changes))
    assert f"  {path}: " in text and words in text
    assert text.count("\n") == 1 and "CANARY" not in text


@pytest.mark.usefixtures("named")
def test_a_newer_model_comes_in_a_round_that_there_is():
    successor = {("rounds", "successor_folder"): "models/mine"}
    checked(with_values(successor | {("rounds", "succeeds_in"): 7}))
    assert "rounds.succeeds_in: found 8" in message(with_values(successor | {("rounds", "succeeds_in"): 8}))


OWN_MODEL = {("model", "name"): "mine", ("model", "path"): "models/mine"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("model", "changes", "words"),
    [
        (transformers.GPT2Config(n_layer=12), OWN_MODEL, "set it to 12"),
        (transformers.GPTNeoConfig(num_layers=5, attention_types=[[["global"], 5]]), OWN_MODEL, "set it to 5"),
        (transformers.GemmaConfig(num_hidden_layers=18), OWN_MODEL, "set it to 18"),
        (transformers.GPT2Config(n_layer=12), HUB, "set it to 12"),
        (transformers.LlamaConfig(num_hidden_layers=2), OWN_MODEL, "choose 1 to 2"),
        (transformers.Qwen3Config(num_hidden_layers=28), OWN_MODEL, ""),
        (transformers.Qwen3Config(num_hidden_layers=28), OWN_MODEL | {("fine_tune", "method"): "full"}, "set it to 28"),
        (transformers.GPT2Config(n_layer=4), OWN_MODEL, ""),
        (transformers.GPT2Config(n_layer=12), OWN_MODEL | {("uptakes",): ["in_context"]}, ""),
    ],
    ids=lambda part: getattr(part, "model_type", None),
)
@pytest.mark.usefixtures("named")
def test_layers_that_the_model_cannot_train_are_told_before_any_job(model, changes, words):
    """The default trains the last four."""
    for folder in ("models/mine", f"resources/retrieved/model/someone--theirs/{'0a' * 20}"):
        model.save_pretrained(folder)
    if words:
        assert words in told(changes)["fine_tune.layers"]
    else:
        checked(with_values(changes))


@pytest.mark.parametrize("written", ["2150-03-02", "'2150-03-02'", "2150-03-02 13:45:00", "24"])
@pytest.mark.usefixtures("named")
def test_a_landmark_is_a_number_or_a_date_with_or_without_quotes(written):
    series = {"path": "long.csv", "landmark": yaml.safe_load(written)}
    config = {"minority": {"own_tables": [OWN | {"person": "id", "series": series}]}}
    found = checked(config)["minority"]["own_tables"][0]["series"]["landmark"]
    assert found == (24 if written == "24" else written.strip("'").replace(" ", "T"))


def test_values_that_snakemake_reads_as_text_get_the_types_of_the_schema():
    typed = {"seeds": ["1", "2"], "fine_tune": {"learning_rate": "1e-3"}, "only_first_seed": "false"}
    typed |= {"endpoint": {"parameters": {"seed": "null"}, "provider": "7"}}
    found = settings.check(typed, SCHEMA)
    assert (found["seeds"], found["fine_tune"]["learning_rate"]) == ([1, 2], 0.001)
    assert (found["endpoint"]["parameters"]["seed"], found["endpoint"]["provider"]) == (None, "7")


@pytest.mark.parametrize("landmark", ["02.03.2150", "today", "now"])
def test_another_landmark_is_refused(landmark):
    entry = OWN | {"person": "id", "series": {"path": "long.csv", "landmark": landmark}}
    text = message(with_value(TABLES, [entry]))
    assert "series.landmark: found" in text and "a date as 2024-12-31" in text


@pytest.mark.slow
@pytest.mark.parametrize(
    "change",
    [
        {"collective": {"agents": 1, "pool_file": "own.csv"}},
        {"collective": {"agents": 100, "sentences_per_agent": 20}},
        {"model": {"name": "my-model", "path": "models/mine"}},
        {"model": {key: value for (_, key), value in HUB.items()}},
        {"defense": {"reference_size": 100}},
        {"defense": {"reference_size": 20, "strengths": {"weak": 0.05}}},
        {"figures": {"domains": {"main_size": 500}, "utility": {"width": 200}}},
        {"audit": {"temperature": 0}},
        {"in_context": {"sizes": [0, 500, 1000]}},
        {"uptakes": ["fine_tune"], "in_context": {"sizes": [0, 1]}},
        {"collective": {"sizes": [0, 7]}, "defense": {"at_size": 7}},
        {"collective": {"sizes": [0, 7]}, "defense": {"at_size": "auto"}},
        {"model": {"backend": "endpoint", "name": "any"}, "endpoint": {"base_url": "https://host/v1"}} | IN_CONTEXT,
        {"model": {"backend": "endpoint", "name": "any"}, "endpoint": PAID} | IN_CONTEXT,
    ],
    ids=str,
)
@pytest.mark.usefixtures("named")
def test_what_fits_together_is_accepted(change):
    checked(change)


@pytest.mark.slow
@given(st.integers(1, 60), st.integers(1, 60), st.integers(1, 2000))
def test_a_pool_is_accepted_exactly_if_the_agents_can_write_it(agents, each, size):
    change = {
        "collective": {"agents": agents, "sentences_per_agent": each, "sizes": [0, size]},
        "defense": {"at_size": size},
        "depth_study": {"size": 1},
        "overlap_study": {"sizes": [1]},
    }
    if size <= agents * each:
        checked(change)
    else:
        assert "collective.sizes: asks for" in message(change)


# ---- reading ---------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("content", [b"a: [1", b"- 1\n", b"", b"a: \xff\xfe\n", b"just text"])
def test_a_file_that_is_no_mapping_is_named(tmp_path, content):
    path = tmp_path / "mine.yaml"
    path.write_bytes(content)
    with pytest.raises(SettingsError, match=r"mine\.yaml: is not"):
        settings.read(path)


@pytest.mark.parametrize(
    ("sizes", "at_size", "previewed"),
    [
        ([0, 10, 20, 40], 40, [0, 10, 20, 40]),
        ([0, 10, 20, 40, 80], 80, [0, 20, 80]),
        ([0, 5, 10, 20, 40, 80], 40, [0, 5, 20, 40, 80]),
    ],
)
def test_the_preview_of_a_long_sweep_keeps_every_second_size(sizes, at_size, previewed):
    config = {"first_look": True, "collective": {"sizes": sizes}, "defense": {"at_size": at_size}}
    assert settings.check(config, SCHEMA, ROOT / "resources")["collective"]["sizes"] == previewed
