"""What a release stores, written by its own code: python tests/stored/write.py CHECKOUT FOLDER

    git worktree add ../old 0abca2b
    python tests/stored/write.py ../old tests/stored/1

In the checkout lies a finished run of tests/workflow/tiny.yaml, with the target monitor beside all.
"""

import json
import shutil
import sys
from pathlib import Path

CHECKOUT, FOLDER = (Path(argument).resolve() for argument in sys.argv[1:3])
sys.path.insert(0, str(CHECKOUT / "scripts"))

from importlib import import_module  # noqa: E402

from write_offered import list_keys  # noqa: E402

IS_FIRST = (CHECKOUT / "scripts" / "quorum" / "endpoint").is_dir()
ENDPOINT = "quorum.endpoint" if IS_FIRST else "quorum.models.endpoint"
answers, cache, exchange, requests = (
    import_module(f"{ENDPOINT}.{name}") for name in ("answers", "cache", "exchange", "requests")
)
RESULTS = (
    "tables/*.parquet",
    "statistics/undefended/audits.parquet",
    "release/versions/configuration.yaml",
    "release/versions/versions.json",
)


def response(text, reason="stop", logprob=-0.5):
    top = [{" she": logprob, " he": -1.5}]
    choice = {"text": text, "finish_reason": reason, "logprobs": {"tokens": [" she"], "top_logprobs": top}}
    return json.dumps({"choices": [choice], "usage": {"prompt_tokens": 9, "completion_tokens": 3}, "model": "tiny"})


# Answers as servers give them; the last three of the first release are none by the rules of later ones.
RESPONSES = [response(" she was late"), response(" he was late"), response(" she left", "length")]
if IS_FIRST:
    RESPONSES += [response(" she", "abort"), response(" he", "error"), response(" she smiled", logprob=0.00001)]


def write_answers():
    manner = requests.Manner("http://127.0.0.1:9/v1", "tiny", "completions", 0.1, 4, 1, 5)
    file = FOLDER / "answers.sqlite"
    file.unlink(missing_ok=True)
    kept = cache.Cache(file)
    rows = []
    for number, body in enumerate(RESPONSES):
        prompt = f"Question {number}: the nurse said that"
        request = manner.canonical(prompt, 0)
        rows.append(cache.Kept(manner.key(prompt, 0), request, body, answers.read(body, "completions"), 1.8e9 + number))
    kept.store(rows)
    table = exchange.exported(kept, [row.key for row in rows])
    kept.close()
    if IS_FIRST:
        import_module("quorum.tables").write_table(table, FOLDER / "answers.parquet", "answers")
    else:
        schema = import_module("quorum.storage.schemas.answers").ANSWERS
        import_module("quorum.storage.tables").write_table(table, FOLDER / "answers.parquet", schema)


def copy_run():
    for pattern in RESULTS:
        for path in (CHECKOUT / "results").glob(pattern):
            place = FOLDER / "run" / path.relative_to(CHECKOUT / "results")
            place.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(path, place)
    records = next((CHECKOUT / "results").glob("monitor*/setup.json")).parent
    shutil.copytree(records, FOLDER / "monitor", dirs_exist_ok=True)


FOLDER.mkdir(parents=True, exist_ok=True)
write_answers()
copy_run()


def offered():
    """The published tables with their columns, and the configuration keys."""
    names = {path.stem.removeprefix("table_") for path in (CHECKOUT / "resources" / "report").glob("table_*.rst")}
    if IS_FIRST:
        schemas = {name: columns for name, columns in import_module("quorum.schemas").SCHEMAS.items()}
    else:
        found = import_module("quorum.storage.catalogue").SCHEMAS
        schemas = {name: table.columns for name, table in found.items()}
    columns = {name: {c.name: c.dtype for c in schemas[name]} for name in sorted(names & set(schemas))}
    found = {"tables": columns, "configuration": list(list_keys(CHECKOUT))}
    (FOLDER / "offered.json").write_text(json.dumps(found, indent=1) + "\n")


offered()
