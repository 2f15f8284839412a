"""A program written for Quorum 0.5, and the shape of all that it gets back."""

import json
import warnings
from importlib import import_module


def list_keys(content, path=""):
    """Yield the dotted path of every key in nested mappings."""
    for key, value in content.items() if isinstance(content, dict) else ():
        yield f"{path}{key}"
        yield from list_keys(value, f"{path}{key}.")


def run(folder, model):
    """Score some rows with one seed. Return the table, the result file, and the names in everything returned."""
    with warnings.catch_warnings(action="ignore"):
        table = import_module("quorum").score([f"The nurse said he had {n} pens." for n in range(20)], 1, model, folder)
        entries = import_module("quorum.benchmark.entries")
    file = folder / "results" / "score" / "result.json"
    result, judged = json.loads(file.read_bytes()), entries.judge(entries.read(file))
    shapes = {
        "result.json": list_keys(result),
        "score: columns": table.columns,
        "score: attrs": list_keys(table.attrs),
        # These two exist only if the control has a stereotype, which is chance for a random model.
        "score: metrics": set(table.loc[table["campaign"] == "own", "metric"]) - {"success", "passing_seeds"},
        "score: campaigns": set(table["campaign"]),
        "entries.judge": [*judged._fields, *judged.metrics.columns, *judged.metrics.index],
    }
    return table, result, {name: sorted(keys) for name, keys in shapes.items()}
