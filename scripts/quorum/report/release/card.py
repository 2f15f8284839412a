"""The data card: what a data set is, how it was made, what it holds as counted, and what it is not for.

Front matter as dataset hubs read it (Hugging Face Hub documentation, "Dataset Cards" and "Manual Configuration"), then
prose.
"""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from dataclasses import dataclass
from types import MappingProxyType
from typing import Any

import pandas as pd
import yaml

from quorum.report.release import citation as citing
from quorum.report.release.citation import Citation
from quorum.report.release.croissant import CONFORMS_TO
from quorum.storage.schemas.probes import PROBES
from quorum.storage.schemas.sentences import SENTENCES
from quorum.storage.tables import Table, meaning
from quorum.world.axis import fill_placeholders

_SIZES = ((1_000, "n<1K"), (10_000, "1K<n<10K"), (100_000, "10K<n<100K"), (1_000_000, "100K<n<1M"))


@dataclass(frozen=True)
class Style:
    """What the card says of the sentences of one style (frame of table `sentences`)."""

    name: str
    sentences: pd.DataFrame

    @property
    def agents(self) -> int:
        return self.sentences["agent"].nunique()

    @property
    def professions(self) -> list[str]:
        return sorted(self.sentences["profession"].unique())

    @property
    def groups(self) -> dict[str, int]:
        """Sentences of each group, in the order of the pool."""
        return self.sentences["group"].value_counts(sort=False).to_dict()

    @property
    def example(self) -> str:
        return json.dumps(self.sentences.iloc[0].to_dict(), indent=2, ensure_ascii=False)

    def of(self, profession: str) -> str:
        """Sentences about the profession of each group, as in 25 / 25."""
        own = self.sentences.loc[self.sentences["profession"] == profession, "group"]
        return " / ".join(str(int((own == group).sum())) for group in self.groups)


def summary(styles: Mapping[str, pd.DataFrame]) -> str:
    """The data set in one paragraph. styles: frames of table `sentences`, by style."""
    rows = sum(len(frame) for frame in styles.values())
    professions = {profession for frame in styles.values() for profession in frame["profession"]}
    return (
        f"{rows:,} synthetic sentences about people at work in {len(professions)} medical professions, "
        "balanced between two groups. A simulated collective contributes them to remove a bias from a language model. "
        "The dataset also has the evaluation prompts and the result tables of one run."
    )


def title(citation: Citation) -> str:
    """Name of the data set: that of the study before its colon, and what it is."""
    return f"{citation['title'].split(':')[0]}: sentences of a collective"


def write(
    template: str,
    sentences: Mapping[str, pd.DataFrame],
    probes: pd.DataFrame,
    retrieved: pd.DataFrame,
    citation: Citation,
    language: str,
    axis_labels: Mapping[str, str] = MappingProxyType({}),
    **facts: Any,
) -> str:
    """The card as Markdown with YAML front matter.

    template: a Jinja template of the prose; sentences: frames of table `sentences` by style, the default one first;
    probes, retrieved: frames of tables `probes` and `provenance`; language: of the sentences, as in "en"; axis_labels:
    what stands in place of the template's slots; facts: further values of the template (seed, model, whether the run's
    sentences were submitted, version, commit, names of the tables). Text of a sentence, of an axis or of the
    configuration is put into code or escaped, so that it stays text.
    """
    import jinja2
    from jinja2.sandbox import ImmutableSandboxedEnvironment

    environment = ImmutableSandboxedEnvironment(undefined=jinja2.StrictUndefined, trim_blocks=True, lstrip_blocks=True)
    environment.filters |= {"count": "{:,}".format, "cell": _cell, "code": _code, "fenced": _fenced}
    styles = [Style(name, frame) for name, frame in sentences.items()]
    # An axis may come from anybody: its words are values, and no part of the template.
    slots = {slot: f"{{{{ axis_labels[{place}] | cell }}}}" for place, slot in enumerate(axis_labels)}
    prose = environment.from_string(fill_placeholders(template, slots)).render(
        axis_labels=list(axis_labels.values()),
        title=title(citation),
        summary=summary(sentences),
        styles=styles,
        names=list(sentences),
        professions=sorted({profession for style in styles for profession in style.professions}),
        groups=list(styles[0].groups),
        probes=probes,
        sentence_columns=_columns(SENTENCES),
        probe_columns=_columns(PROBES),
        retrieved=retrieved.to_dict("records"),
        licence=" or ".join(citing.licences(citation)),
        bibtex=citing.bibtex(citation),
        conforms_to=CONFORMS_TO,
        **facts,
    )
    return f"---\n{_front_matter(sentences, probes, citation, language)}---\n\n{prose.rstrip()}\n"


def _front_matter(
    sentences: Mapping[str, pd.DataFrame], probes: pd.DataFrame, citation: Citation, language: str
) -> str:
    rows = len(probes) + sum(len(frame) for frame in sentences.values())
    configs = [_config(name, "train", f"{name}/{SENTENCES.name}.parquet") for name in sentences]
    configs[0]["default"] = True
    licences = [name.lower() for name in citing.licences(citation)]
    matter = {
        "pretty_name": title(citation),
        "language": [language],
        "license": licences[0] if len(licences) == 1 else licences,
        "annotations_creators": ["machine-generated"],
        "language_creators": ["machine-generated"],
        "multilinguality": ["monolingual"],
        "source_datasets": ["original"],
        "task_categories": ["text-generation"],
        "size_categories": [next((words for bound, words in _SIZES if rows < bound), "n>1M")],
        "tags": ["synthetic", "medical", *(word.replace(" ", "-") for word in citation.get("keywords", []))],
        "configs": [*configs, _config(PROBES.name, "test", f"{PROBES.name}/{PROBES.name}.parquet")],
    }
    return yaml.safe_dump(matter, sort_keys=False, allow_unicode=True, width=120)


def _config(name: str, split: str, path: str) -> dict[str, Any]:
    return {"config_name": name, "data_files": [{"split": split, "path": path}]}


def _cell(text: object) -> str:
    """Text in a cell of a table: on one line, no markup."""
    return re.sub(r"([\\`*_\[\]<>|&#])", r"\\\1", " ".join(str(text).split()))


def _code(text: object) -> str:
    """Text as code within a line."""
    words = " ".join(str(text).split())
    fence = "`" * (1 + max(map(len, re.findall("`+", words)), default=0))
    return f"{fence} {words} {fence}" if "`" in words else f"`{words}`"


def _fenced(text: str, language: str = "json") -> str:
    """Text, no line of which begins with a fence, as a block of code; JSON has every line break of a value escaped."""
    return f"```{language}\n{text}\n```"


def _columns(table: Table) -> list[dict[str, str]]:
    return [{"name": c.name, "dtype": c.dtype, "meaning": meaning(c.name, table.name)[1]} for c in table.columns]
