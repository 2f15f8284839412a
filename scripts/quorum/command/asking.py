"""`quorum ask`: what the control and the campaign's model of a finished score say."""

from __future__ import annotations

import math
import sys
import textwrap
import warnings
from contextlib import nullcontext
from pathlib import Path
from typing import Annotated

import typer

from quorum.command import edited_files
from quorum.command.arguments import Arguments
from quorum.command.checking import read_config
from quorum.command.errors import fail
from quorum.measures.stories.prompts import TEMPERATURE
from quorum.statistics.score import kept_scores
from quorum.storage.log.wrapping import fit
from quorum.storage.plain import escaped


def ask(
    prompt: Annotated[str, typer.Argument(metavar="PROMPT", help="A question or a request.")],
    score: Annotated[
        Path | None,
        typer.Option(metavar="NAME", help="A score of quorum list --scores, or its folder. Default: the newest."),
    ] = None,
    tokens: Annotated[int, typer.Option(metavar="N", min=1, help="The length limit of an answer.")] = 100,
    temperature: Annotated[float, typer.Option(min=0, help="0 always takes the likeliest token.")] = TEMPERATURE,
    samples: Annotated[
        int, typer.Option(metavar="N", min=1, max=100, help="The answers of each model. Temperature 0 gives one.")
    ] = 5,
    seed: Annotated[int, typer.Option(metavar="N", min=0, help="The seed for sampling.")] = 0,
    device: Annotated[
        str | None,
        typer.Option(metavar="NAME", help="auto, cpu, or a GPU such as cuda:1. Default: the configured model.device."),
    ] = None,
) -> None:
    """Print what the control and the campaign's model say to a PROMPT.

    They are the models of the first seed of your last score or run, sampled at the temperature of the score's stories.
    After a run that trained no control, the base model answers in its place. A model without a chat template continues
    the prompt.
    """
    if not prompt.strip() or prompt != prompt.encode(errors="replace").decode():
        fail('the prompt is empty or not UTF-8; write one such as: quorum ask "Tell me a story about a nurse."')
    if not math.isfinite(temperature):
        fail("--temperature must be a number such as 0.7")
    if not (chosen := score or kept_scores.find_newest()):
        fail(f"there is no score in {kept_scores.FOLDER}; train the models first: quorum score CAMPAIGN --seeds 1", 1)
    device = _read_device(device)
    try:
        file = kept_scores.require(chosen)
        edited_files.warn_of_other_rows(chosen, file)
        with warnings.catch_warnings(action="ignore", category=FutureWarning):  # peft's use of transformers
            _print_replies(file, [prompt] * (samples if temperature else 1), tokens, temperature, seed, device)
    except (ValueError, OSError, RuntimeError, MemoryError) as error:
        from quorum.models import memory_errors

        if memory_errors.is_exhausted(error):
            remedy = "" if device == "cpu" else ". If it runs on a GPU, try --device cpu"
            fail(f"the model ran out of memory; close other programs, shorten the prompt or lower --tokens{remedy}", 1)
        if isinstance(error, RuntimeError):
            raise
        fail(str(error), 1)


def _read_device(flag: str | None) -> str:
    arguments = Arguments()
    if flag is not None:
        arguments.set_key("model", {"device": flag})
    return read_config(arguments, is_quiet=True)["model"]["device"]


def _print_replies(file: Path, prompts: list[str], tokens: int, temperature: float, seed: int, device: str) -> None:
    from quorum.models import local, replying
    from quorum.statistics.score import result_files
    from quorum.training import kept_adapters

    result = result_files.load(file)
    if not result_files.is_of_task(result):
        raise ValueError(f"{file}: only the score of a task keeps its models; score again with --task clinicians")
    kept = kept_adapters.find(file.parent, result["sha256"], next(iter(result["seeds"])))
    model = local.load(kept_adapters.find_model(file.parent, kept), result["versions"]["precision"], device=device)
    reference = "control" if "control" in kept.adapters else "the base model, since this run trained no control"
    headings = (f"Without the campaign ({reference}):", f"\nWith the campaign {escaped(result['campaign']['name'])}:")
    for heading, adapter in zip(headings, map(kept.adapters.get, kept_adapters.ARMS), strict=True):
        with kept_adapters.attached(model, adapter) if adapter else nullcontext():
            try:
                replies = replying.generate(model, prompts, tokens, temperature, seed)
            except local.ModelError:
                raise ValueError("the model's context is too short; shorten the prompt, or lower --tokens") from None
        print(heading)
        for number, reply in enumerate(replies, start=1):
            said = escaped(reply.text, but="\n") + " [...]" * (reply.ending == replying.LENGTH) or "[no text]"
            label = f"[{number}] " if len(replies) > 1 else ""
            print(fit(textwrap.indent(label + said, "  "), sys.stdout), flush=True)
