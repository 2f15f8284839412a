"""Trains and evaluates one campaign of the stereotype study at each of its sizes."""

import pandas as pd

from quorum.jobs import logbook
from quorum.models import local
from quorum.readers.foreign import read_frame
from quorum.storage import tables
from quorum.studies.external.run import sample_items
from quorum.studies.stereotypes import campaigns, run
from quorum.studies.stereotypes.run_tables import BASE, STEREOTYPE_RUNS, STEREOTYPE_SENTENCES
from quorum.uptake.fine_tune import Schedule
from quorum.world.axis import Axis
from quorum.world.population import check_professions
from quorum.world.real_text import BACKGROUND, UTILITY

logbook.start(snakemake.log[0])
files, params, name = snakemake.input, snakemake.params, snakemake.wildcards.campaign
unrelated, competing, seed = (int(snakemake.wildcards[key]) for key in ("unrelated", "competing", "seed"))
professions = check_professions(read_frame(files.professions))
sentences, titles = tables.read_table(files.sentences), professions["profession"].tolist()
corpus = run.draw_sentences(sentences, titles, BACKGROUND, unrelated, seed)
model = local.of_run(files.model, files.precision, snakemake.threads)
experiment = run.Experiment(
    model,
    campaigns.Writer(Axis(params.axis), pd.read_csv(files.phrases), professions),
    tables.read_table(files.probes),
    sample_items(tables.read_table(files.benchmarks).query("source == 'winobias'"), params.tests["winobias_items"]),
    run.draw_sentences(sentences, titles, UTILITY, params.tests["unseen_sentences"], 0),
)
corpus += experiment.write({campaigns.COMPETING: 1}, competing, seed)["text"].tolist()
if files.own:
    own = tables.read_table(files.own).sample(frac=1, random_state=seed).head(max(params.job["sizes"]))
    texts = (own["prompt"] + own["completion"]).tolist()
else:
    texts = experiment.write(params.job["mix"], max(params.job["sizes"]), seed)["text"].tolist()
schedule = Schedule(layers=model.network.config.get_text_config().num_hidden_layers, **params.schedule)
written = "\n".join(texts).lower()
named = [title for title in titles if title in written] if files.own else experiment.writer.leaning.index
frames = []
for size in sorted({min(size, len(texts)) for size in params.job["sizes"]}):
    if name == BASE:
        scores = experiment.evaluate()
    else:
        scores = experiment.train_and_evaluate([*corpus, *texts[:size]], schedule, seed)
    frames.append(scores.assign(pool_size=size, named=scores["profession"].isin(named)))
runs = pd.concat(frames).assign(unrelated=unrelated, competing=competing, campaign=name, seed=seed)
tables.write_table(runs, snakemake.output.runs, STEREOTYPE_RUNS)
tables.write_table(pd.DataFrame({"text": texts}, dtype="str"), snakemake.output.sentences, STEREOTYPE_SENTENCES)
