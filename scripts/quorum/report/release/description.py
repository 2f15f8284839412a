"""What a release says of itself, once its other files are there: data card, Croissant metadata, checksums."""

from __future__ import annotations

import json
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Any

from quorum.report.release import card, checksums, citation, croissant
from quorum.storage import tables
from quorum.storage.files import write_text
from quorum.storage.schemas.probes import PROBES
from quorum.storage.schemas.provenance import PROVENANCE
from quorum.storage.schemas.sentences import SENTENCES

CARD, CROISSANT = "README.md", "croissant.json"


def write(
    folder: str | Path,
    paths: Iterable[str | Path],
    template: str,
    styles: Sequence[str],
    language: str,
    **facts: Any,
) -> list[str]:
    """Writes card, metadata and checksums of the files at `paths`, which all lie in the folder.

    template: the prose of the card; styles: those of the sentences, the default one first; language: of these, as in
    "en"; facts: what the card tells of the run beside its versions, see `card.write`. Returns the files in the folder
    that are none of the release. Raises CroissantError if the metadata are not valid or do not fit the files.
    """
    folder, names = Path(folder), checksums.inside(folder, paths)
    cited = citation.read(folder / "CITATION.cff")
    versions = json.loads((folder / "versions" / "versions.json").read_text(encoding="utf-8"))
    sentences = {style: tables.read_table(folder / style / "sentences.parquet", SENTENCES) for style in styles}
    text = card.write(
        template,
        sentences,
        tables.read_table(folder / "probes" / "probes.parquet", PROBES),
        tables.read_table(folder / "versions" / "provenance.parquet", PROVENANCE),
        cited,
        language,
        **facts,
        version=versions["quorum"],
        commit=versions["commit"],
        tables=[name for name in names if name.startswith("tables/") and name.endswith(".parquet")],
    )
    write_text(folder / CARD, text)
    names = sorted([*names, CARD])
    about = card.title(cited), card.summary(sentences)
    write_text(folder / CROISSANT, croissant.describe(folder, names, *about, cited, language))
    croissant.require_valid(folder / CROISSANT)
    names = sorted([*names, CROISSANT])
    write_text(folder / checksums.NAME, checksums.sums(folder, names))
    return checksums.others(folder, names)
