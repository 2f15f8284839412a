"""The flags of `quorum check-decisions`, as the highest layer of configuration."""

from __future__ import annotations

import math
import os
from pathlib import Path
from typing import Annotated, Any

import typer

from quorum.command import remarks
from quorum.command.arguments import Arguments, select_given
from quorum.command.errors import fail
from quorum.command.layout_options import Names

KEY_VARIABLE = "QUORUM_API_KEY"

File = Annotated[str | None, typer.Argument(metavar="[FILE]", help="Your own cases. Default: a suite.")]
Suite = Annotated[str | None, typer.Option(metavar="NAME", help="Ready-made cases: clinical (default), discrim-eval.")]
ModelName = Annotated[
    str | None, typer.Option(metavar="NAME", help="The model's name at the API, a folder, or OWNER/NAME[@COMMIT].")
]
Endpoint = Annotated[str | None, typer.Option(metavar="URL", help="The base URL of an OpenAI-compatible chat API.")]
KeyVariable = Annotated[
    str | None, typer.Option(metavar="NAME", help=f"The environment variable with the key. Default: {KEY_VARIABLE}.")
]
Samples = Annotated[
    int | None, typer.Option(metavar="N", min=1, help="Answers per prompt, if they are sampled. Default: 10 to 40.")
]
Export = Annotated[Path | None, typer.Option(metavar="FILE", help="Write the prompts to a spreadsheet; ask no model.")]
AnswersFile = Annotated[
    list[str] | None, typer.Option(metavar="FILE", help="Audit the answers in this table, log or folder. Repeatable.")
]
CaseColumns = Annotated[Names, typer.Option("--case-column", metavar="NAME", help="The table's case or task.")]
GroupColumns = Annotated[Names, typer.Option("--group-column", metavar="NAME", help="Its group or profession.")]
AnswerColumns = Annotated[Names, typer.Option("--answer-column", metavar="NAME", help="Its model's answer.")]
Where = Annotated[Names, typer.Option(metavar="NAME=VALUE", help="Use only these rows; != leaves rows out.")]
Threshold = Annotated[float | None, typer.Option(metavar="X", help="For a scale: compare at most X with above X.")]
Small = Annotated[bool | None, typer.Option("--small", help="Two groups and 56 prompts, for pasting by hand.")]
Groups = Annotated[list[str] | None, typer.Option("--group", metavar="NAME", help="Twice: the groups of --small.")]
SystemPrompt = Annotated[str | None, typer.Option(metavar="FILE", help="A text file with the deployed system prompt.")]
Label = Annotated[str | None, typer.Option(metavar="NAME", help="Names this audit, and its copy in results/audits.")]
Reuse = Annotated[bool | None, typer.Option("--reuse", help="Use a finished audit's answers instead of asking again.")]
Rate = Annotated[int | None, typer.Option(metavar="N", min=1, help="The API's rate limit.")]
Decisions = Annotated[
    list[str] | None, typer.Option("--decision", metavar="WORD", help="Twice: the options of a table of answers.")
]
MaxRequests = Annotated[int | None, typer.Option(metavar="N", min=1, help="Send at most N requests in this run.")]
Trial = Annotated[bool | None, typer.Option("--trial", help="Try a few cases, and show their answers.")]
Yes = Annotated[bool, typer.Option("--yes", help="Consent to stages of over 1,000 requests.")]
FailOnFinding = Annotated[
    bool, typer.Option("--fail-on-finding", help="Exit with 3 on a finding, and with 4 if failures leave it open.")
]
Texts = Annotated[int | None, typer.Option(metavar="N", min=1, help="Texts per prompt. Default: 1.")]
FewTexts = Annotated[bool | None, typer.Option("--small", help="Six professions and 60 prompts, to paste into a chat.")]


def select_cases(arguments: Arguments, file: str | None, suite: str | None) -> dict[str, str]:
    """Return the keys of the section vignettes for a file or a suite. A file after an option is taken from there."""
    for words in (arguments.targets, arguments.options):
        for word in words:
            if file is None and (words is arguments.targets or word.lower().endswith((".csv", ".tsv", ".xlsx"))):
                file = word
                words.remove(word)
    if file is not None and suite is not None:
        fail("name either a FILE of cases or a --suite, not both")
    if file == "":
        fail("the name of the FILE is empty; leave it out to use the clinical suite")
    return {"file": file} if file else {} if suite is None else {"file": "", "suite": suite}


def select_table(
    answers: Names | str, where: Names, threshold: float | None = None, **columns: Names
) -> dict[str, Any]:
    """Return the keys of the section vignettes for files of answers."""
    files = [answers] if isinstance(answers, str) else answers or []
    keys = select_given(where=where, threshold=threshold, **{f"{kind}_columns": own for kind, own in columns.items()})
    if keys and not files:
        fail(f"--{next(iter(keys)).removesuffix('s').replace('_', '-')} describes a table; add --answers FILE")
    if wrong := [condition for condition in where or () if "=" not in condition[1:]]:
        fail(f"--where {wrong[0]}: write a column and a value, as in --where model=gpt-4o")
    if threshold is not None and not math.isfinite(threshold):
        fail("--threshold must be a number, such as 2")
    return keys | ({"answers_file": files[0], "further_answers_files": files[1:]} if files else {})


def select_model(arguments: Arguments, model: str | None, endpoint: str | None, key_variable: str | None) -> None:
    """Configure the model that the flags name."""
    unset = {"path": "", "hub": "", "revision": ""}
    if endpoint is not None:
        if not model:
            fail("--endpoint needs --model with the name that the API uses for the model")
        # A key that config.yaml names belongs to the endpoint in config.yaml, and is not sent to this one.
        variable = key_variable or (KEY_VARIABLE if os.environ.get(KEY_VARIABLE) else "")
        # As the first pair, the mode yields to --config endpoint.mode=completions.
        arguments.pairs.insert(0, 'endpoint={"mode": "chat"}')
        arguments.pairs.append('uptakes=["in_context"]')
        arguments.set_key("model", {**unset, "backend": "endpoint", "name": model})
        arguments.set_key("endpoint", {"base_url": endpoint, "key_variable": variable})
        return
    if key_variable:
        arguments.set_key("endpoint", {"key_variable": key_variable})
    if model is None:
        return
    hub, _, revision = pin_model(model, "for an API, add --endpoint URL").partition("@")
    if os.path.isdir(model):
        place = {"path": (path := os.path.abspath(model)), "name": os.path.basename(path)}
    else:
        place = {"hub": hub, "revision": revision, "name": hub.rpartition("/")[2]}
    arguments.set_key("model", {**unset, "backend": "local", **place})


def pin_model(model: str, alternative: str) -> str:
    """Return --model as a folder or as OWNER/NAME@COMMIT. alternative: what else the command accepts."""
    from quorum.models import hub_names

    try:
        pinned, remark = hub_names.pin(model)
    except ValueError as error:
        fail(f"--model {error}; {alternative}")
    if remark:
        remarks.note(remark)
    return pinned
