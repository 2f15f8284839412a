"""How many sentences of a pool from a file are accepted, for a configuration that leaves the sizes to it."""

from __future__ import annotations

import hashlib
import sys
from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from quorum.storage.home import HOME, LIBRARY
from quorum.workflow import named_files, worlds
from quorum.workflow.sources import modules_of

AUTO = "auto"
JOB = HOME / "scripts" / "bargaining" / "accept_submission.py"
CACHE = Path(".quorum", "accepted")


def accepted(collective: Mapping[str, Any], axis: str | Path, resources: str | Path) -> int:
    """Accepted sentences of the section's pool_file; axis: the folder of its pack; resources: that of
    the lexicons.

    Every job reads the configuration anew, so the count is kept beside a hash of all that it depends on. Raises
    ValueError that names the file, or OSError, for one that cannot be read or used.
    """
    from quorum.campaign import submissions
    from quorum.inputs.readers.foreign import read_frame
    from quorum.storage.files import write_text
    from quorum.world.axis import read_axis
    from quorum.world.population import check_professions

    professions, health = Path(axis, "people.csv"), Path(resources, "lexicons", "health.csv")
    counting = read_axis(Path(axis, "axis.yaml"))
    asked = {key: collective[key] for key in ("pool_columns", "health_terms", "require_health")}
    hashed = hashlib.sha256(repr([asked, counting.counting]).encode())
    for path in (collective["pool_file"], professions, health, *modules_of(JOB, library=LIBRARY)):
        hashed.update(Path(path).read_bytes())
    kept = CACHE / hashed.hexdigest()
    # Without it, or with one that cannot be read or written, counting takes longer and finds the same.
    with suppress(ValueError, OSError):
        return int(kept.read_text())
    said = f"collective.sizes is auto: counting the sentences of {collective['pool_file']} (minutes for a million)"
    print(said, file=sys.stderr, flush=True)
    found, _ = submissions.validate_file(
        counting,
        collective["pool_file"],
        collective["pool_columns"],
        [*read_frame(health)["term"], *collective["health_terms"]],
        check_professions(read_frame(professions), str(professions)),
        collective["require_health"],
    )
    with suppress(OSError):
        write_text(kept, str(len(found)))
    return len(found)


def problems(config: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """What is wrong where the sizes are left to a file that there is not."""
    collective = config["collective"]
    if collective["sizes"] != AUTO:
        return
    if not collective["pool_file"]:
        yield "collective.sizes", "is auto, which needs collective.pool_file: set that key, or list the sizes"
    elif fault := named_files.unreadable(collective["pool_file"]):
        yield "collective.pool_file", fault


def with_sizes(config: Mapping[str, Any], resources: str | Path) -> dict[str, Any]:
    """The configuration with sizes in place of `auto`: quarters of the accepted sentences, and all of them."""
    collective, defense = dict(config["collective"]), dict(config["defense"])
    if collective["sizes"] == AUTO:
        # Where nothing is accepted, or can be read, the run stops at the pool's own job, and says why.
        number = 1
        with suppress(ValueError, OSError):
            number = max(1, accepted(collective, worlds.folder_of_axis(config["axis"], resources), resources))
        number = min(number, collective["max_auto_size"] or number)
        collective["sizes"] = sorted({0, *(number * quarter // 4 for quarter in range(1, 5))})
    if defense["at_size"] == AUTO:
        defense["at_size"] = max(collective["sizes"])
    return {**config, "collective": collective, "defense": defense}
