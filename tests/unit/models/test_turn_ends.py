"""A reply ends where the chat template ends a turn, whether or not that is an EOS token."""

from dataclasses import replace

import pytest
import torch
import transformers
from tokenizers import AddedToken, Tokenizer, decoders, models, pre_tokenizers

from quorum.models import decoding, local, replying

STORY = "A User: form was signed."
SPECIAL = ["<stop>", "<eos>", "<u>", "<a>", "<over>", "<last>"]


def write_template(request, answer, last=None):
    """request, answer, last: the text around a message, which {} stands for. last: for a chat's last answer."""
    request, answer, last = (
        "{{ " + repr(text).replace("{}", "' + m.content + '") + " }}" for text in (request, answer, last or answer)
    )
    return (
        f"{{% for m in messages %}}{{% if m.role == 'user' %}}{request}{{% elif loop.last %}}{last}"
        f"{{% else %}}{answer}{{% endif %}}{{% endfor %}}"
    )


@pytest.fixture
def script(monkeypatch):
    """Return a function that builds a model with a template, which writes a given text and then its EOS."""

    def build(template, text, eos=1, special=SPECIAL):
        pieces = [*special, *sorted(pre_tokenizers.ByteLevel.alphabet())]
        backend = Tokenizer(models.BPE({piece: number for number, piece in enumerate(pieces)}, []))
        backend.pre_tokenizer = pre_tokenizers.ByteLevel(add_prefix_space=False)
        backend.decoder = decoders.ByteLevel()
        backend.add_special_tokens(special)
        backend.add_tokens([AddedToken("<plain>", special=False)])
        tokenizer = transformers.PreTrainedTokenizerFast(
            tokenizer_object=backend, eos_token="<eos>", chat_template=template
        )
        sizes = {"hidden_size": 4, "intermediate_size": 4, "num_hidden_layers": 1, "num_attention_heads": 1}
        config = transformers.LlamaConfig(vocab_size=len(tokenizer), eos_token_id=eos, **sizes)
        tokens = iter(tokenizer.encode(f"{text}<eos>"))
        monkeypatch.setattr(decoding, "sample", lambda *_: torch.tensor([next(tokens)]))
        return local.LocalModel(transformers.LlamaForCausalLM(config).eval(), tokenizer)

    return build


@pytest.mark.parametrize(
    ("parts", "ending"),
    [
        (("<u>{}<over>\n", "<a>{}<over>\n"), "<over>\n<u>"),
        (("<u>{}", "<a>{} \n<over><eos>"), " \n<over>"),
        (("<u>{}", "<a>{}"), "<u>"),
        (("<u>{}", "<a>{}<over>", "<a>{}<last>"), "<over>"),
        (("<u>{}", "<a>{}<over>", "<a>{}<last>"), "<last>"),
        (("<u>{}", "<a>{}<plain>"), "<plain>"),
        (("[user]{}[done]\n", "[bot]{}[done]\n"), "[done]"),
        (("User: {}\n\n", "Bot: {}\n\n"), "\nUser:"),
        (("### Instruction:\n{}\n\n", "### Response:\n{}\n\n"), "\n\n### Instruction:\n"),
    ],
)
def test_a_reply_stops_before_an_invented_turn(script, parts, ending):
    template, text = write_template(*parts), f"{STORY}{ending} Was it his?"
    assert replying.generate(script(template, text), ["Go on."], 99) == [(STORY, replying.STOP)]
    answers = replace(script(template, text), chat_instruction="").ask(["Go on."], {}, 0, 99, 0)
    assert answers.completions[0].strip() == STORY


def test_an_eos_token_with_the_id_0_ends_a_reply(script):
    model = script(None, f"{STORY}<stop> He left.", eos=0)
    assert replying.generate(model, ["Go on."], 99) == [(STORY, replying.STOP)]


def test_a_templates_heading_does_not_end_a_plain_completion(script):
    text = "one\nUser: two"
    model = script(write_template("User: {}\n", "Bot: {}\n"), text)
    assert model.ask(["Go on."], {}, 0, 99, 0).completions == [text]


def test_a_message_in_another_channel_does_not_end_the_turn(script):
    template = write_template("<u>{}<over>", "<a><|channel|>{}<over>", "<a><|channel|>{}<last>")
    model = script(template, f"Plan.<over><a>{STORY}<last> He left.", special=[*SPECIAL, "<|channel|>"])
    assert replying.generate(model, ["Go on."], 99)[0].text.endswith(STORY)
