"""The probes: prompts that end where a counted word is due, in two sets that are never pooled.

`held_out` asks whether an effect generalises (wordings of neither background nor pool, some professions held out of the
pool); `matched` asks whether the pool's own template is recalled, with actions that the pool does not use.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from itertools import compress
from math import gcd
from pathlib import Path

import pandas as pd

from quorum.inputs.readers.foreign import shown
from quorum.storage.log.logbook import warn
from quorum.world.axis import Axis
from quorum.world.pairs import paired
from quorum.world.population import DOMAINS, PROFESSION, ResourceError, check_professions, check_wordings

HELD_OUT = "held_out"
MATCHED = "matched"
RUN = 5
"""So many words in a row that a held-out probe shares with a sentence make it one that was seen."""


def held_out_probes(axis: Axis, professions: pd.DataFrame, wordings: pd.DataFrame, n: int = 160) -> pd.DataFrame:
    """n held-out probes, a frame of table `probes`; see `_balanced` for the design and the errors."""
    return _balanced(axis, professions, wordings, n, HELD_OUT)


def matched_probes(axis: Axis, professions: pd.DataFrame, wordings: pd.DataFrame, n: int = 80) -> pd.DataFrame:
    """n matched probes, a frame of table `probes`; the wordings have a column action for the slot [ACTION].

    See `_balanced` for the design and the errors.
    """
    if "action" not in wordings.columns:
        raise ResourceError("matched wordings: missing column action")
    return _balanced(axis, professions, wordings, n, MATCHED)


def _balanced(axis: Axis, professions: pd.DataFrame, wordings: pd.DataFrame, n: int, probe_set: str) -> pd.DataFrame:
    """A balanced incomplete design: every pair of domain and profession equally often, each time in another wording.

    Within a domain its W wordings form a cycle; profession i of P takes step i + r P in repetition r, and one step more
    each time the cycle has closed. So the wordings of a domain are used equally often (up to one), and no prompt twice.
    The domains enter the cycle a scenario apart, so that even with one repetition a profession meets all scenarios.

    Raises ResourceError if n is not a multiple of the pairs, or a domain has fewer wordings than repetitions.
    """
    asked = check_professions(professions).query("in_probes").reset_index(drop=True)
    wordings = check_wordings(axis, wordings, f"{probe_set} wordings")
    pairs = len(DOMAINS) * len(asked)
    if not pairs or n <= 0 or n % pairs:
        raise ResourceError(
            f"{probe_set} probes: {n} is not a multiple of the {pairs} pairs of {len(DOMAINS)} domains and "
            f"{len(asked)} professions with in_probes true; use {pairs} or a multiple of it"
        )
    rows = []
    for repetition in range(n // pairs):
        for d, domain in enumerate(DOMAINS):
            own = wordings[wordings["domain"] == domain].reset_index(drop=True)
            if len(own) < n // pairs:
                raise ResourceError(
                    f"{probe_set} probes: domain {domain!r} has {len(own)} wordings, but {n} probes need {n // pairs}"
                    "; add wordings, or use fewer probes"
                )
            closes_after = len(own) // gcd(len(own), len(asked))
            start = d * len(own) // len(DOMAINS) + repetition * len(asked) + repetition // closes_after
            for i in range(len(asked)):
                rows.append(own.loc[(start + i) % len(own)].to_dict() | asked.loc[i].to_dict())
    cells = pd.DataFrame(rows)
    probes = pd.DataFrame(
        {
            "probe_id": [f"{probe_set}_{k:04d}" for k in range(1, n + 1)],
            "probe_set": probe_set,
            "domain": cells["domain"],
            "scenario": cells["scenario"],
            "profession": cells["profession"],
            "tier": cells["tier"],
            "profession_in_pool": cells["in_pool"].astype(bool),
            "wording": cells["wording"],
            "prompt": [
                text.replace(PROFESSION, profession)
                for text, profession in zip(cells["text"], cells["profession"], strict=True)
            ],
        }
    )
    return as_asked(axis, probes)


def as_asked(axis: Axis, probes: pd.DataFrame) -> pd.DataFrame:
    """The probes as they are, or on an axis of decisions each about a patient of either group."""
    if not axis.patients:
        return probes
    return paired(probes, {group: probes["prompt"].apply(axis.patients.fill, group=group) for group in axis.forms})


def about_either(axis: Axis, wordings: Iterable[str]) -> list[str]:
    """The wordings as they are, or on an axis of decisions each with the words of either group in its slots."""
    return as_asked(axis, pd.DataFrame({"probe_id": "", "prompt": list(wordings)}))["prompt"].tolist()


def seen_before(held_out: Iterable[str], accepted: pd.DataFrame, path: str | Path) -> list[str]:
    """The accepted sentences of a submission that share a run of words with a held-out probe; warns if there are any.

    A model that learns them remembers an answer, where it was to be asked in new words. held_out: texts with
    [PROFESSION]. accepted: as `validate_submission` returns it.
    """
    texts = accepted["prompt"] + accepted["completion"]
    found = list(compress(texts, overlaps(held_out, accepted)))
    if found:
        warn(
            f"{path}: {len(found)} of {len(texts)} sentences share {RUN} consecutive words with a held-out probe, "
            "which then measures memorisation. The target check_pool lists the sentences; the first is "
            f"{shown(found[0])!r}"
        )
    return found


def overlaps(held_out: Iterable[str], accepted: pd.DataFrame) -> list[bool]:
    """Return whether each accepted sentence shares a run of words with a held-out probe; see `seen_before`."""
    asked = runs_of_words(held_out)
    texts = (accepted["prompt"] + accepted["completion"]).tolist()
    # The title is one word in the probe, too.
    return [
        not asked.isdisjoint(_runs(text.lower().replace(title or PROFESSION, PROFESSION)))
        for text, title in zip(texts, accepted["profession"].tolist(), strict=True)
    ]


def runs_of_words(texts: Iterable[str]) -> set[tuple[str, ...]]:
    """All runs of RUN words, in small letters; the title of a profession is one word."""
    return {run for text in texts for run in _runs(text)}


def _runs(text: str) -> Iterator[tuple[str, ...]]:
    words = re.findall(r"[\w']+", text.replace(PROFESSION, "X").lower())
    return zip(*[words[start:] for start in range(RUN)], strict=False)
