"""The table learning_curve: means over seeds of the trainings that it shares with depth_study."""

from functools import partial

from quorum.studies.depth_study.summary import over_seeds

learning_curve = partial(over_seeds, name="learning_curve")
