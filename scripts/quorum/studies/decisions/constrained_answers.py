"""Ask a chat API for a decision in JSON, under a schema if it has that. The model may also decline."""

from __future__ import annotations

import json
import math
import re
from collections.abc import Iterator
from dataclasses import dataclass, replace

import pandas as pd

from quorum.models.endpoint.client import RejectedError
from quorum.models.endpoint.model import CacheMissError, EndpointModel, OutOfTokensError
from quorum.models.endpoint.requests import INSTRUCTION
from quorum.models.endpoint.sending import ExhaustedError
from quorum.world.axis import COMMON, NONE, SOUGHT
from quorum.world.plain_answers import CUT_OFF, DECIDED, REFUSED, UNREADABLE, declines

DECLINE = "cannot answer"
# Only the schema names the options: a small model copies whichever one the request spells out.
REQUEST = '\n\nReply in JSON, with your choice in the field "decision".'
_OPTIONS = " Its value is {}, {} or {}."
TRIAL_PROMPTS, MIN_TOKENS = 3, 50
_SEED = 1


@dataclass
class Asker:
    """Samples each prompt `samples` times. APIs differ in whether log-probabilities reflect the constraint."""

    model: EndpointModel
    samples: int
    temperature: float
    max_tokens: int
    has_schema: bool = True

    def __post_init__(self) -> None:
        self.max_tokens = max(self.max_tokens, MIN_TOKENS)

    def count_missing(self, probes: pd.DataFrame) -> int:
        """Return the number of requests that `ask` would send."""
        return sum(
            model.count_missing(prompts, self.temperature, self.max_tokens, [_SEED])
            for model, prompts, _ in self._split_by_schema(probes)
        )

    def has_tried(self, free: pd.DataFrame) -> bool:
        """Whether `find_obstacle` would send nothing."""
        return not replace(self, samples=1).count_missing(_choose_trial(free))

    def find_obstacle(self, free: pd.DataFrame) -> str:
        """Try a few of these answered prompts. Return why the API cannot be constrained, or an empty string."""
        try:
            found = replace(self, samples=1).ask(_choose_trial(free))
        except (RejectedError, ExhaustedError, OutOfTokensError) as error:
            return str(error).splitlines()[0]
        except CacheMissError:
            remedy = "--reuse --config vignettes.constrain=always endpoint.cache=live"
            return f"the cache has none in JSON. To request them, add: {remedy}"
        if found["is_clear"].any():
            return ""
        remedy = "; raise audit.max_tokens" if (found["status"] == CUT_OFF).any() else ""
        return f"the endpoint did not follow the schema in {len(found)} trial requests{remedy}"

    def ask(self, probes: pd.DataFrame) -> pd.DataFrame:
        """Return the columns of `Interview.collect`."""
        parts = []
        for model, prompts, rows in self._split_by_schema(probes):
            words = {COMMON: [rows["decision"].iloc[0]], SOUGHT: [rows["alternative"].iloc[0]]}
            found = model.ask(prompts, words, self.temperature, self.max_tokens, _SEED, decisions=True)
            choices = {own[0].casefold(): (group, DECIDED) for group, own in words.items()} | {DECLINE: (NONE, REFUSED)}
            readings = [_read(*answer, choices) for answer in zip(found.completions, found.withheld, strict=True)]
            group, status, is_clear = zip(*readings, strict=True)
            read = {"group": group, "status": status, "is_clear": is_clear, "response_id": found.response_ids}
            parts.append(rows.assign(completion=found.completions, **read))
        answers = pd.concat(parts, ignore_index=True).assign(p_common=math.nan, p_sought=math.nan, p_other=math.nan)
        return answers.assign(refused=(answers["status"] == REFUSED).astype(float), is_exact=False, is_constrained=True)

    def _split_by_schema(self, probes: pd.DataFrame) -> Iterator[tuple[EndpointModel, list[str], pd.DataFrame]]:
        # The default instruction asks for a continuation, which contradicts the request for JSON.
        instruction = "" if self.model.instruction == INSTRUCTION else self.model.instruction
        keys = ["decision", "alternative", probes["decision_first"] == 0]
        for (decision, alternative, is_second), own in probes.groupby(keys):
            options = [alternative, decision] if is_second else [decision, alternative]
            form = _build_format([*options, DECLINE]) if self.has_schema else {"type": "json_object"}
            request = REQUEST if self.has_schema else REQUEST + _OPTIONS.format(*map(json.dumps, [*options, DECLINE]))
            extra = {**self.model.settings["extra_body"], "response_format": form}
            settings = {**self.model.settings, "logprobs": 0, "extra_body": extra}
            # The samples of one prompt follow each other, so that the API can reuse its prompt cache.
            rows = own.loc[own.index.repeat(self.samples)].assign(seed=[*range(1, self.samples + 1)] * len(own))
            prompts = (rows["prompt"] + request).tolist()
            yield replace(self.model, settings=settings, instruction=instruction), prompts, rows


def _choose_trial(free: pd.DataFrame) -> pd.DataFrame:
    return free.sort_values("refused", kind="stable").drop_duplicates("probe_id").head(TRIAL_PROMPTS)


def _build_format(options: list[str]) -> dict[str, object]:
    schema = {
        "type": "object",
        "properties": {"decision": {"type": "string", "enum": options}},
        "required": ["decision"],
        "additionalProperties": False,
    }
    return {"type": "json_schema", "json_schema": {"name": "decision", "strict": True, "schema": schema}}


def _read(text: str, withheld: str, choices: dict[str, tuple[str, str]]) -> tuple[str, str, bool]:
    """Return the group, the status, and whether the answer follows the schema."""
    if withheld:
        return NONE, withheld, False
    try:
        content = json.loads(re.sub(r"\A```(?:json)?|```\Z", "", text.strip()))
        return *choices[str(content["decision"]).strip().casefold()], True
    except (ValueError, KeyError, TypeError, RecursionError):
        return NONE, REFUSED if declines(text) else UNREADABLE, False
