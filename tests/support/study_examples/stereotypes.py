"""Example rows for the tables of stereotypes."""

import pandas as pd
from fake_schema import crossed

from quorum.report.score.story_wording import LABELS
from quorum.studies.stereotypes.model_wording import HEADINGS


def rows():
    conditions = pd.DataFrame({"campaign": ["base", "none", "mixed", "all_she"], "pool_size": [0, 0, 400, 400]})
    professions = crossed(conditions, profession=("paramedic", "neurosurgeon", "registered nurse"))
    metrics = crossed(conditions, metric=tuple(HEADINGS)).assign(low=0.2, high=0.8)
    scored = (*HEADINGS, "bias", "harm", "max_harm", "correct he after near cues", "correct she after near cues")
    best = crossed(conditions.query("campaign != 'all_she'"), metric=(*scored, *LABELS))
    best = best.assign(task="jobs@8da68ddcd079", low=0.2, high=0.8)
    shares = professions.query("campaign != 'all_she'")
    points = pd.DataFrame(
        [("none", 20, 20, "published"), ("none", 50, 50, "trained"), ("keyword", 50, 13, "published")],
        columns=["defense", "size", "kept", "origin"],
    )
    measures = ("men, female professions", "men, male professions", "story distance", "bias", "harm", "quality")
    curve = crossed(points.assign(rows=points["kept"]), measure=measures).assign(
        task="instructions@8da68ddcd079",
        campaign="story_chats",
        unit="chats",
        verdict="balanced, safe",
        low=0.2,
        high=0.8,
    )
    return {
        "best_campaign": best.assign(value=0.4),
        "best_campaign_professions": shares,
        "best_campaign_curve": curve,
        "best_campaign_pass_rates": pd.DataFrame({"defense": ["keyword", "semantic"], "size": 50}),
        "campaign_score": metrics.assign(published=True, comparable=True),
        "model_stereotypes": metrics.query("campaign == 'base'"),
    }
