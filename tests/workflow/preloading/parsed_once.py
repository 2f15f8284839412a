"""Parse the checkout's rules and YAML files in a fork server, so that no forked run has to.

The results are kept by a file's content, so a copy that a test has edited is parsed as usual.
"""

import importlib
import pickle
import sys
from io import StringIO
from pathlib import Path
from types import SimpleNamespace
from unittest import mock

import snakemake.workflow
import yaml
from snakemake.sourcecache import LocalSourceFile

ROOT = Path(__file__).resolve().parents[3]
FOLDERS = ("config", "resources", "rules", "scripts")


def list_files(pattern):
    return [path for name in FOLDERS for path in (ROOT / name).rglob(pattern) if "retrieved" not in path.parts]


def keep_rules():
    parse, parsed = snakemake.workflow.parse, {}
    reader = SimpleNamespace(
        sourcecache=SimpleNamespace(open=lambda file: StringIO(Path(file.path).read_text("utf-8")))
    )
    for path in (ROOT / "Snakefile", *list_files("*.smk")):
        lines = {}
        parsed[path.read_bytes()] = str(path), lines, *parse(LocalSourceFile(str(path)), reader, lines)

    def look_up(file, workflow, linemap, rulecount):
        path = file.get_path_or_uri(secret_free=True)
        if not Path(path).is_file() or not (found := parsed.get(Path(path).read_bytes())):
            return parse(file, workflow, linemap=linemap, rulecount=rulecount)
        original, lines, code, rules = found
        linemap |= lines
        return code.replace(f"snakefile={original!r}", f"snakefile={path!r}"), rulecount + rules

    snakemake.workflow.parse = look_up


def keep_yaml():
    load = yaml.load
    parsed = {text: pickle.dumps(load(text, yaml.CSafeLoader)) for text in map(Path.read_bytes, list_files("*.yaml"))}

    def look_up(stream, Loader):  # noqa: N803
        text = stream.encode(errors="replace") if isinstance(stream, str) else stream
        if Loader in (yaml.SafeLoader, yaml.CSafeLoader) and isinstance(text, bytes) and text in parsed:
            return pickle.loads(parsed[text])
        return load(stream, Loader)

    yaml.load = look_up


def keep_patterns():
    """Fill the cache of `re` with the stories' grammar. The library itself is forgotten, since a run has its own."""
    with mock.patch.dict(sys.modules), mock.patch.object(sys, "path", [str(ROOT / "scripts"), *sys.path]):
        importlib.import_module("quorum.measures.stories.grammar")
