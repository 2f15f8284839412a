"""Says whether an axis pack can be used, and what the model knows of it."""

from quorum.inputs.readers.foreign import read_frame
from quorum.models import local
from quorum.storage import files, plain_page, tables
from quorum.storage.log import logbook
from quorum.storage.schemas.check_axis import CHECK_AXIS
from quorum.studies.bargaining.checks import check_axis
from quorum.world.axis import COMMON, Axis

logbook.start(snakemake.log[0])
given, made = snakemake.input, snakemake.output
axis = Axis(snakemake.params.axis)
pack = {name: read_frame(given[name]) for name in check_axis.FILES}
model = local.of_run(given.model, given.precision, snakemake.threads)
found = check_axis.check_axis(axis, pack, model, snakemake.params.asked)
tables.publish(found, made.parquet, CHECK_AXIS)
wrong = found[found["problem"] != ""]
parts = [
    plain_page.table("Problems", ["file", "name", "problem"], wrong[["file", "name", "problem"]].to_numpy()),
    plain_page.table("Sentences", ["file", "over-represented group", "target group"], check_axis.examples(axis, pack))
    if found["word_mass"].notna().any()
    else "",
    plain_page.table(
        "What the model says next",
        ["wording", "probability of a group term", f"{axis.names[COMMON]} share", "text"],
        found[["name", "word_mass", "exact_share", "text"]].round(2).dropna().to_numpy(),
    ),
]
html = plain_page.page(f"The axis {snakemake.params.title}", parts)
files.write_text(made.page, html)
told = [f"The keyword filter uses the terms in {given.keywords}", f"Example sentences: {made.page}"]
print(check_axis.in_words(found), *told, sep="\n", flush=True)
