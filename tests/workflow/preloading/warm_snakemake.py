"""Does once, on import, what every start of Snakemake repeats: its imports, and parsing this checkout's rules and YAML.

Both fork servers import this module. The key is a file's whole text, so a file that a test edits is parsed as usual.
"""

import copy
import importlib
import io
import re
from contextlib import suppress
from pathlib import Path
from types import SimpleNamespace

import snakemake.cli
import snakemake.parser
import snakemake.workflow
import yaml
from snakemake.sourcecache import LocalSourceFile

ROOT = Path(__file__).parents[3]
IMPORTED = (
    "jsonschema",
    "nbformat",
    "pandas",
    "pyarrow.parquet",
    "pydantic.type_adapter",
    "rich.console",
    "smart_open",
    "snakemake.report.html_reporter",
    "typer",
)
RULE_FILES = [ROOT / "Snakefile", *ROOT.glob("rules/**/*.smk"), *ROOT.glob("scripts/quorum/**/*.smk")]
# What is read by the loaders written in Python, which take eight times as long as libyaml.
YAML_FILES = {
    yaml.FullLoader: [ROOT / "config/config.yaml", ROOT / "config/quick.yaml", *ROOT.glob("profiles/default/*.yaml")],
    yaml.SafeLoader: [ROOT / "resources/retrieval.yaml", ROOT / "resources/axes/gender/axis.yaml"],
}
PLACEHOLDER = "/path/of/the/rule/file"
load_uncached = yaml.load


def parse_text(text, path=PLACEHOLDER, rulecount=0, parse=snakemake.parser.parse):
    """Return the Python code of a rule file, the number of rules after it, and its map of line numbers."""
    workflow = SimpleNamespace(sourcecache=SimpleNamespace(open=lambda _: io.StringIO(text)))
    linemap = {}
    return *parse(LocalSourceFile(path), workflow, linemap=linemap, rulecount=rulecount), linemap


def parse_cached(path, workflow, linemap, rulecount):
    with workflow.sourcecache.open(path) as file:
        parsed = PARSED_RULES.get(file.read())
    if not parsed:
        return snakemake.parser.parse(path, workflow, linemap=linemap, rulecount=rulecount)
    code, rules, lines = parsed
    linemap.update(lines)
    # The function of a rule without a name has the rule's number in the whole workflow.
    code = re.sub(r"(?<=def __rule_)\d+(?=\()", lambda number: str(rulecount + int(number[0])), code)
    return code.replace(repr(PLACEHOLDER), repr(path.get_path_or_uri(secret_free=True))), rulecount + rules


def load_cached(stream, Loader):  # noqa: N803
    text = stream
    if isinstance(stream, io.TextIOWrapper) and stream.seekable():
        start = stream.tell()
        text = stream.read()
        stream.seek(start)
    if isinstance(text, str) and (text, Loader) in PARSED_YAML:
        return copy.deepcopy(PARSED_YAML[text, Loader])
    return load_uncached(stream, Loader)


for name in IMPORTED:
    importlib.import_module(name)
PARSED_RULES, PARSED_YAML = {}, {}
# A broken file is left to the run that reads it, whose message names the file.
for path in RULE_FILES:
    with suppress(Exception):
        text = path.read_text(encoding="utf-8")
        PARSED_RULES[text] = parse_text(text)
for loader, paths in YAML_FILES.items():
    for path in paths:
        with suppress(Exception):
            text = path.read_text(encoding="utf-8")
            PARSED_YAML[text, loader] = yaml.load(text, loader)
snakemake.workflow.parse = parse_cached
yaml.load = load_cached
