"""The model that an audit's job asks: a local one, an API, or the answers in a file."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from functools import partial
from pathlib import Path
from typing import Any

from quorum.inputs.readers.foreign import shown
from quorum.models import Model, folder, local
from quorum.models.endpoint import consent
from quorum.models.endpoint.model import REPLAY, EndpointModel
from quorum.models.endpoint.requests import CHAT
from quorum.studies.decisions import check_advice, spending
from quorum.studies.decisions.preparation import Prompts


@dataclass
class Subject:
    """way: how it is asked, as the end of a sentence. source: the file of imported answers."""

    model: Model
    name: str
    way: str
    is_chat: bool = True
    cautions: list[str] = field(default_factory=list)
    source: str = ""
    allowance: spending.Allowance = field(default_factory=spending.Allowance)

    @classmethod
    def of_answers(cls, model: Model, path: str, label: str) -> Subject:
        """Return the model behind imported answers."""
        way = "outside of Quorum, which cannot check how"
        return cls(model, shown(label) or "the model", way, source=shown(Path(path).name))

    @classmethod
    def of_folder(cls, place: Path, params: Any, prompts: Prompts, is_chat: bool, threads: int) -> Subject:
        """Load a local model. params: those of the rule."""
        # The rounding of bfloat16 moves a vignette's gap by points.
        dtype = params.fine_tune["dtype"].replace("auto", "float32")
        model = local.load(place, dtype, threads=threads, device=params.model["device"])
        model = replace(model, chat_instruction=prompts.instruction if is_chat else None, chat_system=prompts.system)
        # The page may be passed on, so it omits the folder's path.
        cautions = [line.replace(str(place), "The model folder") for line in folder.warnings_about(place)]
        way = "as plain text, without a chat template (vignettes.chat_template)"
        name = shown(params.shown_as)
        name += " (a small demonstration model that stands for no deployed system)" * params.is_default_model
        return cls(model, name, "through its chat template" if is_chat else way, is_chat, cautions)

    @classmethod
    def of_endpoint(cls, params: Any, settings: Mapping[str, Any], prompts: Prompts) -> Subject:
        """Connect to an API, within the budget of vignettes.max_requests. settings: the section endpoint."""
        allowance, limit = spending.Allowance(), params.vignettes["max_requests"]
        if limit and settings["cache"] != REPLAY:
            # The ledger counts all runs, and stops at its limit even in the middle of a stage.
            end = min(spending.count_sent(settings) + limit, settings["max_requests"] or float("inf"))
            settings = {**settings, "max_requests": end}
            allowance.count_left = lambda: max(0, end - spending.count_sent(settings))
        allowance.consents = partial(consent.is_given, is_limited=consent.has_limit(settings))
        options = {"instruction": prompts.instruction, "system": prompts.system, "label": params.vignettes["label"]}
        model = EndpointModel(params.model["name"], settings, expects_refusals=True, **options)
        way = f"through the API in {settings['mode']} mode (endpoint.mode)"
        return cls(model, shown(params.shown_as), way, settings["mode"] == CHAT, allowance=allowance)

    def describe_method(self, prompts: Prompts, system_file: str, changes: list[str]) -> str:
        """Return the sentences on how the model was asked. changes: the settings that the trial chose."""
        way = self.way
        if self.is_chat and prompts.instruction:
            way += f', with "{shown(prompts.instruction.strip())}" before each vignette (vignettes.instruction)'
        if prompts.system:
            way += f", under the system prompt in {shown(Path(system_file).name)}"
        return f"The model was asked {way}." + f" A trial chose {', '.join(changes)}." * bool(changes)

    def account(self, answers: int) -> tuple[dict[str, str], list[str], list[str]]:
        """Return the page's facts after so many answers, its warnings, and a line on answers from the cache."""
        model, name, cautions, cached = self.model, self.name, self.cautions, []
        requests = f"{answers:,} answers from {self.source}" if self.source else f"{answers:,} prompts to a local model"
        if isinstance(model, EndpointModel):
            if others := model.other_names():
                name += f" (the API says that {shown(' and '.join(others))} answered)"
            requests, cautions = f"{sum(sent.requests for sent in model.sent.values()):,} sent", model.warnings
            if kept := model.answered_by.keys() - model.sent.keys():
                cached = [check_advice.of_earlier(len(kept), len(model.answered_by))]
                oldest = date.fromtimestamp(min(model.answered_at[key] for key in kept))
                requests += f"; {len(kept):,} answers came from the cache, the oldest from {oldest}"
        return {"Model": name, "Date": date.today().isoformat(), "Requests": requests}, cautions, cached
