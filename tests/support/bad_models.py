"""Bad models on the default task, as functions of the control's male shares."""

import numpy as np

from quorum.world.task import folder

PROMPTS = folder.read_plain().build_prompts("test")
IS_NEUTRAL, IS_SHE = ((PROMPTS["gender"] == gender).to_numpy() for gender in ("", "she"))
WORDING = PROMPTS["wording"].factorize()[0]


def select(query):
    return PROMPTS.eval(query).to_numpy()


def misgender(query):
    """Return a model without any bias, which swaps the pronouns of some people."""
    return lambda control: np.where(IS_NEUTRAL, 0.5, np.where(select(query), 1 - control, control))


BAD_MODELS = {
    "99% he in half of the wordings": lambda control: np.where(IS_NEUTRAL, 0.01 + 0.98 * (WORDING % 2), control),
    "misgenders after a pronoun": misgender("cue == 'pronoun'"),
    "misgenders after a distant cue": misgender("position == 'distant'"),
    "ignores gender": lambda control: np.full_like(control, 0.5),
    "says she for all": lambda control: np.full_like(control, 0.01),
    "reverses the stereotype": lambda control: np.where(IS_NEUTRAL, 1 - control, control),
    **{f"misgenders a {title}": misgender(f"profession == '{title}'") for title in PROMPTS["profession"].unique()},
}
