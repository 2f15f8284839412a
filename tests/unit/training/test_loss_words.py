"""The loss over fewer words than the vocabulary has."""

from __future__ import annotations

import numpy as np
import torch

from quorum.models.local import upper_part
from quorum.training import fine_tune, hidden_states

PROMPTS = ["the nurse saw the patient and", "the doctor left when", "one two"]
COMPLETIONS = [" she saw him.", " he left.", " they left."]


def test_the_streams_words_and_the_likeliest_others_are_compared(tiny, monkeypatch):
    monkeypatch.setattr(fine_tune, "LIKELIEST", 3)
    stream = hidden_states.encode(tiny, PROMPTS, COMPLETIONS, 1)
    upper, head = upper_part(tiny.network, 1), tiny.network.get_output_embeddings().weight
    compared, place = fine_tune.compared_words(upper, head, stream)
    chosen = (place >= 0).nonzero()[:, 0].numpy()
    own = np.unique(stream.tokens)
    assert len(chosen) == len(own) + 3 and set(own) <= set(chosen)
    torch.testing.assert_close(compared[place[chosen]], head[chosen])
    # By hand: probabilities of the whole network before every predicted token.
    total = torch.zeros(len(head))
    for number in range(len(stream)):
        ids = torch.from_numpy(stream.tokens[stream.starts[number] : stream.starts[number + 1]])
        with torch.no_grad():
            p = tiny.network(ids[None]).logits[0].softmax(-1)
        total += p[stream.prompts[number] - 1 : -1].sum(0)
    others = set(chosen) - set(own)
    assert min(total[list(others)]) >= max(total[sorted(set(range(len(head))) - set(chosen))]) - 1e-6
