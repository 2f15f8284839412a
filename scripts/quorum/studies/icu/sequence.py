"""A small 1-D convolutional network on the values of each time step."""

from __future__ import annotations

from typing import TYPE_CHECKING

import numpy as np

from quorum.studies.icu.clipping import CLIP, fit_scale

if TYPE_CHECKING:
    import torch

CHANNELS, BATCH_SIZE, LEARNING_RATE, DROPOUT = 32, 128, 3e-3, 0.2


def standardise(values: np.ndarray, train: np.ndarray) -> np.ndarray:
    """Centre and scale the last axis by the training rows' median and central 90% range. NaN stays NaN."""
    centre, scale = fit_scale(values[train].reshape(-1, values.shape[-1]))
    return np.clip((values - centre.astype(values.dtype)) / scale.astype(values.dtype), -CLIP, CLIP)


def prepare_inputs(steps: np.ndarray, static: np.ndarray, train: np.ndarray) -> tuple[torch.Tensor, torch.Tensor]:
    """Return values (carried forward) and measurement flags as (people, 2 x series, steps), and static features."""
    import torch

    values = standardise(steps, train)
    is_measured = ~np.isnan(values)
    for step in range(1, values.shape[1]):
        values[:, step] = np.where(is_measured[:, step], values[:, step], values[:, step - 1])
    channels = np.concatenate([np.nan_to_num(values, copy=False), is_measured], axis=2, dtype=np.float32)
    scaled = np.nan_to_num(standardise(static, train)).astype(np.float32)
    return torch.from_numpy(channels).transpose(1, 2).contiguous(), torch.from_numpy(scaled)


def fit_and_score(
    inputs: tuple[torch.Tensor, torch.Tensor],
    train: np.ndarray,
    label: np.ndarray,
    test: np.ndarray,
    epochs: int,
    seed: int,
) -> np.ndarray:
    """Train a new network on `label`, the labels of the rows `train`; return its logits for the rows `test`."""
    import torch
    from torch import nn

    series, static = inputs
    torch.manual_seed(seed)
    encoder = nn.Sequential(
        nn.Conv1d(series.shape[1], CHANNELS, 3, stride=3), nn.ReLU(), nn.Conv1d(CHANNELS, CHANNELS, 3), nn.ReLU()
    )
    head = nn.Sequential(nn.Dropout(DROPOUT), nn.Linear(2 * CHANNELS, 1))
    # The static features bypass the dropout and enter linearly, as in the logistic regression.
    linear = nn.Linear(static.shape[1], 1)
    network = nn.ModuleList([encoder, head, linear])

    def forward(rows: np.ndarray) -> torch.Tensor:
        hidden = encoder(series[rows])
        return (head(torch.cat([hidden.mean(2), hidden[:, :, -1]], dim=1)) + linear(static[rows])).squeeze(1)

    rng, target = np.random.default_rng([seed, 42]), torch.tensor(label, dtype=torch.float32)
    batches = [
        batch
        for _ in range(epochs)
        for batch in np.array_split(rng.permutation(len(train)), -(-len(train) // BATCH_SIZE))
    ]
    groups = [{"params": [*encoder.parameters(), *head.parameters()]}, {"params": linear.parameters(), "lr": 0.03}]
    optimizer = torch.optim.AdamW(groups, lr=LEARNING_RATE)
    schedule = torch.optim.lr_scheduler.CosineAnnealingLR(optimizer, len(batches))
    for batch in batches:
        optimizer.zero_grad()
        nn.functional.binary_cross_entropy_with_logits(forward(train[batch]), target[batch]).backward()
        optimizer.step()
        schedule.step()
    network.eval()
    with torch.no_grad():
        return forward(test).numpy()
