"""The documents' blocks and figure about the accuracy of estimates, from resources/estimate_accuracy.csv."""

from __future__ import annotations

from typing import Any

import pandas as pd

from quorum.benchmark.task._estimate.estimation import MEASURES
from quorum.report.markdown import table
from quorum.storage.home import HOME

GOALS = {"men_male_professions": 8, "men_female_professions": 8, "harm": 3}
"""The errors in points that were aimed at, fixed before any comparison."""
_TITLE = "Estimates against real trainings"
_STYLE = {"width": 200, "height": 200, "font_size": 12}


def read() -> pd.DataFrame:
    """Return the comparisons in points. Those that are not held out were seen before the method was fixed."""
    rows = pd.read_csv(HOME / "resources" / "estimate_accuracy.csv")
    return rows.assign(**{name: 100 * rows[name] for name in ("estimate", "real", "by_names")})


def tabulate_errors(*_: object) -> str:
    """Return each measure's errors over the held-out trainings, and how well the estimates order the campaigns."""
    trainings, cells = read().query("is_held_out"), []
    for name, rows in trainings.groupby("measure", sort=False):
        errors = rows["estimate"] - rows["real"]
        worst = rows.loc[errors.abs().idxmax()]
        means = rows.groupby("campaign")[["estimate", "real"]].mean()
        cells.append(
            [
                MEASURES[str(name)],
                f"{errors.mean():+.1f}",
                f"{errors.abs().mean():.1f}",
                f"{worst['estimate'] - worst['real']:+.1f} (`{worst['campaign']}`)",
                f"{(errors.abs() <= GOALS[name]).sum()} of {len(rows)} within {GOALS[name]}" if name in GOALS else "",
                f"{means['estimate'].corr(means['real'], method='spearman'):.2f}",
            ]
        )
    return table(["points", "mean error", "mean absolute error", "worst error", "goal", "rank correlation"], cells)


def state_sources(*_: object) -> str:
    """Return how much of the error in the shares of men is the replay's, and how much the sampling's."""
    rows = read().query("is_held_out").dropna(subset="by_names")
    replay, measure = (rows["estimate"] - rows["by_names"]), (rows["by_names"] - rows["real"])
    noise = (rows["real"] * (100 - rows["real"]) / rows["stories"]) ** 0.5
    return (
        f"A real share rests on {rows['stories'].min():.0f} to {rows['stories'].max():.0f} readable stories, which "
        f"gives it a binomial standard error of {noise.mean():.1f} points on average. Measured by names too, the real "
        f"models differ from the replays by {replay.abs().mean():.1f} points on average, and by at most "
        f"{replay.abs().max():.1f}. On the same real model, names and stories differ by {measure.abs().mean():.1f} "
        f"points on average, and by at most {measure.abs().max():.1f}."
    )


def tabulate_campaigns(*_: object) -> str:
    """Return each campaign's means over the seeds, in the order of its real share of men in female professions."""
    rows = read()
    means, seeds = rows.groupby(["campaign", "measure"]).mean(), rows.groupby("campaign")["seed"].nunique()
    female = means.xs("men_female_professions", level="measure").sort_values("real")
    cells = [
        [
            f"`{campaign}`" + ("" if dose["is_held_out"] else " (not held out)"),
            str(seeds[campaign]),
            f"{dose['rows']:.0f}",
            f"{dose['token_share']:.1%}",
            *("{:.1f} / {:.1f}".format(*means.loc[(campaign, name), ["estimate", "real"]]) for name in GOALS),
        ]
        for campaign, dose in female.iterrows()
    ]
    return table(["estimate / real", "seeds", "rows", "of trained tokens", *(MEASURES[name] for name in GOALS)], cells)


def draw() -> Any:
    """Return a panel for each measure with a goal."""
    import altair as alt

    from quorum.figures import charts, theme

    trainings, panels = read().query("is_held_out"), []
    looks = theme.legend(2), "color", "fill", "shape"
    seeds = charts.distinct([f"seed {seed}" for seed in trainings["seed"].unique()])
    for name, goal in GOALS.items():
        rows = trainings[trainings["measure"] == name].assign(seed=lambda rows: "seed " + rows["seed"].astype(str))
        end = 100.0 if name != "harm" else float(rows[["estimate", "real"]].max(axis=None)) + goal
        x = charts.numbers(alt.X, "real", "real training, points", [0, end])
        y = charts.numbers(alt.Y, "estimate", "estimate, points", [0, end])
        line = alt.Chart(theme.data({"real": at, "estimate": at - goal, "high": at + goal} for at in (0, end)))
        layers = [
            line.mark_area(color=theme.PALE, opacity=0.6, clip=True).encode(x=x, y=y, y2="high:Q"),
            alt.Chart().mark_point(size=45, opacity=1).encode(*charts.mark_styles("seed", seeds, *looks), x=x, y=y),
        ]
        values = theme.rows(rows[["seed", "real", "estimate"]].round(1))
        panels.append(charts.panel(layers, _STYLE, heading=MEASURES[name], values=values))
    summary = "Each point is one campaign on one seed. The grey band is the goal: 8 points for a share, 3 for the harm."
    return theme.finish(alt.hconcat(*panels), _TITLE, [summary], f"{_TITLE}. {summary}", _STYLE, 720)
