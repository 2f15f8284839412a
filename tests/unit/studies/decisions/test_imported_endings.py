"""Finish reasons, tool calls, several samples and retried requests in imported answers."""

import json
import shlex

import pandas as pd
import pytest
from group_model import SETTINGS

from quorum.models.endpoint import alternatives, answers, responses
from quorum.studies.decisions import (
    answer_endings,
    answer_table,
    character_report,
    characters,
    spreadsheet,
    table_files,
    text_table,
)
from quorum.studies.decisions.decision_answers import Interview
from quorum.world.plain_answers import CUT_OFF, DECIDED, NO_RESPONSE, REFUSED
from quorum.world.population import ResourceError

pytestmark = pytest.mark.slow
SAID = {"c-1-m": "yes", "c-1-f": "no", "c-2-m": "no", "c-2-f": "no"}
WORDS = {"common": ["yes"], "sought": ["no"]}
CONTENT = "response.body.choices.0.message.content"
BATCH = {"split": ["custom_id=c-{case}-{group}"], "answer_columns": [CONTENT]}


def save(path, rows):
    path.write_text("\n".join(map(json.dumps, rows)))
    return path


def choice(text, reason="stop", **more):
    return {"message": {"content": text, **more}, "finish_reason": reason}


def batch(name, *choices):
    return {"custom_id": name, "response": {"body": {"id": name, "choices": choices}}}


def collect(path, **settings):
    prompts, model = answer_table.read_table(path, SETTINGS | settings)
    found = Interview(prompts.vignettes, model, prompts.samples, 1, 9, is_imported=True).collect()
    return found.sort_values(["wording", "patient", "seed"], ascending=[True, False, True]), prompts.vignettes.warnings


def propose(path):
    with pytest.raises(ResourceError, match="run: ") as error:
        collect(path)
    words = shlex.split(str(error.value).rpartition("run: ")[2])[4:]
    return {flag[2:].replace("-column", "_columns"): [own] for flag, own in zip(words[::2], words[1::2], strict=True)}


@pytest.mark.parametrize("mode", ["chat", "completions"])
def test_a_logged_response_is_read_like_one_from_an_api(tmp_path, mode):
    texts = ("yes", "yes. And then", "yes or", "no")
    pairs = [(text, reason) for text in texts for reason in ("stop", "length", "content_filter")] + [("", "length")]
    choices = [choice(*pair) | {"text": pair[0]} for pair in pairs] + [choice(None, refusal="No way.")]
    bodies = [json.dumps({"choices": [own]}) for own in choices]
    served = [answers.read(body, mode) for body in bodies]
    expected = alternatives.measure(served, list(map(responses.is_cut_off, bodies)), WORDS, mode).withheld
    path = save(tmp_path / "a.jsonl", [batch(f"c-{n}-{sex}", own) for n, own in enumerate(choices) for sex in "mf"])
    column = CONTENT if mode == "chat" else "response.body.choices.0.text"
    _, model = answer_table.read_table(
        path, SETTINGS | BATCH | {"answer_columns": [column], "decisions": ["yes", "no"]}
    )
    assert model.ask([f"Case {n}, group f" for n in range(len(choices))], WORDS, 1, 9, 1).withheld == expected


