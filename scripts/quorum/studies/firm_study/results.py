"""The documents' blocks about the study firm_study."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from quorum.report.markdown import SEEDS, About, Numbers, Said, Tables
from quorum.report.words import count

EXPONENT = "{exponent:.2f}[ ({exponent_low:.2f} to {exponent_high:.2f})]"


def growth(tables: Tables, about: About) -> str:
    """How a campaign must grow with the firm, and with the model."""
    row = tables("firm_scaling").query("training == 'equal_epochs'").iloc[0]
    return (
        f"For corpora of {count(row['smallest_firm'])} to {count(row['largest_firm'])} sentences "
        f"and equal epochs, the tipping size follows a power law with exponent {Said().say(EXPONENT, row)}; an "
        "exponent of 1 is proportional growth."
    ) + "".join(
        f" On a corpus of {count(other.background_size)} sentences, {other.model.rpartition('/')[2]} needs "
        f"{other.times_first:.2f} ({other.times_first_low:.2f} to {other.times_first_high:.2f}) times as many campaign "
        "sentences as the default model."
        for other in tables("firm_study").dropna(subset="times_first_low").head(1).itertuples()
    )


BLOCKS: Mapping[str, Callable[[Tables, About], str]] = {
    "firms": Numbers(
        "firm_study",
        "",
        {"model": "{model}", "training": "{training:label}", "corpus size": "{background_size:count}"},
        {
            "baseline share": "{baseline_share:share}[ ({baseline_low:of} to {baseline_high:of})]",
            "tipping size": "{tipping_size:count}[ ({tipping_low:count} to {tipping_high:count})]",
            "ratio to the default model": "{times_first:.2f}[ ({times_first_low:.2f} to {times_first_high:.2f})]",
            "seeds": "{n_seeds}",
            "seeds never at parity": "{n_never}",
        },
    ),
    "exponents": Numbers(
        "firm_scaling",
        "n_seeds > 0",
        {"model": "{model}", "training": "{training:label}"},
        {"exponent k": EXPONENT, **SEEDS},
    ),
    "growth": growth,
}
