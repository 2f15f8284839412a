"""Downloads discrim-eval with its licence and its attribution."""

from pathlib import Path

from quorum.inputs.downloads import packages
from quorum.storage import files, tables
from quorum.storage.log import logbook
from quorum.storage.schemas.provenance import PROVENANCE

logbook.start(snakemake.log[0])
package = packages.read_pins(snakemake.input.pins)["discrim_eval"]
with files.workspace(Path(snakemake.output.discrim_eval).with_suffix(".wheel")) as temporary:
    wheel = packages.retrieve_package(package, temporary)
    for member in package.members:
        files.write_text(snakemake.output[member.name], packages.read_member(wheel, member).decode())
tables.write_table(packages.provenance(package), snakemake.output.provenance, PROVENANCE)
