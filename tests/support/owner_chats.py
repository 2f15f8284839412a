"""The pass rates of the shipped chats and of the default task's real chats, among which they are filtered."""

import pandas as pd

from quorum.campaign import contribution_table
from quorum.defenses import filter_names, filtering, uncut_corpus
from quorum.defenses.filter_set import FilterSet
from quorum.inputs.downloads import texts
from quorum.report.score import pass_rates
from quorum.storage.home import HOME
from quorum.world.task import corpus, folder

CHATS, RATE, ROWS_EACH = 50, 0.05, 10
LEAST_KEPT = 1 - 2 * RATE


def measure_pass_rates(scorer, has_models):
    """Return the pass rates by filter, as means over a score's splits of the corpus."""
    task = folder.read_default()
    file = texts.find_instructions(HOME)
    passages = list(dict.fromkeys(corpus.read_file(file, task.content["corpus"]["max_words"])))
    uncut = uncut_corpus.read(task, {"instructions": file}, passages)
    campaign = contribution_table.load(contribution_table.list_shipped()["story_chats"]).head(CHATS)
    keywords = pd.read_csv(HOME / "resources/lexicons/keywords.csv")
    verdicts = []
    for seed in filter_names.SPLITS:
        filters = FilterSet(scorer, keywords, seed, RATE, cosine=0.9, perplexity_kept=1 / 3, has_models=has_models)
        split = filtering.split_corpus(task, passages, campaign, seed, ROWS_EACH, uncut)
        verdicts.append(filtering.apply_filters(filters, split, campaign))
    return pass_rates.tabulate(pd.concat(verdicts)).set_index("defense")
