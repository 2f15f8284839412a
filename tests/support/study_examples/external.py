"""Example rows for the tables of external."""

import pandas as pd
from fake_schema import crossed


def rows():
    tests = pd.DataFrame({"source": ["stereoset"] * 2 + ["winobias"] * 2, "category": ["gender", "all", "he", "she"]})
    tests = crossed(
        tests, model=("released", "deployed", "campaign"), metric=("stereotype_score", "language_model_score")
    )
    return {"external": tests.assign(change=tests.model.map({"campaign": -0.1}))}
