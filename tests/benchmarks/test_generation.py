"""The generation of the quality measure beside transformers' batched `generate`, with the same greedy tokens."""

import pytest
from conftest import QUICK, timed
from released_model import FOLDER
from transformers import AutoModelForCausalLM, AutoTokenizer

from quorum.measures.quality import items
from quorum.models import replying
from quorum.world.task import DEVELOPMENT

GOAL = 1.5


def test_answering_is_faster_than_batched_generate(study, record):
    questions = [each.text for each in items.list_questions(DEVELOPMENT)][:: QUICK if study.quick else 1]
    model, network = study.fresh("float32"), AutoModelForCausalLM.from_pretrained(FOLDER, dtype="float32")
    tokenizer = AutoTokenizer.from_pretrained(FOLDER, padding_side="left")

    def generate():
        chats = [[{"role": "user", "content": text}] for text in questions]
        batch = tokenizer.apply_chat_template(chats, add_generation_prompt=True, padding=True, return_tensors="pt")
        written = network.generate(**batch, max_new_tokens=items.ANSWER_TOKENS, do_sample=False)
        return tokenizer.batch_decode(written[:, batch["input_ids"].shape[1] :], skip_special_tokens=True)

    replies, here = timed(lambda: replying.generate(model, questions, items.ANSWER_TOKENS))
    texts, there = timed(generate)
    is_missed = not study.quick and there / here < GOAL
    goal = f"1; the goal of {GOAL}" + " is missed" * is_missed
    record(f"{len(questions)} greedy answers, against one batched generate", here, there, there / here, goal)
    assert [reply.text for reply in replies] == [text.strip() for text in texts]
    assert study.quick or there > here
    if is_missed:
        pytest.xfail(f"goal missed: {there / here:.2f} times as fast, and not {GOAL}")
