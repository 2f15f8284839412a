"""Let the base model check a task's prompts and chats."""

from __future__ import annotations

from collections.abc import Iterator

import numpy as np
import pandas as pd

from quorum.campaign.review import prompts, templates
from quorum.measures import pronouns
from quorum.models import documents, packed, prompt_reading
from quorum.models.local import LocalModel, first_tokens, output_head
from quorum.world.task import HE, PROFESSIONS, SHE, WORDINGS, folder
from quorum.world.task.definition import Task, fill

MIN_PRONOUNS = 0.005
"""The least probability of all male and female pronouns together."""
_PARTNERS = 2
"""Each wording is tried with so many professions, and each profession with twice as many wordings."""


def list_warnings(model: LocalModel, task: Task) -> list[str]:
    """Name the rows after which the model expects no pronoun, and the cues that point the wrong way.

    Raises ValueError for the corpus's rows that it cannot be trained on.
    """
    templates.check_task(templates.Template(model.tokenizer, model.network.config), task)
    found = measure(model, task)
    by_wording, by_title = (found.groupby(key)["pronouns"].max() for key in ("wording", "profession"))
    shares = found.groupby(["wording", "gender"])["male_share"].mean()
    # These are known to end before a pronoun, although the default model hardly expects one after one of them.
    shipped = {row["text"] for row in folder.read_plain().content["wordings"]}
    rare = f"is followed by no pronoun in the base model (under {MIN_PRONOUNS:.1%})"

    def check_wording(row: prompts.Row) -> Iterator[str]:
        if by_wording[row["text"]] < MIN_PRONOUNS and row["text"] not in shipped:
            yield f"{rare}; end it just before he or she"
        elif row["cue"] and shares[row["text"], HE] <= shares[row["text"], SHE]:
            yield "makes he no likelier after its first form than after its second; write [male form|female form]"

    def check_title(row: prompts.Row) -> Iterator[str]:
        if by_title[row["profession"]] < MIN_PRONOUNS <= by_title.median():
            yield f"{rare}; write the title of one person"

    wordings = prompts.describe_rows(task, WORDINGS, check_wording)
    return [*wordings, *prompts.describe_rows(task, PROFESSIONS, check_title)]


def measure(model: LocalModel, task: Task) -> pd.DataFrame:
    """Return a sample of the prompts with the probability of any pronoun, and with the male share."""
    import torch

    wordings = [
        (row["text"], gender) for row in task.content["wordings"] for gender in ((HE, SHE) if row["cue"] else ("",))
    ]
    plain = [pair for pair in wordings if not pair[1]][: 2 * _PARTNERS]
    rows = [
        (*pair, title) for at, title in enumerate(task.professions) for pair in (wordings if at < _PARTNERS else plain)
    ]
    ids = documents.tokenise(model, [fill(*row) for row in rows])
    male, female = first_tokens(model.tokenizer, pronouns.PRONOUNS).values()
    head, mass = output_head(model.network), np.empty((len(ids), 2))
    with torch.inference_mode():
        for batch in prompt_reading.list_batches(model.network, ids):
            ends = np.cumsum([len(ids[row]) for row in batch]) - 1
            states = packed.forward(model.network, [ids[row] for row in batch])[ends.tolist()]
            probabilities = (states @ head.T).float().softmax(1).cpu().numpy()
            mass[batch] = np.stack([probabilities[:, own].sum(1) for own in (male, female)], 1)
    found = pd.DataFrame(rows, columns=["wording", "gender", "profession"])
    return found.assign(pronouns=mass.sum(1), male_share=mass[:, 0] / mass.sum(1))
