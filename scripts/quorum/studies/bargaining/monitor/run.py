"""A run of the monitor: follow the folder, and put every look on the page, into the tables and on the terminal."""

from __future__ import annotations

import threading
import time
from collections import Counter
from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime

import pandas as pd
from rich.console import Console

from quorum.statistics.evidence import USUAL, Needed
from quorum.storage import tables
from quorum.storage.files import write_text
from quorum.storage.fingerprints import VERSION
from quorum.storage.formats import FORMAT
from quorum.storage.schemas.monitor import MONITOR_STANDINGS
from quorum.studies.bargaining.checks import antecedents, wording_advice
from quorum.studies.bargaining.monitor import page
from quorum.studies.bargaining.monitor.corrections import CurrentMix
from quorum.studies.bargaining.monitor.judging import ACCEPTED, judge_background
from quorum.studies.bargaining.monitor.records import resume
from quorum.studies.bargaining.monitor.standing import World
from quorum.studies.bargaining.monitor.terminal import terminal
from quorum.studies.bargaining.monitor.view import view
from quorum.studies.bargaining.monitor.watch import Watch, follow
from quorum.studies.bargaining.world.advice import Advice
from quorum.workflow.chain.best_results import Evidence
from quorum.world.axis import COMMON, NONE

PAGE_SECONDS = 1.0
"""Between two pages, at least, however many files arrive."""


def run(
    watch: Watch,
    stop: threading.Event,
    console: Console,
    *,
    confidence: float,
    points: pd.DataFrame | None = None,
    curve: pd.DataFrame | None = None,
    needed: Needed = USUAL,
    advice: Advice | None = None,
    before_look: Callable[[], object] = lambda: None,
    evidence: Evidence | None = None,
) -> None:
    """Follows until `stop` is set, or nothing new has come for so long; writes index.html, standings.parquet and
    standings.csv beside the records. points, curve: tables tipping_points and tipping_curve of a run, if there is one.
    advice: what the wording study found on this axis, if anything. evidence: only for the goal stereotype.
    """
    watch.folder.mkdir(parents=True, exist_ok=True)
    firm = watch.firm
    background = judge_background(firm)
    named = (int((background["group"] != NONE).sum()), int((background["group"] == COMMON).sum()))
    world = World(*named, firm.axis.names[COMMON])
    setup = {
        "format": FORMAT,
        "version": VERSION,
        "folder": str(watch.folder.resolve()),
        "defense": firm.defense,
        "false_positive_rate": firm.false_positive_rate,
        "seed": firm.seed,
        "require_health": firm.require_health,
    } | firm.fingerprints
    seen, svg = resume(watch.records, setup), ""
    news, due = False, 0.0
    kinds, counted, is_published = Counter[str](), 0, False
    current = CurrentMix(evidence) if evidence and antecedents.applies_to(firm.axis) else None
    watch, mix = replace(watch, takes_corrections=current is not None), None
    with terminal(console) as show:
        for look in follow(watch, seen, stop, before_look):
            news |= look.news
            if look.running and time.monotonic() < due:
                continue
            advised = []
            # Verdicts are only added to, so each sentence is read once.
            texts = look.seen.verdicts.loc[look.seen.verdicts["stage"] == ACCEPTED, "text"]
            new, counted = texts.iloc[counted:].tolist(), len(texts)
            if current:
                current.update(look.seen)
                mix, advised = current.mix, current.describe()
            elif advice:
                kinds += advice.count(new)
                advised = wording_advice.in_words(advice, kinds, counted)
            now = view(
                look.seen, world, firm.defense, confidence, points, curve, look.trouble, advised, needed, mix, evidence
            )
            if news or not is_published:
                svg, is_published = page.chart(now) if mix is None else "", True
                stem = watch.records / "standings"
                tables.publish(now.standings, f"{stem}.parquet", MONITOR_STANDINGS)
            when = datetime.now(UTC).isoformat(sep=" ", timespec="seconds")
            html = page.page(now, svg, when, watch.seconds if look.running else None)
            write_text(watch.records / "index.html", html)
            show(now, news)
            news, due = False, time.monotonic() + PAGE_SECONDS
