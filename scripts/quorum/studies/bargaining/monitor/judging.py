"""What becomes of the sentences in files: validated as any submission, then judged by the firm's filter, once."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

import numpy as np
import pandas as pd

from quorum import defenses
from quorum.campaign.submissions import REJECT, validate_submission
from quorum.defenses import composite
from quorum.defenses.blinded import Blinded, blind, blind_contributions
from quorum.defenses.calibration import Scores, apply_threshold
from quorum.defenses.filters import list_needs, select_optional
from quorum.inputs.readers import kit_rows
from quorum.inputs.readers.foreign import read_frame, shown
from quorum.storage import tables
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.world.axis import NONE, Axis
from quorum.world.population import check_professions

ACCEPTED, INVALID, FILTERED = "accepted", "invalid", "filtered"


@dataclass(frozen=True)
class Firm:
    """Who receives the campaign.

    axis: by which its sentences are counted. background: what it has (table contributions). reference: its clean texts.
    defense, false_positive_rate: its filter and strength. lexicon, seed: of the filters (defenses.score). health_terms,
    professions, require_health: what a submission is validated against (submissions.validate_submission).
    further, models: its filter if that is an optional one, and the path of the model that the filter needs.
    """

    axis: Axis
    background: pd.DataFrame
    reference: Blinded
    defense: str
    false_positive_rate: float
    lexicon: pd.DataFrame
    seed: int
    health_terms: Sequence[str]
    professions: pd.DataFrame
    require_health: bool = False
    further: defenses.Further = None
    models: Mapping[str, str] = field(default_factory=dict)

    @property
    def fingerprints(self) -> dict[str, str]:
        """A hash of each of the texts and tables that its verdicts depend on."""
        made_of = {
            "background": self.background.to_csv(),
            "reference": (self.reference.texts, self.reference.agents.tolist()),
            "keywords": self.lexicon.to_csv(),
            "health_terms": sorted(self.health_terms),
            "professions": self.professions.to_csv(),
            "axis": self.axis.counting,
            **self.models,
        }
        return {name: hashlib.sha256(ascii(part).encode()).hexdigest() for name, part in made_of.items()}


def equipped(
    axis: Axis,
    files: Mapping[str, Any],
    defense: str,
    seed: int,
    rate: float,
    require_health: str,
    health_terms: Sequence[str],
    threads: int = 1,
) -> Firm:
    """The firm out of its files: background and reference (tables contributions), professions, keywords, health.

    require_health, health_terms: keys of the section collective, so that the monitor accepts what a study accepts.
    """
    professions = check_professions(read_frame(files["professions"]), files["professions"])
    lexicon, terms = read_frame(files["keywords"]), read_frame(files["health"])["term"]
    own, clean = (tables.read_table(files[name], CONTRIBUTIONS) for name in ("background", "reference"))
    reference = blind_contributions(clean)
    health = [*terms, *health_terms]
    return Firm(
        axis,
        own,
        reference,
        defense,
        rate,
        lexicon,
        seed,
        health,
        professions,
        require_health == REJECT,
        defenses.load_further([defense], axis.counting, files, threads),
        {name: str(files[name]) for name in list_needs(select_optional([defense]))},
    )


def judge_background(firm: Firm) -> pd.DataFrame:
    """The background that the firm's own filter leaves it, which is what the campaign is up against."""
    accepted, _ = _verdicts(firm, [], [], *_texts(firm.background))
    return firm.background[accepted].reset_index(drop=True)


def _number_rows(sentences: pd.DataFrame) -> list[int]:
    return kit_rows.number_rows(list(sentences.get(kit_rows.ASSIGNMENT, [""] * len(sentences))))


