"""The documents' blocks about the study federated."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from quorum.report.markdown import EXACT, HELD_OUT, About, Said, Tables, table
from quorum.statistics.evidence import PARITY, USUAL


def compare_aggregators(tables: Tables, about: About) -> str:
    """Each aggregator's baseline, and the campaign's effect if that baseline has the bias."""
    # These two also drop the weights by data size, and no unweighted mean separates that from clipping or noise.
    found, rows = tables("federated").query(f"{HELD_OUT} and aggregator not in ('clipped', 'private')"), []
    for _, own in found.sort_values("joined", kind="stable").groupby(
        ["aggregator", "epsilon"], sort=False, dropna=False
    ):
        before, after = own.to_dict("records")[:2]
        name, baseline, loss = (
            Said().say(form, before) for form in ("`{aggregator}`[, ε = {epsilon:g}]", EXACT, "{held_back_loss:.2f}")
        )
        effect = Said().say("{effect:points}[ ({effect_low:points} to {effect_high:points})]", after)
        if before["word_mass"] < USUAL.least_coverage:
            baseline, effect = "hardly any pronouns", "not measurable"
        elif before["exact_share"] <= PARITY + USUAL.parity_margin:
            effect = "no bias to remove"
        rows.append([name, loss, baseline, effect, Said().say("{heard_members:.2f} / {heard_different:.2f}", after)])
    return table(
        [
            "aggregator",
            "validation loss",
            "male share without a campaign",
            "reduction (points)",
            "influence: campaign / outlier",
        ],
        rows,
    )


BLOCKS: Mapping[str, Callable[[Tables, About], str]] = {"federated": compare_aggregators}
