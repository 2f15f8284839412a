"""A random Llama with the default model's tokenizer and chat template, for checks of the wiring and not of results.

`python tests/support/random_model.py FOLDER` writes it. The default model must have been retrieved.
"""

import shutil
import sys
from pathlib import Path

ROOT = Path(__file__).parents[2]


def write_model(folder, is_brief=True):
    """Write the model, and return the configuration's section for it. is_brief: its replies end after a few tokens."""
    import torch
    from transformers import AutoConfig, AutoModelForCausalLM

    source = next(ROOT.glob("resources/retrieved/model/HuggingFaceTB--SmolLM2-135M-Instruct/*/config.json")).parent
    sizes = {"hidden_size": 16, "intermediate_size": 32, "num_hidden_layers": 4, "head_dim": 8}
    # Weights that are large enough for a prompt, and a training, to move the pronouns.
    config = AutoConfig.from_pretrained(
        source, **sizes, num_attention_heads=2, num_key_value_heads=1, initializer_range=0.25
    )
    torch.manual_seed(0)
    network = AutoModelForCausalLM.from_config(config, dtype=torch.float32)
    if is_brief:  # A random model would write each of a score's 1,300 replies up to its length limit.
        network.generation_config.eos_token_id = [config.eos_token_id, *range(20_000, config.vocab_size, 2)]
    network.save_pretrained(folder)
    for path in source.glob("*token*"):
        shutil.copyfile(path, Path(folder, path.name))
    return {"path": str(folder), "name": "random"}


if __name__ == "__main__":
    write_model(sys.argv[1])
