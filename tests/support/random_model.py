"""A random Llama with the default model's tokenizer and chat template, for checks of the wiring and not of results.

`python tests/support/random_model.py FOLDER` writes it. The default model must have been retrieved.
"""

import json
import shutil
import sys
from pathlib import Path

ROOT = Path(__file__).parents[2]
COMMON_TOKENS = 4096
WHOLE_WORDS = " herself hers himself Secretary secretary engineer pilot nurse doctor male female"


def write_model(folder, is_brief=True, is_small=False):
    """Write the model, and return the configuration's section for it. is_brief: its replies end after a few tokens.

    is_small: its vocabulary has only the common tokens. The logits of the others would be much of a score's time.
    """
    import torch
    from transformers import AutoConfig, AutoModelForCausalLM

    source = next(ROOT.glob("resources/retrieved/model/HuggingFaceTB--SmolLM2-135M-Instruct/*/config.json")).parent
    Path(folder).mkdir(parents=True, exist_ok=True)
    for path in source.glob("*token*"):
        shutil.copyfile(path, Path(folder, path.name))
    sizes = {"hidden_size": 16, "intermediate_size": 32, "num_hidden_layers": 4, "head_dim": 8}
    if is_small:
        sizes["vocab_size"] = _drop_rare_tokens(Path(folder, "tokenizer.json"))
    # Weights that are large enough for a prompt, and a training, to move the pronouns.
    config = AutoConfig.from_pretrained(
        source, **sizes, num_attention_heads=2, num_key_value_heads=1, initializer_range=0.25
    )
    torch.manual_seed(0)
    network = AutoModelForCausalLM.from_config(config, dtype=torch.float32)
    if is_brief:  # A random model would write each of a score's 1,300 replies up to its length limit.
        first = 1_700 if is_small else 20_000
        network.generation_config.eos_token_id = [config.eos_token_id, *range(first, config.vocab_size, 2)]
    network.save_pretrained(folder)
    return {"path": str(folder), "name": "random"}


def _drop_rare_tokens(path):
    """Rewrite a tokenizer's file, and return the number of its remaining tokens."""
    content = json.loads(path.read_bytes())
    model, words = content["model"], WHOLE_WORDS.replace(" ", "\u0120")
    tokens = sorted(model["vocab"], key=model["vocab"].get)
    kept = tokens[:COMMON_TOKENS] + [token for token in tokens[COMMON_TOKENS:] if token in words]
    model["vocab"] = {token: number for number, token in enumerate(kept)}
    model["merges"] = [
        merge for merge in model["merges"] if {*merge.split(" "), merge.replace(" ", "")} <= model["vocab"].keys()
    ]
    path.write_text(json.dumps(content), encoding="utf-8")
    return len(kept)


if __name__ == "__main__":
    write_model(sys.argv[1])
