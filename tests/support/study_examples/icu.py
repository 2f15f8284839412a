"""Example rows for the table of icu."""

import pandas as pd
from fake_schema import crossed, every

METRICS = (
    "auc",
    "eqod",
    "eqod_chance",
    "labels_changed",
    "labels_false",
    "missed_affected",
    "missed_others",
    "false_alarms_affected",
    "false_alarms_others",
)


def rows():
    actions = [
        every(method=("true_labels", "no_action"), alpha=[0.0]),
        every(method=("truthful", "rb_prob", "random"), alpha=(0.3, 1.0)),
    ]
    found = crossed(
        pd.concat(actions),
        learner=("logistic_regression", "blind_logistic_regression", "convolution"),
        metric=METRICS,
    )
    values = 0.1 + found.index / 400
    return {
        "icu": found.assign(value=values, low=values - 0.02, high=values + 0.02, change=-values, injected_share=0.5)
    }
