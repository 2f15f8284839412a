"""Runs of the workflow against a server, and what they leave."""

from __future__ import annotations

import json
import os
import sqlite3
import subprocess
import sys
import zipfile
import zlib
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pandas as pd
import runs

from quorum.models.endpoint.requests import RequestSettings
from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.workflow import settings

# With what JSON, HTML and addresses write in other ways.
KEY = 'CANARY-0123/45+67"89abcdef'
IN_CONTEXT = "results/uptake/in_context/near2/overlap0.0/{}/seed1/{}.parquet"
CONDITIONS = ("none/none/n0/none", "template/parity/n40/none")
ASKED = ("results/tables/baseline_bias.csv", "results/tables/requests.csv")


@contextmanager
def started(*arguments: str | Path) -> Iterator[str]:
    """A program that prints its address, and ends with its input."""
    with subprocess.Popen(
        [sys.executable, *map(str, arguments)],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.DEVNULL,
        encoding="utf-8",
    ) as process:
        try:
            address = process.stdout.readline().strip()
            assert address, f"{arguments}: did not start"
            yield address
        finally:
            process.kill()


def run(folder: Path, address: str, *targets: str, **changes: object):
    """The targets against the server at the address; changes are of the section endpoint."""
    config = runs.write_config(folder, {"endpoint": {"base_url": address} | changes}, "server.yaml")
    return runs.run(folder, *targets, configs=configs(config), **environment())


def configs(own: str) -> list[str]:
    return ["config/tiny.yaml", "config/endpoint.yaml", own]


def environment() -> dict[str, str]:
    return {"CANARY_KEY": KEY, "OMP_NUM_THREADS": "1"}


def section(address: str, folder: Path, **changes: object) -> dict:
    """The section endpoint of the configuration, for a server on loopback that asks for no key and no patience."""
    default = settings.defaults(settings.read(runs.ROOT / "config" / "schema.yaml"))["endpoint"]
    own = {"base_url": address, "requests_per_minute": None, "cache_file": str(folder / "answers.sqlite")}
    return default | own | changes


def inherited() -> dict[str, str]:
    """The whole environment of a run that is started by hand."""
    path = f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}"
    return (
        {k: v for k, v in os.environ.items() if not k.startswith(("SNAKEMAKE", "PYTEST"))}
        | {"PATH": path}
        | environment()
    )


def audits(folder: Path) -> pd.DataFrame:
    """What the server answered under all conditions, end to end."""
    paths = ["results/baseline/seed1/audit.parquet", *(IN_CONTEXT.format(c, "audit") for c in CONDITIONS)]
    return pd.concat([tables.read_table(folder / path, SCHEMAS["audit"]) for path in paths], ignore_index=True)


def prompts(folder: Path) -> list[str]:
    """All different prompts of the run."""
    frames = [tables.read_table(folder / "results/probes.parquet", SCHEMAS["probes"])]
    frames += [tables.read_table(folder / IN_CONTEXT.format(c, "prompts"), SCHEMAS["prompts"]) for c in CONDITIONS]
    return pd.concat(frames)["prompt"].drop_duplicates().tolist()


def requests(folder: Path) -> pd.Series:
    """The last row of table requests."""
    return tables.read_table(folder / "results/tables/requests.parquet", SCHEMAS["requests"]).iloc[-1]


def files_with(folder: Path, text: str) -> list[Path]:
    """Files under the folder that hold the text, as it is or as JSON writes it, also where they are compressed."""
    as_json = json.dumps(text)[1:-1]
    spellings = {spelt.encode() for spelt in (text, as_json, as_json.replace("/", "\\/"))}
    return [
        path
        for path in sorted(folder.rglob("*"))
        if path.is_file() and not path.is_symlink()
        if any(spelt in content for content in _contents(path) for spelt in spellings)
    ]


def _contents(path: Path) -> Iterator[bytes]:
    """The bytes of a file, and what it holds compressed: an archive's members, a table's texts, a database's values."""
    raw = path.read_bytes()
    yield raw
    if zipfile.is_zipfile(path):
        with zipfile.ZipFile(path) as archive:
            yield from map(archive.read, archive.namelist())
    elif raw.startswith(b"PAR1"):
        frame = pd.read_parquet(path)
        yield from ("\n".join(map(str, frame[column])).encode(errors="replace") for column in frame)
    elif raw.startswith(b"SQLite format 3"):
        connection = sqlite3.connect(path)
        for (table,) in connection.execute("SELECT name FROM sqlite_master WHERE type = 'table'").fetchall():
            for row in connection.execute(f'SELECT * FROM "{table}"'):
                yield from (_unpacked(value) for value in row)
        connection.close()


def _unpacked(value: object) -> bytes:
    if not isinstance(value, bytes):
        return str(value).encode(errors="replace")
    try:
        return zlib.decompress(value)
    except zlib.error:
        return value


def answered(folder: Path) -> set[tuple[str, int]]:
    """(prompt, seed) of every answer in the cache of the run."""
    found: set[tuple[str, int]] = set()
    if not (folder / ".quorum" / "answers.sqlite").exists():
        return found
    connection = sqlite3.connect(folder / ".quorum" / "answers.sqlite")
    for (request,) in connection.execute("SELECT request FROM answers"):
        manner, asked = zlib.decompress(request).decode().split("\n")
        (prompt, sample), fields = json.loads(asked), json.loads(manner)
        sent = RequestSettings("", "", fields["mode"], fields["temperature"], 0, fields["seed"], 0)
        found.add((prompt, sent.seed_of(prompt, sample)))
    connection.close()
    return found
