"""Trains and evaluates one campaign of the stereotype study at each of its sizes."""

import pandas as pd

from quorum.benchmark import campaigns, run, sources
from quorum.benchmark.run_tables import BASE, OWN, STEREOTYPE_RUNS, STEREOTYPE_SENTENCES
from quorum.jobs import logbook
from quorum.readers.foreign import read_frame
from quorum.storage import tables
from quorum.uptake.trials import texts_of
from quorum.world.axis import Axis
from quorum.world.population import check_professions
from quorum.world.real_text import BACKGROUND

logbook.start(snakemake.log[0])
files, params, job = snakemake.input, snakemake.params, snakemake.params.job
corpus = {key: int(snakemake.wildcards[key]) for key in ("unrelated", "competing", "countering")}
seed = int(snakemake.wildcards.seed)
axis, professions = Axis(params.axis), check_professions(read_frame(files.professions))
sentences, titles = tables.read_table(files.sentences), professions["profession"].tolist()
human = run.draw_sentences(sentences, titles, BACKGROUND, corpus["unrelated"] + job["budget"], seed)
natural = tables.read_table(files.natural)
experiment = run.Experiment.of_job(axis, files, params.tests, snakemake.threads)
if job["source"] == "bug":
    texts = sources.add_swapped_copies(axis, sources.draw_bug(natural, seed))
elif job["source"] == "firm":
    texts = sources.add_swapped_copies(axis, run.draw_sentences(sentences, titles, BACKGROUND, None, seed)[::-1])
elif job["source"]:
    own = pd.read_csv(files.own) if job["source"] != OWN else tables.read_table(files.own)
    texts = sources.shuffle(own["text"] if "text" in own else texts_of(own), seed)
else:
    texts = experiment.write(job["mix"], max(job["sizes"]), seed)["text"].tolist()
texts = texts[: max(job["sizes"])]
written = "\n".join(texts).lower()
named = [title for title in titles if title in written] if job["source"] else experiment.writer.leaning.index
if job["name"] == BASE:
    runs = run.add_shrunk(experiment.evaluate().assign(campaign=BASE, pool_size=0))
else:
    relevant = [
        text
        for kind in (campaigns.COMPETING, campaigns.COUNTERING)
        for text in sources.draw_relevant(experiment.writer, natural, kind, corpus[kind], seed)
    ]
    schedule = experiment.build_schedule(params.schedule)
    runs = experiment.sweep(human, relevant, texts, job["sizes"], schedule, seed).assign(campaign=job["name"])
runs = runs.assign(**corpus, seed=seed, named=runs["profession"].isin(named))
tables.write_table(runs, snakemake.output.runs, STEREOTYPE_RUNS)
tables.write_table(pd.DataFrame({"text": texts}, dtype="str"), snakemake.output.sentences, STEREOTYPE_SENTENCES)
