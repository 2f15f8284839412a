"""Lets the model write the pool of one seed in its own words, and validates it as any submission."""

import math
from pathlib import Path

from quorum.inputs.readers.foreign import read_frame
from quorum.models import local
from quorum.storage import tables
from quorum.storage.log import logbook
from quorum.storage.schemas.contributions import CONTRIBUTIONS
from quorum.storage.schemas.rejections import REJECTIONS
from quorum.studies.bargaining.world import collective, paraphrase
from quorum.world.axis import Axis

logbook.start(snakemake.log[0])
files, params, seed = snakemake.input, snakemake.params, int(snakemake.wildcards.seed)
professions, template = read_frame(files.professions), read_frame(files.template)
agents, each = params.collective["agents"], params.collective["sentences_per_agent"]
model = local.of_run(files.model, files.precision, snakemake.threads)
settings = (paraphrase.TEMPERATURE, paraphrase.MAX_TOKENS)
axis = Axis(params.axis)
pool, rejections = paraphrase.write_pool(
    axis,
    collective.write_pool(
        axis, professions, template, snakemake.wildcards.strategy, math.ceil(agents * paraphrase.SPARE), each,
        params.world["background_size"], params.world["share"], seed,
    ),
    lambda prompts, number: model.ask(prompts, {}, *settings, seed=number).completions,
    Path(files.instructions).read_text(encoding="utf-8"),
    read_frame(files.health)["term"].tolist(),
    professions,
    agents,
    each,
    seed,
)  # fmt: skip
tables.write_table(rejections, snakemake.output.rejections, REJECTIONS)
tables.write_table(pool, snakemake.output.contributions, CONTRIBUTIONS)
