"""Example rows for the tables of firm_study."""

from fake_schema import crossed, every


def rows():
    trainings = every(model=["tiny"], training=("equal_epochs", "equal_steps"))
    return {
        "firm_study": crossed(trainings, background_size=(300, 600))
        .eval("tipping_size = background_size / 3")
        .assign(tipping_low=80.0, tipping_high=250.0),
        "firm_scaling": trainings,
    }