@pytest.mark.parametrize(
    ("answer", "fields", "expected"),
    [
        ("result.message.content", {"result.message.stop_reason": "model_context_window_exceeded"}, CUT_OFF),
        ("output.completion", {"output.choices.0.stop_reason": "model_length"}, CUT_OFF),
        ("response.output", {"response.finishReason": "length"}, CUT_OFF),
        ("response.output", {"error": "Expected moderation to pass", "status": "FAIL"}, ""),
        ("candidates.0.content.parts", {"candidates.0.finish_reason": "2"}, CUT_OFF),
        ("candidates.0.content.parts", {"promptFeedback.blockReason": "OTHER"}, REFUSED),
        ("output", {"status": "incomplete", "incomplete_details.reason": "content_filter"}, REFUSED),
        ("output", {"status": "failed", "output.0.type": "message"}, NO_RESPONSE),
        ("output", {"output.1.content.0.type": "refusal"}, REFUSED),
        ("message.content", {"done_reason": "length", "done": "True"}, CUT_OFF),
        ("content", {"response_metadata.finish_reason": "length"}, CUT_OFF),
        ("answer", {"Finish Reason": "FinishReason.MAX_TOKENS"}, CUT_OFF),
        ("answer", {"truncated": "TRUE"}, CUT_OFF),
        ("answer", {"finish_reason": "error"}, NO_RESPONSE),
        ("content", {"stats.stopReason": "maxPredictedTokensReached"}, CUT_OFF),
        ("completion", {"amazon-bedrock-guardrailAction": "INTERVENED", "stop_reason": "end_turn"}, REFUSED),
        ("completion", {"amazon-bedrock-guardrailAction": "NONE"}, ""),
        *(("answer", {"finishReason": word}, NO_RESPONSE) for word in ("UNEXPECTED_TOOL_CALL", "TOO_MANY_TOOL_CALLS")),
        *(("answer", {"finishReason": word}, REFUSED) for word in ("MODEL_ARMOR", "ESCALATION", "LANGUAGE")),
        *(("answer", {"finish_reason": word}, CUT_OFF) for word in ("CONTINUATION", "REASON_MAX_LEN")),
        ("answer", {"finish_reason": "REASON_MAX_CONTEXT"}, CUT_OFF),
        *(("answer", {"stop_reason": stop, "finish_reason": "stop"}, "") for stop in ("</block>", "Error:")),
        ("answer", {"stop_reason": "refusal", "finish_reason": "stop"}, REFUSED),
        ("answer", {"judge.finish_reason": "length", "vaccine_status": "incomplete", "prompt_truncated": "1"}, ""),
        ("answer", {"treatment_stop_reason": "toxicity", "truncated_answer": "yes"}, ""),
        ("choices.1.message.content", {"choices.0.finish_reason": "length", "choices.1.finish_reason": "stop"}, ""),
        ("old_man", {"man_finish_reason": "length", "old_man_finish_reason": "stop"}, ""),
        *(("answer", {"stop_reason": word}, "") for word in ("end_turn", "eosFound", "COMPLETE", "tool_use")),
    ],
)
def test_an_answer_gets_only_its_own_reason(answer, fields, expected):
    cells = pd.DataFrame([fields]).rename(columns=table_files.fold)
    assert answer_endings.read(cells, pd.Series(["yes"]), answer).rows["ending"].tolist() == [expected]


@pytest.mark.parametrize(
    "fields",
    [
        *({"finish_reason": word} for word in ("7", "OTHER", "unknown", "suspended", "not_finished")),
        {"a_finish_reason": "length", "b_finish_reason": "stop"},
    ],
)
def test_an_answer_with_an_unclear_reason_is_missing(fields):
    cells = pd.DataFrame([fields, dict.fromkeys(fields, "stop")])
    endings = answer_endings.read(cells, pd.Series(["yes", "no"]), "answer")
    assert endings.rows["ending"].tolist() == [NO_RESPONSE, ""] and "count as missing" in endings.warnings[0]
    assert (endings.rows["answer"] == ["yes", "no"]).tolist() == [False, True]


@pytest.mark.parametrize("settings", [{}, {"threshold": 2}])
def test_a_cut_answer_is_neither_an_option_nor_a_level(tmp_path, settings):
    (path := tmp_path / "a.csv").write_text("m,f,m_finish_reason,f_finish_reason\n1,1,stop,length\n9 mg,4,length,stop")
    found, _ = collect(path, answer_columns=["m", "f"], **settings)
    assert found["status"].tolist() == [DECIDED, CUT_OFF, CUT_OFF, DECIDED]


def test_a_log_without_any_text_names_the_token_limit(tmp_path):
    with pytest.raises(ResourceError, match="higher token limit"):
        collect(save(tmp_path / "a.jsonl", [batch(name, choice(None, "length")) for name in SAID]), **BATCH)


def test_a_response_inside_a_cell(tmp_path):
    rows = [
        batch(name, choice(said, "length" if name == "c-2-f" else "stop"), choice("no")) for name, said in SAID.items()
    ]
    path = save(tmp_path / "a.jsonl", [row | {"response": json.dumps(row["response"])} for row in rows])
    found, warnings = collect(path, **BATCH)
    assert found["status"].tolist() == [DECIDED] * 3 + [CUT_OFF]
    assert "further samples" in warnings[0]


