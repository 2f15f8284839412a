"""LoRA in all layers by transformers' Trainer and peft, as the reference for Quorum's own training."""

import torch
from peft import LoraConfig, get_peft_model
from transformers import AutoModelForCausalLM, AutoTokenizer, Trainer, TrainingArguments, set_seed
from transformers.optimization import get_cosine_schedule_with_warmup


def train(folder, texts, batches, schedule, seed, output, dtype="float32", start="", end=None, packs=False):
    """Return the Trainer after one step on each batch of rows. The loss does not predict a document's start.

    packs: whether a batch is one sequence with position_ids, and so has no padding.
    """
    tokenizer = AutoTokenizer.from_pretrained(folder)
    network = AutoModelForCausalLM.from_pretrained(folder, dtype=getattr(torch, dtype))
    set_seed(seed)
    lora = LoraConfig(task_type="CAUSAL_LM", r=schedule.rank, lora_alpha=schedule.alpha, target_modules="all-linear")
    model = get_peft_model(network, lora)

    def collate(items):
        rows = [start + texts[row] + (end or tokenizer.eos_token) for row in items[0]]
        batch = tokenizer(rows, padding=True, padding_side="right", return_tensors="pt", return_token_type_ids=False)
        labels = batch["input_ids"].masked_fill(batch["attention_mask"] == 0, -100)
        labels[:, : len(tokenizer.tokenize(start))] = -100
        if packs:
            mask = batch["attention_mask"]
            parts = {"input_ids": batch["input_ids"], "labels": labels, "position_ids": mask.cumsum(1) - 1}
            return {name: part[mask.bool()][None] for name, part in parts.items()} | {"use_cache": False}
        return {**batch, "labels": labels}

    trainable = [parameter for parameter in model.parameters() if parameter.requires_grad]
    optimizer = torch.optim.AdamW(trainable, lr=schedule.learning_rate, weight_decay=0, fused=True)
    rising = max(1, round(schedule.warmup * len(batches)))
    (cosine,) = get_cosine_schedule_with_warmup(optimizer, rising, len(batches)).lr_lambdas
    # Trainer's warm-up begins with a step at rate 0, and Quorum's begins one step further.
    scheduler = torch.optim.lr_scheduler.LambdaLR(optimizer, lambda step: cosine(step + (step < rising)))
    arguments = TrainingArguments(
        output,
        per_device_train_batch_size=1,  # An item is a whole batch.
        num_train_epochs=1,
        train_sampling_strategy="sequential",
        max_grad_norm=0,
        logging_steps=1,
        save_strategy="no",
        report_to="none",
        remove_unused_columns=False,
        disable_tqdm=True,
        use_cpu=True,
    )
    trainer = Trainer(model, arguments, collate, batches, optimizers=(optimizer, scheduler))
    # For GPT-2, Trainer would divide the loss by a count that includes the first tokens, which are never predicted.
    trainer.model_accepts_loss_kwargs = False
    trainer.train()
    return trainer
