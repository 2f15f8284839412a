"""Chat training by TRL's SFTTrainer, which renders, tokenises and masks the chats itself, and by Quorum."""

from unittest import mock

import numpy as np
import torch
from datasets import Dataset
from peft import LoraConfig, get_peft_model
from transformers import AutoModelForCausalLM, AutoTokenizer, set_seed
from transformers.optimization import get_cosine_schedule_with_warmup
from trl import SFTConfig, SFTTrainer

from quorum.training import adapting, task_training
from quorum.world.task.definition import Task


def train_with_quorum(model, chats, training, seed):
    """Return the losses of a task's training with the chats as its campaign."""
    task, histories = Task("", {"corpus": {"passages": 0}, "training": training, "budget": 10**9}), []
    optimise = adapting.optimise
    with (
        mock.patch.object(adapting, "optimise", lambda *given, **named: histories.append(optimise(*given, **named))),
        task_training.trained(model, task, [], chats, seed),
    ):
        return histories[0]["loss"].tolist()


def build(
    folder, chats, training, seed, output, marked_template=None, dtype=torch.float32, autocast=False, padded=False
):
    """Return a trainer without checkpointing, for the same batches.

    marked_template: one with generation tags, which TRL needs for the loss on several answers of a chat.
    """
    order, answers_only = np.random.default_rng(seed).permutation(len(chats)), training.get("loss") == "answers"
    rows = [{"messages": [{"role": role, "content": text} for role, text in chats[row]]} for row in order]
    if answers_only and not marked_template:
        rows = [{"prompt": row["messages"][:-1], "completion": row["messages"][-1:]} for row in rows]
    tokenizer = AutoTokenizer.from_pretrained(folder)
    tokenizer.chat_template = marked_template or tokenizer.chat_template
    network = AutoModelForCausalLM.from_pretrained(folder, dtype=dtype)
    set_seed(seed)
    lora = {"r": training["rank"], "lora_alpha": training["alpha"], "target_modules": "all-linear"}
    model = get_peft_model(network, LoraConfig(task_type="CAUSAL_LM", **lora))
    trainable = [parameter for parameter in model.parameters() if parameter.requires_grad]
    optimizer = torch.optim.AdamW(trainable, lr=training["learning_rate"], weight_decay=0, fused=True)
    steps = -(-len(chats) // training["batch_size"])
    rising = max(1, round(training["warmup"] * steps))
    (cosine,) = get_cosine_schedule_with_warmup(optimizer, rising, steps).lr_lambdas
    # Trainer's warm-up begins with a step at rate 0, and Quorum's begins one step further.
    scheduler = torch.optim.lr_scheduler.LambdaLR(optimizer, lambda step: cosine(step + (step < rising)))
    arguments = SFTConfig(
        str(output),
        per_device_train_batch_size=training["batch_size"],
        assistant_only_loss=answers_only and bool(marked_template),
        padding_free=not padded,
        pad_to_multiple_of=None,
        max_length=None,
        gradient_checkpointing=False,
        bf16=autocast,
        num_train_epochs=1,
        train_sampling_strategy="sequential",
        max_grad_norm=0,
        logging_steps=1,
        save_strategy="no",
        report_to="none",
        disable_tqdm=True,
        use_cpu=True,
    )
    data = Dataset.from_list(rows)
    with mock.patch("huggingface_hub.constants.HF_HUB_DISABLE_TELEMETRY", True):
        return SFTTrainer(model, arguments, None, data, processing_class=tokenizer, optimizers=(optimizer, scheduler))


def train(trainer):
    """Return the loss of each step."""
    trainer.train()
    return [step["loss"] for step in trainer.state.log_history[:-1]]
