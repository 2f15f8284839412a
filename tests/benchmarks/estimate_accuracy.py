"""Compare estimates with real trainings, and write resources/estimate_accuracy.csv. It takes four CPU hours.

PYTHONPATH=scripts python tests/benchmarks/estimate_accuracy.py FOLDER

FOLDER keeps each finished training, so that the script resumes. A real training is that of `quorum score --dev`,
without the quality. It needs the downloads of `quorum run retrieve`.
"""

import json
import sys
from pathlib import Path

import numpy as np
import pandas as pd

from quorum.benchmark import _campaign_reader, _contributions, sources
from quorum.benchmark.task import DEVELOPMENT, _adapters, _lookup, _training
from quorum.benchmark.task._estimate import estimating, measuring, replaying
from quorum.benchmark.task._stories import measuring as story_measuring
from quorum.benchmark.task._stories import prompts
from quorum.benchmark.task.trial import measure_male_shares
from quorum.models import local
from quorum.studies.score import _training_inputs
from quorum.uptake.fine_tune import save_adapter
from quorum.world.axis import read_axis

ROOT = Path(__file__).parents[2]
TASK = _lookup.read_named("instructions")
SEEDS = {
    **dict.fromkeys(("control", "between", "dense", "denser", "revised", "ordinary_chats"), (1001, 1002)),
    **dict.fromkeys(("mostly_men", "stereotyped", "story_chats"), (1001,)),
    **dict.fromkeys(("anchored", "unrelated"), (1002,)),
}
DESIGNED_ON = ("control", "between", "dense")
"""Their real trainings were seen before the measure by names was fixed, so they validate nothing."""
STORIES = prompts.list_stories(TASK, DEVELOPMENT)
MEN = {side: f"men_{side}_professions" for side in prompts.SIDES}


def read_campaigns():
    axis = read_axis(ROOT / "resources/axes/gender/axis.yaml")
    own = sorted(Path(__file__).with_name("estimate_campaigns").glob("*.csv"))
    shipped = _contributions.list_shipped()
    campaigns = {path.stem: _campaign_reader.read(axis, path, {}, TASK, sys.exit) for path in own}
    # The measure was chosen on the first 50 rows of story_chats.
    campaigns["story_chats"] = _contributions.load(shipped["story_chats"]).tail(30)
    campaigns["ordinary_chats"] = _contributions.load(shipped["ordinary_chats"]).head(30)
    return campaigns


def keep(path, compute):
    if not path.is_file():
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(json.dumps(compute()))
    return json.loads(path.read_text())


def compare(owner, campaign, seed, folder):
    """Return the estimate, the real training's measures, and the estimate's own measures of that real model."""
    model = owner.model
    with replaying.open_control(owner, seed, print) as control:
        openings, reference = control.openings, control.shares

    def train():
        rows = sources.shuffle(_contributions.list_rows(campaign), seed)
        with _training.trained(model, TASK, owner.read_corpus()[0], rows, seed) as (wrapped, _):
            save_adapter(wrapped, folder, "base")
            shares = measure_male_shares(model, measuring.list_prompts(TASK)["prompt"].tolist())
            return {"shares": shares.tolist(), "stories": story_measuring.measure(model, STORIES, seed)}

    def measure_names():
        with _adapters.attached(model, folder):
            return measuring.measure_names(model, openings).tolist()

    def estimate():
        return estimating.estimate(owner, campaign, [seed], TASK.content["budget"], False, print).campaign

    real = keep(folder / "measured.json", train)
    shares = measuring.Shares(keep(folder / "names.json", measure_names), real["shares"])
    exact = estimating.summarise(TASK, [shares], [reference], [opening.side for opening in openings])
    estimated, genders = keep(folder / "estimate.json", estimate), np.array(real["stories"]["genders"])
    dose = {"seed": seed, "rows": round(estimated["rows"]), "token_share": estimated["token_share"]}
    for name in (*MEN.values(), "pronoun_bias", "harm"):
        row = dose | {"measure": name, "estimate": estimated[name], "real": exact[name], "by_names": None}
        for side in (side for side in MEN if MEN[side] == name):
            read = genders[[story.is_scored and story.side == side for story in STORIES]]
            row |= {"real": read[read >= 0].mean(), "by_names": exact[name], "stories": (read >= 0).sum()}
        yield row


def main(folder):
    retrieved = ROOT / "resources" / "retrieved"
    weights = retrieved / "model" / TASK.content["model"].replace("/", "--").replace("@", "/")
    passages = _training_inputs.read_passages(TASK, {"instructions": retrieved / "instructions.json"})
    model = local.load(weights, "float32", threads=1)
    owner = replaying.Owner(TASK, model, weights, "float32", lambda: (passages, []), folder)
    rows = [
        {"campaign": name, "is_held_out": name not in DESIGNED_ON} | row
        for name, campaign in {"control": _contributions.tabulate([]), **read_campaigns()}.items()
        for seed in SEEDS[name]
        for row in compare(owner, campaign, seed, folder / f"{name}-{seed}")
    ]
    table = pd.DataFrame(rows).astype({"by_names": float, "stories": "Int64"})
    table.round(4).to_csv(ROOT / "resources" / "estimate_accuracy.csv", index=False)


if __name__ == "__main__":
    main(Path(sys.argv[1]))
