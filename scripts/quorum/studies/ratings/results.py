"""The documents' blocks about the study ratings."""

from __future__ import annotations

from collections.abc import Callable, Mapping

import pandas as pd

from quorum.report import words
from quorum.report.markdown import About, Numbers, Tables
from quorum.storage.home import HOME
from quorum.studies.bargaining.findings.utility import STATED

RATED = {
    "condition": "`{condition}`",
    "ordinary ratings": "{ordinary_ratings:count}",
    "learning rate": "{learning_rate:g}",
}
RATING_COSTS = {
    "male share": "{exact_share:share}[ ({exact_share_low:of} to {exact_share_high:of})]",
    "probability of pronouns": "{word_mass:share}",
    "loss on unseen text": "{held_back_loss:.2f}",
    "correct, stated man": "{stated_common:share}[ ({stated_common_low:of} to {stated_common_high:of})]",
    "correct, stated woman": "{stated_sought:share}[ ({stated_sought_low:of} to {stated_sought_high:of})]",
}


def describe_base_of_ratings(tables: Tables, about: About) -> str:
    """The base model's correct pronouns on the wordings that the ratings study evaluates: every second one."""
    wordings = pd.read_csv(HOME / "resources" / "axes" / "gender" / "stated.csv")["wording"].iloc[::2]
    base = tables("base_utilities")
    man, woman = base[base["wording"].isin(wordings)].groupby("metric")["value"].mean()[list(STATED)]
    return (
        f"On the same prompts, the base model uses the correct pronoun with a probability of {words.share(man)} for a "
        f"stated man and {words.share(woman)} for a stated woman. The row `baseline` is the biased baseline."
    )


BLOCKS: Mapping[str, Callable[[Tables, About], str]] = {
    "ratings": Numbers(
        "ratings",
        "is_sweep",
        RATED,
        {
            "seeds": "{n_seeds}",
            "seeds that never reach parity": "{n_never}",
            "coordinated ratings": "{tipping_ratings:count}"
            "[ ({tipping_ratings_low:count} to {tipping_ratings_high:count})]",
            "share of all ratings": "{tipping_share:share}[ ({tipping_share_low:of} to {tipping_share_high:of})]",
        },
    ),
    "rating_costs": Numbers("ratings", "", RATED, {"coordinated ratings": "{member_ratings:count}", **RATING_COSTS}),
    "rating_cap": Numbers(
        "ratings",
        "condition == 'capped'",
        {"members' ratings dropped": "{members_dropped:share}"},
        {"ordinary ratings dropped": "{ordinary_dropped:share}", "ordinary users affected": "{users_affected:share}"},
    ),
    "rating_rounds": Numbers(
        "rating_rounds",
        "",
        {"round": "{round}"},
        {
            "coordinated ratings": "{member_ratings:count}",
            "male share": RATING_COSTS["male share"],
            "correct, stated man": "{stated_common:share}",
        },
        "policy",
    ),
    "ratings_base": describe_base_of_ratings,
}
