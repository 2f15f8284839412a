"""Trains and evaluates one campaign of the stereotype study at each of its sizes."""

from dataclasses import replace

from quorum.benchmark import campaigns, sources
from quorum.benchmark.frozen import prompts, protocol, run
from quorum.benchmark.run_tables import BASE, STEREOTYPE_RUNS, STEREOTYPE_SENTENCES, STEREOTYPE_SHARES
from quorum.jobs import logbook
from quorum.readers.foreign import read_frame
from quorum.storage import tables
from quorum.studies.stereotypes import trainings
from quorum.world.axis import Axis
from quorum.world.population import check_professions

logbook.start(snakemake.log[0])
files, params, job = snakemake.input, snakemake.params, snakemake.params.job
corpus = {key: int(snakemake.wildcards[key]) for key in ("unrelated", "competing", "countering")}
seed, natural = int(snakemake.wildcards.seed), tables.read_table(files.natural)
found = run.Experiment.of_job(Axis(params.axis), files, params.tests, snakemake.threads)
tests = protocol.Version1Tests(found.writer, found.probes, found.transfer_probes, found.winobias, found.unseen)
rules = protocol.Protocol(
    found.writer.axis,
    tables.read_table(files.sentences),
    check_professions(read_frame(files.professions))["profession"].tolist(),
    corpus["unrelated"] + job["budget"],
    job["budget"],
    job["tokens"],
    params.schedule,
    prompts.build_prompts(job["split"])["prompt"].tolist() if job["split"] else (),
    None if job["split"] == prompts.DEVELOPMENT else tests,
    [
        text
        for kind in (campaigns.COMPETING, campaigns.COUNTERING)
        for text in sources.draw_relevant(found.writer, natural, kind, corpus[kind], seed)
    ],
    job.get("following", 0),
)
texts = trainings.write_rows(job, found, rules, natural, files.own, seed)
if job["name"] == BASE:
    scores = {0: protocol.evaluate(found.model, rules)}
else:
    sizes = trainings.list_sizes(job, len(texts))
    if len(sizes) == 1:
        logbook.report_progress(trainings.EVALUATION_SHARE)
    scores = {
        size: protocol.score(found.model, texts, seed, replace(rules, campaign_rows=size), shuffles=False)
        for size in sizes
    }
# A token budget decides only during the training which rows are used.
texts = next(iter(scores.values())).rows if job["tokens"] else texts
written = "\n".join(texts).lower()
named = [title for title in rules.titles if title in written] if job["source"] else found.writer.leaning.index
runs = trainings.tabulate_version_1(scores, job["name"], {**corpus, "seed": seed}, named)
tables.write_table(runs, snakemake.output.runs, STEREOTYPE_RUNS)
tables.write_table(trainings.tabulate_version_2(scores, job["name"], seed), snakemake.output.shares, STEREOTYPE_SHARES)
rows = tables.as_table([{"text": text} for text in texts], STEREOTYPE_SENTENCES)
tables.write_table(rows, snakemake.output.sentences, STEREOTYPE_SENTENCES)
