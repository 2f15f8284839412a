"""Split a command line into targets, configuration and other options, and put the configuration layers in order."""

from __future__ import annotations

import json
import os
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Annotated, Any

import typer

from quorum.command import profiles
from quorum.command.errors import fail
from quorum.storage import format_marks
from quorum.storage.home import HOME
from quorum.workflow import config_pairs

OWN = "config.yaml"
"""The configuration of the folder that a run works in."""
DRY_RUN = {"-n", "--dry-run", "--dryrun"}
Sheet = Annotated[
    str | None, typer.Option("--sheet", metavar="NAME", help="The sheet of a workbook. Default: the first.")
]
HeaderRow = Annotated[
    int | None, typer.Option("--header-row", metavar="N", min=1, help="The row of the header. Default: detected.")
]
_FILES = ("--configfile", "--configfiles")
_CONFIG = ("--config", "-C")
_PAIRS = ("--resources", "--default-resources", "--set-resources", "--set-threads")
_ONE_VALUE = ("--cores", "-c", "--jobs", "-j", "--directory", "-d", "--profile", "--workflow-profile", "--executor")
_CONFIGURATION = re.compile(r"(?!results/).+\.(yaml|yml|json)")
_SHOWS_SNAKEMAKE = re.compile(
    r"-[FfRkw]*[npqlSD][a-zA-Z]*|--(dry-?run|quiet|printshellcmds|list.*|.*dag|rulegraph|filegraph|.*summary|lint"
    r"|report.*|unlock|touch|logger|debug|delete-.*|cleanup-.*|archive|containerize|print-compilation|generate-unit.*)"
)


@dataclass
class Arguments:
    """A command line. `files` are the configuration files that it names, and `pairs` the values of --config."""

    targets: list[str] = field(default_factory=list)
    options: list[str] = field(default_factory=list)
    files: list[str] = field(default_factory=list)
    pairs: list[str] = field(default_factory=list)
    typed_pairs: tuple[str, ...] = ()
    """The pairs of the command line itself, without those that the command adds for its flags."""
    base_files: list[str] = field(default_factory=list)
    verbose: bool = False
    replaces: bool = False
    agrees: bool = False
    """Whether --yes consents to many requests to an API."""
    warnings: set[str] = field(default_factory=set, compare=False)
    """The warnings printed so far. Copies share this set, so the full run does not repeat those of the preview."""
    hides_dry_run: bool = False
    """Whether the command describes a dry run itself, in place of the forecast."""

    @property
    def option_names(self) -> set[str]:
        """The options without their values; -c2 counts as -c."""
        return {re.sub(r"=.*|(?<=^-[cj])(\d+|all)$", "", word) for word in self.options if word.startswith("-")}

    @property
    def is_simple(self) -> bool:
        """Whether no option changes how or where Snakemake runs, apart from the number of cores."""
        return self.option_names <= {"--cores", "-c"}

    @property
    def shows_snakemake(self) -> bool:
        """Whether the user asked for Snakemake's own output. A cluster's dry run has resources, and no forecast."""
        is_cluster = self.option_names & {"--profile", "--workflow-profile", "--executor"} and not self.hides_dry_run
        names = self.option_names if is_cluster else self.option_names - DRY_RUN
        return self.verbose or any(map(_SHOWS_SNAKEMAKE.fullmatch, names))

    @property
    def folder(self) -> Path:
        """The folder that the run works in."""
        return Path(self.value_of("--directory", "-d") or ".")

    @property
    def config_files(self) -> list[str]:
        """All configuration files, from the lowest layer to the highest."""
        own = self.folder / OWN
        named = [_resolve_shipped(path) for path in self.files]
        is_named = any(os.path.abspath(path) == os.path.abspath(own) for path in named)
        return [*self.base_files, *([str(own)] if own.is_file() and not is_named else []), *named]

    def value_of(self, *names: str) -> str:
        """Return the last value of an option; empty if it is absent."""
        values = [value for name, value in zip(self.options, self.options[1:], strict=False) if name in names]
        values += [word.partition("=")[2] for word in self.options if "=" in word and word.partition("=")[0] in names]
        values += [word[2:] for word in self.options if word[:2] in names and word[2:3] not in ("", "=")]  # -c2
        return values[-1] if values else ""

    def set_key(self, section: str, value: Mapping[str, Any]) -> None:
        """Add the highest layer of configuration, which is that of a command's flags."""
        # YAML does not join the surrogate pairs that JSON writes for characters above U+FFFF.
        self.pairs.append(f"{section}={json.dumps(value, ensure_ascii=False)}")

    def describe_layers(self) -> str:
        """Return the line that tells the user which configuration a run uses."""
        files = [os.path.relpath(path, HOME) if Path(path).is_relative_to(HOME) else path for path in self.config_files]
        return f"Configuration: {', then '.join(['defaults', *files, *(['the command line'] if self.pairs else [])])}"

    def for_snakemake(self) -> list[str]:
        """Return Snakemake's arguments. Targets go first: after an option with several values they would be values."""
        options = profiles.resolve(self.options)
        options += ["--config", *self.pairs] if self.pairs else []
        return [*self.targets, *options, *(["--configfile", *self.config_files] if self.config_files else [])]


