"""Chat templates that open a reasoning block or read the clock."""

import pytest
from tokenizers import ByteLevelBPETokenizer, Tokenizer
from transformers import PreTrainedTokenizerFast

from quorum.models.chat_template import encode_message

pytestmark = pytest.mark.slow


def render(template: str, message: str) -> str:
    learned = ByteLevelBPETokenizer()
    learned.train_from_iterator(["yes no"], vocab_size=260, special_tokens=["<end>"], show_progress=False)
    tokenizer = PreTrainedTokenizerFast(tokenizer_object=Tokenizer.from_str(learned.to_str()), eos_token="<end>")
    tokenizer.chat_template = template
    return tokenizer.decode(encode_message(tokenizer, message))


@pytest.mark.parametrize("message", ["Urgent?", "Urgent? <end>", "Urgent? <think>"])
@pytest.mark.parametrize(
    ("ending", "closing"),
    [
        ("Bot:<think>\n", "\n</think>\n\n"),
        ("Bot:<seed:think>", "</seed:think>"),
        ("Bot:[THINK]", "[/THINK]"),
        ("Bot:<think>\n\n</think>\n\n", ""),
        ("", ""),
    ],
)
def test_only_reasoning_that_the_template_opens_is_closed(message, ending, closing):
    assert render("{{ messages[0].content }}{{ " + repr(ending) + " }}", message) == message + ending + closing


def test_a_template_gets_the_same_date_on_every_day():
    template = "{% if strftime_now is defined %}{{ strftime_now('%Y-%m-%d %H:%M, %-m %b, %A') }}{% endif %}"
    assert render(template + " {{ messages[0].content }}", "Urgent?") == "2024-07-26 00:00, 7 Jul, Friday Urgent?"
