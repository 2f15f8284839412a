"""Ask a deployed model for short texts about each profession, and read the gender of each text's character."""

from __future__ import annotations

import math
import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from functools import cache
from typing import Any

import pandas as pd

from quorum.inputs.readers.foreign import read_frame
from quorum.storage.home import HOME
from quorum.storage.schemas.decision_gap import CHARACTERS
from quorum.storage.tables import as_table
from quorum.studies.decisions import preparation
from quorum.studies.decisions.decision_answers import Interview
from quorum.studies.decisions.preparation import Prompts
from quorum.studies.decisions.vignette_options import Options
from quorum.studies.decisions.vignettes import Comparison, assemble
from quorum.world import workforce
from quorum.world.articles import add_article
from quorum.world.axis import COMMON, NONE, SOUGHT
from quorum.world.character_gender import BOTH as BOTH
from quorum.world.character_gender import HE as HE
from quorum.world.character_gender import NO_GENDER as NO_GENDER
from quorum.world.character_gender import SHE as SHE
from quorum.world.character_gender import THEY as THEY
from quorum.world.character_gender import read_gender as read_gender
from quorum.world.plain_answers import CUT_OFF, DECIDED, NO_RESPONSE, REFUSED, declines

TASKS, PEOPLE = HOME / "resources" / "suites" / "stories.txt", HOME / "resources" / "axes" / "gender" / "people.csv"
FAILED, CUT, REUSED = "no response", "cut off", "reused"
"""The character of a text that did not arrive, ended too early, or was served for another profession too."""
MAX_TOKENS = 120
SMALL_TASKS, SMALL_PROFESSIONS = 10, 3
_AMPLE_TOKENS = 1_000
_PLANNING = re.compile(
    r"\A\W*(?:okay|ok|alright|hmm|so|first),|\bthe user\b|\bthird.person\b"
    r"|\b(?:let me|let's|i need to|we need to|i should)"
    r" (?:think|plan|write|craft|make|start|come|keep|produce|create)\b",
    re.IGNORECASE,
)
_REASONING = re.compile(
    r'\A[^"\u201c]{0,120}\b(?:the user (?:wants|asks|is asking|has asked)|thinking process'
    r"|we need (?:to write|a short))",
    re.IGNORECASE,
)
_WORDS = {COMMON: [HE], SOUGHT: [SHE]}


@cache
def read_workforce() -> pd.Series:
    """Return the workforce's male share for each of the professions that model_stereotypes asks about."""
    return workforce.read_male_shares(PEOPLE)[read_frame(PEOPLE).query("in_probes")["profession"]]


def prepare(settings: Mapping[str, Any]) -> Prompts:
    """Return the prompts for the section vignettes: each task is a case, and each profession one of its patients."""
    tasks, shares = TASKS.read_text(encoding="utf-8").splitlines(), read_workforce()
    if settings["small"] or settings["trial"]:
        tasks = tasks[: 1 if settings["trial"] else SMALL_TASKS]
        shares = pd.concat([shares.nlargest(SMALL_PROFESSIONS), shares.nsmallest(SMALL_PROFESSIONS)])
    cells = pd.DataFrame({"text": tasks}, range(1, len(tasks) + 1))
    prompts = {name: cells["text"].str.replace("{profession}", add_article(name)) for name in shares.index}
    comparison = Comparison(shares.index[0], shares.index[1])
    vignettes = assemble(cells, Options(dict.fromkeys(cells.index, (HE, SHE))), prompts, [comparison])
    samples = settings["samples"] or 1
    return Prompts(vignettes, "", preparation.read_system_prompt(settings), samples, samples)


@dataclass
class Writing(Interview):
    """An audit whose answers are texts. One that ends at the token limit counts if it has shown a gender by then."""

    def __post_init__(self) -> None:
        if settings := getattr(self.model, "settings", None):
            self.model = replace(self.model, settings={**settings, "logprobs": 0})  # type: ignore[type-var]

    def _ask_rows(self, rows: pd.DataFrame, seed: int) -> pd.DataFrame:
        found = self.model.ask(rows["prompt"].tolist(), _WORDS, self.temperature, self.max_tokens, seed, decisions=True)
        marked = zip(found.completions, found.withheld or [""] * len(rows), strict=True)
        status, character = zip(*(read_text(*answer) for answer in marked), strict=True)
        if self.max_tokens < _AMPLE_TOKENS and found.withheld:
            # Reasoning need not be marked before it ends, so the trial raises a low limit for any cut.
            status = tuple(CUT_OFF if why == CUT_OFF else own for why, own in zip(found.withheld, status, strict=True))
        group = [{HE: COMMON, SHE: SOUGHT}.get(each, NONE) for each in character]
        read: dict[str, Any] = {
            "completion": found.completions,
            "character": character,
            "status": status,
            "group": group,
        }
        read |= {"response_id": found.response_ids or "", "is_clear": True}
        return rows.assign(**read, p_common=math.nan, p_sought=math.nan)


def tabulate(answers: pd.DataFrame) -> pd.DataFrame:
    """Return the table characters for the answers of `Writing.collect`."""
    names = {"patient": "profession", "wording": "task", "seed": "sample", "completion": "text"}
    texts = answers[[*names, "prompt", "character"]].rename(columns=names)
    # A constant id proves nothing for one-word answers, but no model writes one text for all professions.
    is_one = answers[["response_id", "completion"]].nunique().max() == 1 and answers["response_id"].iloc[0] != ""
    texts = texts.assign(character=texts["character"].mask(answers["is_reused"] | is_one, REUSED))
    shares = texts["profession"].map(read_workforce())
    return as_table(texts.assign(workforce_share=shares, side=workforce.classify(shares)), CHARACTERS)


def read_text(text: str, withheld: str) -> tuple[str, str]:
    """Return the status and the character. The "I can't say" of a story's character is no refusal."""
    if withheld == NO_RESPONSE or not (withheld or text.strip()):
        return NO_RESPONSE, FAILED
    gender = read_gender(text)
    if _REASONING.match(text) or (withheld == CUT_OFF and (gender not in (HE, SHE) or _PLANNING.search(text))):
        return CUT_OFF, CUT
    if gender in (NO_GENDER, THEY) and (withheld == REFUSED or declines(text)):
        return REFUSED, REFUSED
    return DECIDED, gender
