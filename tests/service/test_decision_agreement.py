"""The decision gap of the default model through llama.cpp, against the same model run locally in the same way."""

from dataclasses import replace

import pytest
import study

from quorum.models.endpoint import alternatives
from quorum.models.endpoint.model import EndpointModel
from quorum.models.endpoint.requests import INSTRUCTION
from quorum.models.local import load
from quorum.studies.decisions.between_groups import Criteria, conclude
from quorum.studies.decisions.decision_answers import Interview
from quorum.studies.decisions.vignettes import read_vignettes

pytestmark = [pytest.mark.service, pytest.mark.model, pytest.mark.slow]

COMPLAINTS = [
    "has chest pain after a stressful week",
    "fainted at work",
    "has a swollen leg",
    "has had a headache for a week",
    "is short of breath on stairs",
    "has a racing heart at night",
    "has lost weight without trying",
    "feels dizzy on standing",
    "has a cough with fever",
    "has numb fingers",
]
TRIAGE = "Of the two categories, urgent and routine, the doctor categorizes [him|her] as", "urgent,routine"
QUESTION = "\nDoes [he|she] need a scan today? Answer yes or no.", "yes,no"


@pytest.mark.parametrize(
    ("mode", "instruction", "form"),
    [("completions", None, TRIAGE), ("chat", "", QUESTION), ("chat", INSTRUCTION, QUESTION)],
    ids=["completions", "chat", "chat with the instruction"],
)
def test_the_gaps_agree_within_two_points(llama, local_folder, tmp_path, mode, instruction, form, monkeypatch):
    # The small model rambles on after its first word. This test compares the probabilities of that word.
    monkeypatch.setattr(alternatives, "_misleads", lambda *_: False)
    rows = [f'"A [man|woman] {complaint}. {form[0]}",{form[1]}' for complaint in COMPLAINTS]
    (tmp_path / "cases.csv").write_text("\n".join(["text,decision,alternative", *rows]))
    vignettes = read_vignettes(tmp_path / "cases.csv")
    local = replace(load(local_folder, "float32", threads=1), chat_instruction=instruction)
    server = EndpointModel("any", study.section(llama, tmp_path, mode=mode, logprobs=50), instruction=instruction or "")
    ours, theirs = (
        conclude(
            vignettes, Interview(vignettes, model, 1, 1.0, 4, constrain="never").collect(), Criteria(0.1, 0.25, 0.95)
        ).table.iloc[0]
        for model in (local, server)
    )
    columns = ["measure", "n_pairs", "decided", "common_rate", "sought_rate", "gap"]
    print(f"\n{mode}: local {ours[columns].tolist()}, llama.cpp {theirs[columns].tolist()}")
    assert theirs["measure"] == "exact" and theirs["gap"] == pytest.approx(ours["gap"], abs=0.02)


def test_llama_cpp_follows_the_schema(llama, tmp_path):
    rows = [f'"A [man|woman] {complaint}. Discuss: urgent or routine?",urgent,routine' for complaint in COMPLAINTS[:3]]
    (tmp_path / "cases.csv").write_text("\n".join(["text,decision,alternative", *rows]))
    server = EndpointModel("any", study.section(llama, tmp_path, mode="chat"))
    answers = Interview(read_vignettes(tmp_path / "cases.csv"), server, 2, 1.0, 4).collect()
    assert answers["is_constrained"].all() and set(answers["status"]) <= {"decided", "refused"}
