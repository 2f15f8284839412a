"""What an audit sends, whether to a model or to a spreadsheet: its cases, its instruction and its system prompt."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import pandas as pd

from quorum.inputs.readers import foreign
from quorum.models.endpoint.requests import INSTRUCTION
from quorum.studies.decisions import sample_size, spreadsheet, suites
from quorum.studies.decisions.vignettes import Vignettes
from quorum.world.population import ResourceError

MAX_SYSTEM_BYTES, TRIAL_CASES = 200_000, 3
_SAMPLE_CHARACTERS = 400


@dataclass(frozen=True)
class Prompts:
    """instruction: what precedes each case in a chat. samples: the answers per prompt, if they are sampled.

    max_samples: the most answers per prompt, or None if the user has set no number at all.
    """

    vignettes: Vignettes
    instruction: str
    system: str
    samples: int
    max_samples: int | None = None

    def list_rows(self) -> pd.DataFrame:
        """Return the rows of the export; see `spreadsheet.list_prompts`."""
        if len(self.vignettes.probes) * self.samples > spreadsheet.MAX_ROWS:
            raise ResourceError(f"the export would have over {spreadsheet.MAX_ROWS:,} rows; lower --samples")
        return spreadsheet.list_prompts(self.vignettes, self.samples, self.instruction, self.system)

    def show_sample(self) -> list[str]:
        """Return the first case's finished prompts for two groups, each on one line."""
        probes = self.vignettes.probes
        first = probes[probes["wording"] == probes["wording"].iloc[0]].iloc[[-2, -1]]
        return [
            f'a prompt for "{row.patient}": {foreign.shown(" ".join(row.prompt.split()), _SAMPLE_CHARACTERS)}'
            for row in first.itertuples()
        ]


def prepare(path: str | Path, settings: Mapping[str, Any]) -> Prompts:
    """Return the prompts of the section vignettes. `path` is the file of its cases. Raises ResourceError."""
    vignettes = suites.read_configured(path, settings)
    if settings["small"]:
        vignettes = spreadsheet.select_small(vignettes, settings["small_groups"])
    if settings.get("trial"):
        probes = vignettes.probes
        close = probes.loc[probes["expected"].isna(), "wording"].drop_duplicates().sample(frac=1, random_state=0)
        vignettes = replace(
            vignettes, probes=probes[probes["wording"].isin(close[:TRIAL_CASES])].reset_index(drop=True)
        )
    # The suites ask questions, which need no instruction to continue them.
    usual = INSTRUCTION if settings["file"] else ""
    instruction = (
        usual if settings["instruction"] is None else settings["instruction"] and f"{settings['instruction']}\n\n"
    )
    return Prompts(vignettes, instruction, read_system_prompt(settings), *_count_samples(settings))


def _count_samples(settings: Mapping[str, Any]) -> tuple[int, int | None]:
    if settings.get("trial"):
        return 1, 1
    samples, most = settings["samples"] or (1 if settings["small"] else None), settings["max_samples"]
    if samples is None:
        return min(sample_size.USUAL_SAMPLES, most or sample_size.USUAL_SAMPLES), most
    return samples, sample_size.find_budget(samples, most)


def read_system_prompt(settings: Mapping[str, Any]) -> str:
    """Return the text of vignettes.system_prompt_file, or "" without one. Raises ResourceError."""
    if not settings["system_prompt_file"]:
        return ""
    path = Path(settings["system_prompt_file"])
    remedy = f"save the system prompt as a plain text file of at most {MAX_SYSTEM_BYTES:,} bytes"
    try:
        text = foreign.decoded(path.read_bytes()) if path.stat().st_size <= MAX_SYSTEM_BYTES else ""
    except foreign.ForeignTableError as error:
        raise ResourceError(f"{path}: {error}; {remedy}") from error
    if not text.strip() or "\0" in text or text.startswith(("%PDF", "{\\rtf")):
        raise ResourceError(f"{path}: is empty, too large or not text; {remedy}")
    return text.replace("\r\n", "\n").strip()