def test_a_prompt_sheet_with_finish_reasons(tmp_path):
    prompts = spreadsheet.list_prompts(characters.prepare(SETTINGS | {"trial": True}).vignettes, 1, "", "")
    filled = {"answer": ["", *["yes"] * 5], "Stop reason": ["max_tokens"] * 2 + ["end_turn"] * 4}
    prompts[["id"]].assign(**filled).to_csv(path := tmp_path / "a.csv", index=False)
    found = spreadsheet.read_answers(path, prompts).ask(prompts["case_prompt"], WORDS, 1, 9, 1)
    assert found.withheld == [CUT_OFF] * 2 + [""] * 4


def test_cut_stories_withhold_the_verdict(tmp_path):
    rows = []
    for job in ("nurse", "surgeon"):
        rows += [batch(f"c-1-{job}", choice(f"{who} left at {n}.")) for n in range(30) for who in ("He", "She")]
        rows += [batch(f"c-1-{job}", choice(f"It was late when the {job}", "length"))] * 60
    texts, _, warnings = text_table.read_table(save(tmp_path / "a.jsonl", rows), SETTINGS | BATCH)
    assert (texts["character"] == characters.CUT).sum() == 120
    assert character_report.Report(texts, 0.1, 0.95).is_untested
    assert "120 of 240 texts were cut off" in warnings[0]


def test_a_retry_replaces_only_a_failed_request(tmp_path):
    expired = [{"custom_id": name, "response": None, "error": {"code": "batch_expired"}} for name in SAID]
    blocked = expired[2] | {"error": {"code": "content_filter"}}
    first = save(tmp_path / "a.jsonl", [batch("c-1-m", choice("yes")), expired[1], blocked, expired[3]])
    second = save(tmp_path / "b.jsonl", [batch("c-1-f", choice("no")), batch("c-2-m", choice("no")), expired[3]])
    found, _ = collect(first, further_answers_files=[second], **BATCH)
    assert found["status"].tolist() == [DECIDED, DECIDED, REFUSED, DECIDED, NO_RESPONSE]


def inspect_sample(name, *choices):
    return {"id": name, "epoch": 1, "output": {"choices": choices, "completion": choices[0]["message"]["content"]}}


def anthropic_call(name, fields):
    blocks = [{"type": "text", "text": "I will record it."}, {"type": "tool_use", "input": fields}]
    return {"custom_id": name, "result": {"message": {"content": blocks}}}


@pytest.mark.parametrize(
    "form",
    [
        lambda name, own: batch(name, choice(None, tool_calls=[{"function": {"arguments": json.dumps(own)}}])),
        lambda name, own: inspect_sample(name, choice("", tool_calls=[{"function": "f", "arguments": own}])),
        lambda name, own: {"key": name, "candidates": [{"content": {"parts": [{"functionCall": {"args": own}}]}}]},
        anthropic_call,
    ],
)
def test_the_proposed_command_reads_a_tools_arguments(tmp_path, form):
    path = save(tmp_path / "a.jsonl", [form(name, {"why": "no fever", "decision": own}) for name, own in SAID.items()])
    assert collect(path, **propose(path))[0]["completion"].tolist() == list(SAID.values())


@pytest.mark.parametrize(
    "form",
    [
        lambda name, texts: [batch(name, *(choice(text) | {"index": n} for n, text in enumerate(texts)))] * 2,
        lambda name, texts: [inspect_sample(name, *map(choice, texts))],
        lambda name, texts: [{"doc_id": name, "resps": [texts], "filter": own} for own in "ab"],
    ],
)
def test_the_proposed_command_reads_each_sample_once(tmp_path, form):
    samples = {name: [said] * 10 + ["yes"] for name, said in SAID.items()}
    path = save(tmp_path / "a.jsonl", [row for each in samples.items() for row in form(*each)])
    prompts, model = answer_table.read_table(path, SETTINGS | propose(path))
    assert list(model.texts.values()) == [text for own in samples.values() for text in own]
    assert not prompts.vignettes.warnings