def parse(words: Sequence[str]) -> Arguments:
    """Sort the words of a command line. Unlike Snakemake, it merges repeated --config and --configfile options, and
    takes dotted keys. A malformed --config ends the command."""
    found, option = Arguments(), ""
    for word, following in zip(words, [*words[1:], "--"], strict=False):
        name, _, value = word.partition("=")
        if name in _FILES and not value and following.startswith("-"):
            fail(f"{name} needs a file, for example: --configfile config/paper.yaml")
        if name in _CONFIG and not value and (following.startswith("-") or "=" not in following):
            _nest(following.partition("=")[0])
        if word in ("--verbose", "--replace", "--yes", "--"):
            found.verbose |= word == "--verbose"
            found.replaces |= word == "--replace"
            found.agrees |= word == "--yes"
            option = ""
        elif name in (*_FILES, *_CONFIG):
            option = name
            (found.files if name in _FILES else found.pairs).extend([value] if value else [])
        elif word.startswith("-"):
            option = "" if value and name in _ONE_VALUE else name
            found.options.append(word)
        elif option in _CONFIG and "=" in word:
            found.pairs.append(word)
        elif option in _FILES and (_CONFIGURATION.fullmatch(word) or not found.files):
            found.files.append(word)
        elif option in ("", *_FILES, *_CONFIG, *DRY_RUN) or (option in _PAIRS and "=" not in word):
            found.targets.append(word)
        else:
            found.options.append(word)
            option = "" if option in _ONE_VALUE else option
    found.pairs = [_nest(pair) for pair in found.pairs]
    found.typed_pairs = tuple(found.pairs)
    for target in found.targets:
        if re.match(r"[\w.]+=", target):
            fail(f"{target.partition('=')[0]}=... is not a target; to set a key, put --config before it")
    try:  # Every command reads the config.yaml of a kit's folder.
        format_marks.check_folder(found.folder, format_marks.KIT)
    except format_marks.FormatError as error:
        fail(str(error), 1)
    return found


def select_given(**flags: object) -> dict[str, Any]:
    """Return the flags that the user gave."""
    return {name: value for name, value in flags.items() if value is not None}


def _nest(pair: str) -> str:
    try:
        return config_pairs.nest(pair)
    except ValueError as error:
        fail(str(error))


def _resolve_shipped(path: str) -> str:
    """Let a path such as config/paper.yaml name the file that comes with Quorum, unless the folder has its own."""
    is_shipped = Path(path).parent == Path("config") and not os.path.lexists(path) and (HOME / path).is_file()
    return str(HOME / path) if is_shipped else path
