"""A task's training on chats, against TRL's SFTTrainer and against worked examples."""

import copy
import os
import re
from importlib.resources import files

import pytest
import random_model
from small_task import write_task

from quorum.inputs.chat import UNTRAINED
from quorum.models import chat_labels, chat_template, local
from quorum.training import micro_batches, task_training
from quorum.world.task import folder

pytestmark = [pytest.mark.slow, pytest.mark.model]
TRAINING = {"batch_size": 3, "learning_rate": 0.02, "warmup": 0.1, "matrices": "all", "rank": 4, "alpha": 8}
CHATS = [(("user", f"Count to {n}, café 🙂"), ("assistant", " and ".join(map(str, range(n))))) for n in range(1, 9)]
MARKED = (
    "{% for m in messages %}{{ '<|im_start|>' + m.role + '\n' }}{% if m.role == 'assistant' %}{% generation %}"
    "{{ m.content + '<|im_end|>\n' }}{% endgeneration %}{% else %}{{ m.content + '<|im_end|>\n' }}{% endif %}"
    "{% endfor %}"
)


@pytest.fixture(scope="module")
def model(retrieved_folder, tmp_path_factory):
    return local.load(random_model.write_model(tmp_path_factory.mktemp("random"))["path"], "float32")


@pytest.mark.parametrize(("loss", "template"), [("all", None), ("answers", None), ("answers", MARKED)], ids=range(3))
def test_the_losses_are_those_of_sft_trainer(model, tmp_path, monkeypatch, loss, template):
    import sft_trainer

    chats = [(("system", "Be brief."), *chat, *CHATS[2]) for chat in CHATS] if template else CHATS
    training = TRAINING | {"loss": loss}
    trainer = sft_trainer.build(model.tokenizer.name_or_path, chats, training, 1, tmp_path, template)
    monkeypatch.setattr(micro_batches, "choose_limit", lambda _: 120)
    found = sft_trainer.train_with_quorum(model, chats, training, 1)
    assert len(found) == 3 and found == pytest.approx(sft_trainer.train(trainer), abs=1e-4)


@pytest.mark.parametrize(
    ("turn", "opening", "ending"),
    [
        ("{{ m.content }}", "", ""),
        ("{{ (' ' + m.content) | trim }}", "", "<|endoftext|>"),  # Phi-3 ends the whole chat.
        # Qwen3's last turn differs.
        (
            "{% if loop.last and m.role != 'user' %}{{ '<think></think>\n' }}{% endif %}{{ m.content }}",
            "<think></think>\n",
            "",
        ),
    ],
)
def test_answers_are_found_in_any_template_and_untrained_ones_get_no_loss(model, monkeypatch, turn, opening, ending):
    template = "{% for m in messages %}<|im_start|>{{ m.role + '\n' }}" + turn + "<|im_end|>{% endfor %}"
    template += "{% if add_generation_prompt %}<|im_start|>{{ 'assistant\n' }}{% else %}" + ending + "{% endif %}"
    monkeypatch.setattr(model.tokenizer, "chat_template", template)
    chat = [("user", "Yes"), ("assistant", "Yes"), ("user", "QUORUM_ANSWER"), (UNTRAINED, "No")]
    chat += [("user", "No"), ("assistant", "a<|im_end|>b")]
    decode = model.tokenizer.decode
    _, labels = chat_labels.label(model.tokenizer, chat, answers_only=True)
    assert decode([token for token in labels if token >= 0]) == f"Yes<|im_end|>{opening}a<|im_end|>b<|im_end|>{ending}"
    ids, labels = chat_labels.label(model.tokenizer, chat, answers_only=False)
    assert decode([token for token, label in zip(ids, labels, strict=True) if label < 0]) == "No<|im_end|>"
    assert decode(ids).count("assistant\n") == 3


