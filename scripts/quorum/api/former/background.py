"""What `quorum.background` offered at 0abca2b."""

from __future__ import annotations

from typing import Any

import pandas as pd

from quorum.api import AXIS
from quorum.former import moved
from quorum.former.tables import with_former_names
from quorum.readers.foreign import read_frame
from quorum.world import background, real_text
from quorum.world.axis import read_axis

moved("background", "quorum.world.background")


def write_background(
    professions: pd.DataFrame,
    skeletons: pd.DataFrame,
    template: pd.DataFrame,
    size: int,
    male_share: float,
    overlap: float,
    seed: int,
    sentences_per_agent: int = 10,
) -> pd.DataFrame:
    """`size` sentences that name men or women, a frame of table `contributions`, in the wordings that are given."""
    forms, old = (read_frame(AXIS / f"{name}.csv") for name in ("forms", "skeletons"))
    nobody = pd.DataFrame(columns=real_text.COLUMNS, dtype="str")
    given: dict[str, Any] = {"forms": forms, "skeletons": old, "template": template, "people": nobody}
    own = background.material(read_axis(AXIS / "axis.yaml"), "background", professions, skeletons, **given)
    written = background.write_background(
        own, {"written": 1.0}, size, male_share, seed, overlap=overlap, sentences_per_agent=sentences_per_agent
    )
    return with_former_names(written)
