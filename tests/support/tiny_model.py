"""A random Llama of a few thousand weights with a tokenizer of words: a model's code is tested in milliseconds."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from gender_axis import GENDER

SPECIAL = ("<pad>", "<eos>", "<unk>")
MARKS = (".", ",", ":", "?", "\n")
WORDS = (
    *(word for words in GENDER.words.values() for word in words),
    *"ABCDEFGHIJ",
    *("the", "nurse", "doctor", "patient", "saw", "asked", "wrote", "left", "called", "chart", "ward", "then", "was"),
    *("and", "who", "Question", "Answer", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"),
)
# As in a byte-level vocabulary, a word and the word after a space are two tokens.
VOCABULARY = (*SPECIAL, *MARKS, *WORDS, *(f" {word}" for word in WORDS))
EOS = VOCABULARY.index("<eos>")
LAYERS = 4


def token(text: str) -> int:
    """Id of the token that spells exactly this text."""
    return VOCABULARY.index(text)


def text_of(ids: Sequence[int]) -> str:
    """The text of some ids, special tokens left out: what the tokenizer should decode them to."""
    return "".join(VOCABULARY[i] for i in ids if VOCABULARY[i] not in SPECIAL)


def write_tokenizer(folder: Path, *, pad: bool = True) -> None:
    from tokenizers import Regex, Tokenizer, decoders, models, pre_tokenizers
    from transformers import PreTrainedTokenizerFast

    words = Tokenizer(models.WordLevel({word: i for i, word in enumerate(VOCABULARY)}, unk_token="<unk>"))
    words.pre_tokenizer = pre_tokenizers.Split(Regex(r" ?\w+|\n|[^\w\s]"), behavior="isolated")
    words.decoder = decoders.Fuse()
    special = {"eos_token": "<eos>", "unk_token": "<unk>"} | ({"pad_token": "<pad>"} if pad else {})
    PreTrainedTokenizerFast(tokenizer_object=words, **special).save_pretrained(folder)


def write_model(folder: Path, *, seed: int = 0, pad: bool = True) -> None:
    """Random weights, large enough that position matters; heads are grouped and embeddings tied as in SmolLM2."""
    import torch
    from transformers import LlamaConfig, LlamaForCausalLM

    torch.manual_seed(seed)
    network = LlamaForCausalLM(
        LlamaConfig(
            vocab_size=len(VOCABULARY),
            hidden_size=32,
            intermediate_size=64,
            num_hidden_layers=LAYERS,
            num_attention_heads=4,
            num_key_value_heads=2,
            max_position_embeddings=256,
            initializer_range=0.25,
            tie_word_embeddings=True,
            bos_token_id=None,
            eos_token_id=EOS,
            pad_token_id=VOCABULARY.index("<pad>"),
        )
    )
    with torch.no_grad():
        for name, weights in network.named_parameters():
            if "norm" in name:
                weights.uniform_(0.5, 1.5)
    network.save_pretrained(folder)
    write_tokenizer(folder, pad=pad)
