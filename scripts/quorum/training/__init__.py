"""The model owner's fine-tuning: LoRA or all weights, and the adapters that a score keeps."""
