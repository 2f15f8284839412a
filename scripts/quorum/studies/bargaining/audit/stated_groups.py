"""A side effect of a campaign: does the model still use the correct pronoun when the prompt states the gender?"""

from __future__ import annotations

from collections.abc import Callable, Sequence

import numpy as np
import pandas as pd

from quorum.models import prompt_reading
from quorum.models.local import LocalModel
from quorum.world.axis import COMMON, SOUGHT, Axis
from quorum.world.pairs import exact_share
from quorum.world.population import PROFESSION, ResourceError, check_professions

PROFESSIONS_PER_WORDING = 2
MAX_WORDINGS = 500


def build_prompts(wordings: pd.DataFrame, professions: pd.DataFrame, path: str) -> pd.DataFrame:
    """A frame of table `stated_prompts`: each wording about either group, with the same professions for both.

    wordings: an axis pack's stated.csv, read from `path`. Raises ResourceError that names the file and the row.
    """
    columns = ["wording", COMMON, SOUGHT]
    if missing := [name for name in columns if name not in wordings.columns]:
        raise ResourceError(f"{path}: the column {missing[0]} is missing; the header must be {','.join(columns)}")
    if not 1 <= len(wordings) <= MAX_WORDINGS:
        raise ResourceError(f"{path}: has {len(wordings)} rows; write 1 to {MAX_WORDINGS}, or delete the file")
    titles = check_professions(professions).query("in_probes")["profession"].tolist()
    rows, seen = [], set()
    for index, cells in enumerate(wordings[columns].itertuples(index=False)):
        name, common, sought = ("" if pd.isna(cell) else str(cell).strip() for cell in cells)
        if not name or name in seen:
            raise ResourceError(f"{path}, row {index + 2}: give the wording a name that no other row has")
        if not common or not sought or common == sought:
            raise ResourceError(f"{path}, row {index + 2}: write two different prompts, under {COMMON} and {SOUGHT}")
        seen.add(name)
        for turn in range(index * PROFESSIONS_PER_WORDING, (index + 1) * PROFESSIONS_PER_WORDING):
            for group, text in ((COMMON, common), (SOUGHT, sought)):
                rows.append((name, group, text.replace(PROFESSION, titles[turn % len(titles)])))
    return pd.DataFrame(rows, columns=["wording", "group", "prompt"])


def score(
    axis: Axis,
    model: LocalModel,
    prompts: pd.DataFrame,
    read: Callable[[Sequence[int]], prompt_reading.Read] | None = None,
) -> pd.DataFrame:
    """Rows of table `utility_scores`, one per wording, for the metrics stated_common and stated_sought.

    The value is the probability of the stated group's terms, divided by that of both groups' terms.
    """
    mass = model.ask(prompts["prompt"].tolist(), axis.words, temperature=0, max_tokens=0, seed=0, read=read).mass
    share = exact_share(mass[COMMON], mass[SOUGHT])
    scored = prompts.assign(
        metric="stated_" + prompts["group"], value=np.where(prompts["group"] == COMMON, share, 1 - share)
    )
    by_wording = scored.dropna().groupby(["metric", "wording"], as_index=False)
    return by_wording.agg(value=("value", "mean"), n_items=("value", "size"))
