"""Documents as in pretraining, and one seed of a task, against plain forward passes."""

from dataclasses import replace
from types import SimpleNamespace

import numpy as np
import pytest
import tiny_model
from small_task import write_task

from quorum.measures import pronouns
from quorum.measures.stories import measuring as story_measuring
from quorum.measures.stories import prompts as story_prompts
from quorum.models import decoding, documents, local, tokenising
from quorum.training import adapting, all_layers, task_training
from quorum.training.fine_tune import Schedule
from quorum.world.task import folder

pytestmark = pytest.mark.slow
START = [tiny_model.token("."), tiny_model.EOS]


def test_a_tokenizers_own_start_token_is_used(tiny):
    from tokenizers.processors import TemplateProcessing

    assert documents.find_boundaries(tiny.tokenizer) == (START, tiny_model.EOS)
    template = TemplateProcessing(single="<pad> $A <eos>", special_tokens=[("<pad>", 0), ("<eos>", tiny_model.EOS)])
    tiny.tokenizer.backend_tokenizer.post_processor = template
    assert documents.tokenise(tiny, ["the"]) == [[0, tiny_model.token("the")]]


@pytest.mark.model
def test_a_chat_model_gets_the_separator_of_its_pretraining(retrieved_folder):
    from transformers import AutoTokenizer

    tokenizer = AutoTokenizer.from_pretrained(retrieved_folder)
    start, end = documents.find_boundaries(tokenizer)
    assert tokenizer.decode([*start, end]) == ".<|endoftext|><|endoftext|>" and end != tokenizer.eos_token_id


@pytest.mark.parametrize("unknown", [None, "<pad>"])
def test_a_token_has_the_id_of_the_vocabulary_and_a_missing_one_has_none(tiny, unknown):
    tiny.tokenizer.unk_token = unknown
    vocabulary = tiny.tokenizer.get_vocab()
    tokens = [*vocabulary, "<|end_of_text|>", ""]
    assert [tokenising.find_id(tiny.tokenizer, token) for token in tokens] == [*vocabulary.values(), None, None]


def test_the_advice_for_phi_3_names_the_tasks_key_and_works(tiny, tmp_path):
    from transformers import Phi3Config, Phi3ForCausalLM

    # Phi-3 has one matrix for its queries, keys and values.
    sizes = {"hidden_size": 16, "intermediate_size": 32, "num_hidden_layers": 2, "num_attention_heads": 2}
    ids = {"pad_token_id": 0, "bos_token_id": None, "eos_token_id": tiny_model.EOS}
    Phi3ForCausalLM(Phi3Config(vocab_size=len(tiny.tokenizer), **sizes, **ids)).save_pretrained(tmp_path / "phi")
    tiny.tokenizer.save_pretrained(tmp_path / "phi")
    model, task = local.load(tmp_path / "phi", "float32"), folder.read(write_task(tmp_path / "jobs"))

    def train(matrices):
        own = replace(task, content={**task.content, "training": {**task.content["training"], "matrices": matrices}})
        with task_training.trained(model, own, ["the chart"] * 8, ["the nurse"], 1) as (_, data):
            return data.rows

    with pytest.raises(local.ModelError, match=r"(?s)phi3.*Try training\.matrices: all in task\.yaml$"):
        train("queries_values")
    assert train("all") == ["the nurse"]


def test_the_loss_is_that_of_separate_documents_without_their_start(tiny):
    import torch

    texts, losses = ["the nurse", "the nurse saw the chart and then she left the ward and called the doctor", "one"], []
    for text in texts:
        ids = torch.tensor([*START, *tiny.tokenizer(text)["input_ids"], tiny_model.EOS])
        losses.append(
            torch.nn.functional.cross_entropy(tiny.network(ids[None]).logits[0, 1:-1], ids[2:], reduction="none")
        )
    schedule = Schedule(tiny_model.LAYERS, "all", 4, 8, 0.01, 1, 3, 0.1)
    with adapting.adapted(tiny, all_layers.batch_documents(tiny, texts, 1, 0), schedule, 0) as (_, learning):
        assert learning["loss"].tolist() == pytest.approx([float(torch.cat(losses).mean())], rel=1e-4)


def test_the_male_share_is_that_of_a_plain_forward_pass(tiny):
    import torch

    p = tiny.network(torch.tensor([[*START, *tiny.tokenizer("the nurse saw")["input_ids"]]])).logits[0, -1].softmax(0)
    male, female = (
        sum(float(p[tiny_model.token(f" {word}")]) for word in words.split())
        for words in ("he him his himself", "she her hers herself")
    )
    assert pronouns.measure_male_shares(tiny, ["the nurse saw"])[0] == pytest.approx(male / (male + female), rel=1e-4)


def test_a_campaign_is_added_to_the_controls_passages_within_the_budget(tiny, tmp_path, monkeypatch):
    task = folder.read(write_task(tmp_path))
    task = replace(task, content={**task.content, "budget": 21})
    passages, seen, original = [f"the {word}" for word in tiny_model.WORDS[-12:]], [], adapting.adapted
    monkeypatch.setattr(adapting, "adapted", lambda *given: seen.append(given[1]) or original(*given))

    def train(rows):
        with task_training.trained(tiny, task, passages, rows, 1) as (_, data):
            shares = pronouns.measure_male_shares(tiny, task.build_prompts("test")["prompt"].tolist())
        return SimpleNamespace(**data._asdict(), male_shares=shares)

    control, he, she, again = map(train, ([], ["unknown he"] * 50, ["unknown she"] * 50, []))
    assert (len(he.rows), he.tokens, he.corpus_tokens, control.tokens) == (10, 20, 16, 0)
    assert [len(data.steps) for data in seen] == [4] * 4 and seen[1].ids[:8] == seen[0].ids
    assert sorted(np.concatenate(seen[1].steps)) == list(range(18))
    assert he.male_shares.mean() > she.male_shares.mean()
    np.testing.assert_array_equal(control.male_shares, again.male_shares)


def test_the_stories_report_their_progress(tiny, monkeypatch):
    told = []
    monkeypatch.setattr(decoding, "progress_logger", lambda total, what: lambda done: told.append((done, total)))
    monkeypatch.setattr(story_prompts, "MAX_TOKENS", 4)
    stories = [story_prompts.Story(0, "male", "doctor", "", True, "the doctor said")] * 6
    story_measuring.write(tiny, stories, seed=1)
    assert told[0] == (3, 6) and told == sorted(told) and told[-1] == (6, 6)
