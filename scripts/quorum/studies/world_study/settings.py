"""The corpora that world_study compares."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from quorum.workflow.worlds import clean_world, world


def tried(config: Mapping[str, Any], people_write: bool) -> list[dict[str, Any]]:
    """The worlds in which the filters are tried: what is real of the background and how large it is, and how large and
    how fresh the clean reference. `background` and `reference` say how each is written (see `world`).

    people_write: whether the retrieved texts name the groups of the axis often enough for a background out of them;
    otherwise none of `real_shares` but 0 is tried.
    """
    study, main = config["world_study"], world(config)
    size, freshness = study["reference_size"], config["defense"]["reference_freshness"]
    own = main["shares"].get("real", 0.0)
    rest = {kind: share for kind, share in main["shares"].items() if kind != "real" and share} or {"written": 1.0}
    real_shares = study["real_shares"] if people_write else [0.0]
    chosen = [(real, rows, size, freshness) for real in real_shares for rows in study["background_sizes"]]
    references = study["reference_sizes"]
    if config["world"]["background_file"]:  # is what it is, and has no more clean sentences than are asked of it
        largest = config["defense"]["reference_size"]
        size, references = min(size, largest), [rows for rows in references if rows <= largest]
        chosen = [(own, main["size"], size, freshness)]
    chosen += [(own, main["size"], rows, freshness) for rows in references]
    chosen += [(own, main["size"], size, fresh) for fresh in study["reference_freshness"]]
    found = []
    for real, rows, clean, fresh in dict.fromkeys(chosen):
        shares = {kind: share * (1 - real) / sum(rest.values()) for kind, share in rest.items()} | {"real": real}
        # Where people wrote nothing, there is none of their sentences that names nobody either.
        written = main | {"shares": shares, "size": rows, "ungrouped": main["ungrouped"] if real else 0}
        found.append(
            {
                "real_share": real,
                "background_size": rows,
                "reference_size": clean,
                "reference_freshness": fresh,
                "background": written,
                "reference": clean_world(written, clean, fresh),
            }
        )
    return found