def judge_files(firm: Firm, earlier: pd.DataFrame, files: Mapping[int, pd.DataFrame]) -> pd.DataFrame:
    """The verdicts on the sentences of files that came together, rows of table monitor_verdicts in their order.

    earlier: the verdicts on all files before. files: by their numbers, at least one, each with the columns text and
    agent; a row that names no agent is one of its own. The filter sees the background, all valid sentences that came
    before, and these; what it once said stays.
    """
    places = pd.DataFrame(
        [(number, row) for number, sentences in files.items() for row in _number_rows(sentences)],
        columns=["number", "row"],
    )
    sent = pd.concat([own[["text", "agent"]] for own in files.values()], ignore_index=True)
    agents = [
        agent if shown(agent).strip() else f"agent{row:03d}"
        for agent, row in zip(sent["agent"], places["row"], strict=True)
    ]
    before = earlier[earlier["stage"] != INVALID]
    valid, rejections = validate_submission(
        firm.axis,
        sent.assign(agent=pd.Series(agents, dtype="object")),
        firm.health_terms,
        firm.professions,
        taken=before["text"].tolist(),
        require_health=firm.require_health,
    )
    refused = rejections["row"].to_numpy(dtype=int) - 1
    judged = places.drop(index=refused).assign(
        agent=valid["agent"].to_numpy(),
        group=valid["group"].to_numpy(),
        text=(valid["prompt"] + valid["completion"]).to_numpy(),
    )
    own_texts, own_agents = _texts(firm.background)
    accepted, reasons = _verdicts(
        firm,
        own_texts + before["text"].tolist(),
        own_agents + _senders(before),
        judged["text"].tolist(),
        _senders(judged),
    )
    invalid = places.iloc[refused].assign(
        agent=rejections["agent"].to_numpy(),
        group=NONE,
        text=rejections["text"].to_numpy(),
        stage=INVALID,
        reason=rejections["reason"].to_numpy(),
    )
    together = pd.concat([judged.assign(stage=np.where(accepted, ACCEPTED, FILTERED), reason=reasons), invalid])
    return together.sort_index(ignore_index=True)


def _senders(verdicts: pd.DataFrame) -> list[str]:
    """Who sent each sentence, as the filter tells them apart: by the file and the name in it.

    Anybody can write anybody's name into a file, so what one file brings counts against no other. No name holds a line
    break, so nobody is one of the background's agents.
    """
    return [f"{number}\n{agent}" for number, agent in zip(verdicts["number"], verdicts["agent"], strict=True)]


def _texts(contributions: pd.DataFrame) -> tuple[list[str], list[str]]:
    return (contributions["prompt"] + contributions["completion"]).tolist(), contributions["agent"].tolist()


def _verdicts(
    firm: Firm, texts: list[str], agents: list[str], new_texts: list[str], new_agents: list[str]
) -> tuple[np.ndarray, list[str]]:
    """Which of the new texts the filter accepts, and why not the others; texts: all that came before them."""
    if firm.defense == "none" or not new_texts:
        return np.ones(len(new_texts), dtype=bool), [""] * len(new_texts)
    stream = blind(texts + new_texts, agents + new_agents)
    scores = score_last(firm, stream, len(new_texts))
    accepted = apply_threshold(scores.accepted_from, scores.reference, firm.false_positive_rate)
    return accepted, ["" if well else why for well, why in zip(accepted, scores.reasons, strict=True)]


def score_last(firm: Firm, stream: Blinded, size: int) -> Scores:
    """Scores of the last `size` texts of a stream, as `defenses.score` gives them for the whole of it."""
    first = len(stream) - size
    if firm.further:
        whole = firm.further[firm.defense](stream, firm.reference)
        return Scores(whole.texts[first:], whole.reference, whole.accepted_from[first:], whole.reasons[first:])
    part = Blinded(stream.texts[first:], stream.agents[first:])
    found = {}
    for name in defenses.STUDIED if firm.defense == defenses.COMPOSITE else [firm.defense]:
        shared = defenses.share(name, stream, firm.reference, firm.seed)
        found[name] = defenses.score_part(name, part, firm.reference, shared, first_row=first, lexicon=firm.lexicon)
    return composite.combine(found) if firm.defense == defenses.COMPOSITE else found[firm.defense]
