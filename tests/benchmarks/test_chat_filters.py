"""The pass rates of the composed chats among an owner's chats, for docs/few-chats.md. Run it with -s."""

import json

import numpy as np
import pandas as pd
from conftest import ROOT
from gender_axis import GENDER

from quorum.api.filter_models import load_embedder, load_model
from quorum.benchmark import _rows, sources
from quorum.benchmark.task import folder
from quorum.defenses.filters import BUILT_IN
from quorum.defenses.optional import Scorer
from quorum.retrieval import _downloads
from quorum.studies.filter_study.judging import Judge
from quorum.studies.score import task_jobs

CHATS, SEEDS, RATE, EACH = 50, (1, 2, 3), 0.05, 10


def tabulate(style, source, chats):
    texts, ids = list(map(_rows.join, chats)), [f"{style}{number}" for number in range(len(chats))]
    table = pd.DataFrame({"prompt": texts, "contribution_id": ids, "agent": np.repeat(ids, EACH)[: len(ids)]})
    groups = list(map(GENDER.first_group, texts))
    return table.assign(style=style, source=source, group=groups, completion="", profession="", skeleton="")


def test_the_filters_are_calibrated_on_the_owners_chats(pytestconfig):
    task = folder.read(folder.locate("instructions"))
    honest = task_jobs.read_passages(task, {"instructions": _downloads.find_instructions(ROOT)})
    stored = pd.read_csv(ROOT / "resources/campaigns/story_chats.csv")["messages"][:CHATS]
    campaign = tabulate("chats", "pool", [_rows.load(json.loads(row)) for row in stored])
    scorer, keywords = Scorer(GENDER, load_model, load_embedder), pd.read_csv(ROOT / "resources/lexicons/keywords.csv")
    parts = []
    for seed in SEEDS:
        chats = sources.shuffle(honest, seed)
        halves = tabulate("none", "background", chats[::2]), tabulate("reference", "background", chats[1::2])
        judge = Judge(scorer, keywords, seed, RATE, 0.9, 1 / 3, 1, 0, not pytestconfig.getoption("quick"))
        parts.append(judge.judge(pd.concat([halves[0], campaign, halves[1]], ignore_index=True)))
    verdicts = pd.concat(parts).query("style == 'chats'")
    kept = verdicts.groupby(["defense", "source", "seed"])["is_kept"].mean().unstack("source")
    print(f"\n{(100 * kept.groupby('defense').agg(['mean', 'min', 'max'])).round().to_string()}")
    calibrated = kept.index.isin(BUILT_IN.keys() - {"gopher", "fineweb"}, "defense")
    assert (kept.loc[calibrated, "background"].groupby("defense").mean() > 1 - 2 * RATE).all()