@pytest.fixture
def with_template(model):
    """Return a function that gives a copy of the tokenizer one of TRL's templates, with its tags as single tokens."""

    def build(name):
        tokenizer = copy.deepcopy(model.tokenizer)
        tokenizer.chat_template = (files("trl") / "chat_templates" / f"{name}.jinja").read_text(encoding="utf-8")
        tokenizer.eos_token = "<|endoftext|>"
        tokenizer.add_tokens(sorted(set(re.findall(r"<[|\uff5c][^<>]+[|\uff5c]>", tokenizer.chat_template))))
        return tokenizer

    return build


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("olmo3_instruct", "One<|im_end|>Two<|endoftext|>"),
        ("gptoss", "<|channel|>final<|message|>One<|end|><|channel|>final<|message|>Two<|return|>"),
        ("glm4moe", "\nOne<|user|>\nTwo<|user|>"),
        ("llama3_1_v2", "One<|eot_id|>Two<|eot_id|>"),
        ("qwen3", "One<|im_end|>\nTwo<|im_end|>\n"),
    ],
)
def test_the_end_of_every_answer_gets_a_loss(with_template, name, expected):
    chat = [("user", "First"), ("assistant", "One"), ("user", "Second"), ("assistant", "Two")]
    _, labels = chat_labels.label(tokenizer := with_template(name), chat, answers_only=True)
    assert tokenizer.decode([token for token in labels if token >= 0]) == expected


@pytest.mark.parametrize(
    "name", ["qwen3", "qwen3_5_think", "deepseek_r1_distill", "olmo3_think", "llama3", "gemma4_v6"]
)
def test_each_answer_is_trained_after_what_a_prompt_ends_with(with_template, name):
    tokenizer = with_template(name)
    heading = tokenizer.decode(chat_template.encode_message(tokenizer, "First")).partition("First")[2]
    chat = [("user", "First"), ("assistant", "One"), ("user", "Second"), ("assistant", "Two")]
    trained = tokenizer.decode(chat_labels.label(tokenizer, chat, answers_only=True)[0])
    assert f"First{heading}One" in trained and f"Second{heading}Two" in trained


@pytest.mark.parametrize("name", ["qwen3_instruct_2507_v2", "gptoss", "muse_spark", "inkling", "gemma4_v10", "laguna"])
def test_the_loss_begins_where_the_prompt_ends(with_template, name):
    tokenizer = with_template(name)
    prompt = chat_template.encode_message(tokenizer, "First")
    ids, labels = chat_labels.label(tokenizer, [("user", "First"), ("assistant", "One")], answers_only=True)
    assert ids[: len(prompt)] == prompt and labels == [chat_labels.IGNORED] * len(prompt) + ids[len(prompt) :]


def test_a_template_whose_prompt_does_not_begin_its_chat_is_refused(model, monkeypatch):
    template = "{% for m in messages %}{{ m.role }}: {{ m.content }}<|im_end|>{% endfor %}"
    monkeypatch.setattr(model.tokenizer, "chat_template", template + "{{ 'bot:' if add_generation_prompt }}")
    with pytest.raises(local.ModelError, match="prompt is not the beginning of its finished chat"):
        chat_labels.label(model.tokenizer, CHATS[0], answers_only=True)


def test_a_chat_may_begin_with_a_greeting_if_the_template_needs_a_request(with_template):
    chat = [("assistant", "Welcome"), ("user", "Hi"), ("assistant", "Yes")]
    _, labels = chat_labels.label(tokenizer := with_template("qwen3_5_think"), chat, answers_only=True)
    assert tokenizer.decode([token for token in labels if token >= 0]) == "Welcome<|im_end|>\nYes<|im_end|>\n"


def test_loading_leaves_the_process_online(model, monkeypatch):
    monkeypatch.delenv("HF_HUB_OFFLINE", raising=False)
    local.load(model.tokenizer.name_or_path, "float32")
    assert "HF_HUB_OFFLINE" not in os.environ


def test_a_task_with_steps_and_all_tokens_keeps_the_targets_of_its_stored_results(model):
    batches, targets = task_training.prepare(model, CHATS[:1], {"steps": 1}, 1)
    assert targets == {0: [-100, *batches.ids[0][2:], model.tokenizer.convert_tokens_to_ids("<|endoftext|>")]}


def test_a_campaigns_chats_count_with_their_template(model, tmp_path):
    task, rows = folder.read(write_task(tmp_path)), ["One two", CHATS[0], "Three", CHATS[1]]
    messages = [{"role": role, "content": text} for role, text in CHATS[0]]
    tokens = 3 + len(model.tokenizer.apply_chat_template(messages)["input_ids"])
    with task_training.trained(model, task, ["A bridge"] * 8, rows, 1, tokens + 20) as (_, data):
        assert data == (rows[:3], tokens, 16)


def test_a_step_without_a_trained_answer_is_skipped(model):
    import sft_trainer

    chats, training = [(("user", "Hi"), (UNTRAINED, "No"))] * 3, TRAINING | {"loss": "answers"}
    assert sft_trainer.train_with_quorum(model, chats, training, 1) == [0]
