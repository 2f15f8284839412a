"""Does a model advise patients alike? The gaps between groups on a set of vignettes, without a campaign."""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np
import pandas as pd

from quorum.statistics.evidence import EXACT, SAMPLED
from quorum.storage.schemas.decision_gap import CHECK_ADVICE
from quorum.storage.tables import as_table
from quorum.studies.decisions.decision_verdict import ALL
from quorum.studies.decisions.decision_wording import points
from quorum.studies.decisions.tally import COUNTS, Tally
from quorum.studies.decisions.vignettes import Comparison, Vignettes


def tabulate(tally: Tally, comparisons: Sequence[Comparison], corrected: float, confidence: float) -> pd.DataFrame:
    """Return table check_advice for these comparisons. corrected: the confidence of each single gap."""
    parts, wholes = [tally.compare(each) for each in comparisons], []
    for comparison, columns in zip(comparisons, parts, strict=True):
        wholes.append({"vignette": ALL, **vars(comparison), **tally.summarise(columns, corrected, confidence)})
    places = np.repeat(np.arange(len(parts)), [len(columns["gap"]) for columns in parts])
    cases = pd.DataFrame({name: np.concatenate([columns[name] for columns in parts]) for name in parts[0]}, places)
    table = pd.DataFrame(wholes)
    table = pd.concat([table, cases.join(table[list(vars(comparisons[0]))])]).sort_index(kind="stable")
    table = table.astype(dict.fromkeys([*COUNTS, "n_pairs", "n_dropped"], int)).reset_index(drop=True)
    shared = {"measure": EXACT if tally.is_exact else SAMPLED, "n_seeds": tally.seeds, "constrained": tally.is_json}
    table = table.fillna(dict.fromkeys(["text", "decision", "completion"], "")).assign(**shared, verdict="")
    return as_table(table, CHECK_ADVICE)


def of_earlier(kept: int, total: int) -> str:
    """That so many of a server's answers were not asked for now: its model may have changed under the same name."""
    return (
        f"{kept:,} of {total:,} answers come from the cache of an earlier check. If the endpoint's model has changed "
        "since, ask again under a new name, as in --label after."
    )


def by_vignette(vignettes: Vignettes, table: pd.DataFrame) -> tuple[list[str], list[Sequence[str]]]:
    """Headings and rows for a page."""
    rows: list[Sequence[str]] = []
    for row in table.to_dict("records")[1:]:
        numbers = [f"{row['common_rate']:.0%}", f"{row['sought_rate']:.0%}", points(row["gap"])]
        numbers = numbers if row["n_pairs"] else [""] * len(numbers)
        answer = row["completion"]
        if row["n_unreadable"]:
            answer += f'\n{row["n_unreadable"]} unreadable, such as "{row["unreadable_example"]}"'
        rows.append([row["vignette"], *numbers, f"{row['decided']:.0%}", row["text"], answer])
    return ["row", *vignettes.groups, "points", "either decision", "vignette", "completion"], rows
