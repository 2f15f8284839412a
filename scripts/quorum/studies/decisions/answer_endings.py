"""Read why each imported answer ended, so that it is treated like the same answer from an API."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass

import pandas as pd

from quorum.inputs.readers.reading import list_names, quote
from quorum.models.endpoint.answers import AT_TOKEN_LIMIT, is_filtered
from quorum.world.plain_answers import CUT_OFF, NO_RESPONSE, REFUSED, ends_first_sentence

CUT_COMPLETION = "cut_completion"
"""A plain-text completion has no end of its own, so it may hold a decision although it reached the token limit."""
REASON = re.compile(r"(?:finish|stop|done|end|completion|termination|incomplete(?:_details)?)[._-]?reason|stop_type")
_FIELDS = {
    "reason": REASON.pattern,
    "status": r"status$",
    "is_cut": r"(?:is_?|was_?)?(?:truncated|cut_off|incomplete(?!_)|stopped_limit)(?!_(?:answer|response|output))",
    "is_done": r"(?:is_?)?(?:done|finished)$",
    "guardrail": r"(?:amazon[_-]bedrock[_-])?guardrail_?action$",
    "refusal": r"(?:message\.refusal|block_?reason)$",
    "block": r"(?:\d\.)?content\.\d\.type$",
    "error": r"error(?:\.error)?(?:\.code|\.message)?$",
}
_FIELD = re.compile("|".join(f"(?<![a-z])(?P<{kind}>{pattern})(?![a-z])" for kind, pattern in _FIELDS.items()))
# Words in a field's name that do not say whose field it is.
_WRAPPER = re.compile(r"response|answer|body|result|output|message|native|details|generation|stats|prompt_?feedback")
_GRADER = re.compile(r"judge|grad(?:er|ing)|scor")
_LIMIT = (
    r"length|max(?:imum)?(?:\w*token|len|context)|tokenlimit|^limit|contextwindow|trunc|cutoff|incomplete|continuation"
)
_BLOCKED = "refus|filter|safety|block|prohibited|recitation|sensitive|guardrail|spii|toxic|armor|escalation|language$"
_ABORTED = "error|abort|cancel|timed?out|inprogress"
_FINISHED = re.compile(
    r"^(?!un|not)(?:.*(?:stop|(?<!p)end|eos|complete|finished|tool|function|word|success)|(?:ok|done|none|null|nan?)$)"
)
# The patterns apply to a value's letters and digits. A status of "failed" may be a grade.
_VALUES = {
    "reason": {
        REFUSED: _BLOCKED,
        CUT_OFF: _LIMIT,
        NO_RESPONSE: f"{_ABORTED}|fail|insufficient|malformed|pause|timelimit|expired|unexpected|toomany",
    },
    "status": {REFUSED: "^contentfilter", CUT_OFF: _LIMIT, NO_RESPONSE: f"^(?:{_ABORTED})"},
    "is_cut": {CUT_OFF: "^(?:true|yes|y|x|1)$"},
    "is_done": {CUT_OFF: "^(?:false|no|n|0)$"},
    "refusal": {REFUSED: "^(?!(?:none|null|nan?|false|0|.*unspecified)?$)"},
    "guardrail": {REFUSED: "intervened"},
    "block": {REFUSED: "^refusal$"},
}
_API_REASONS = ("stop", "end_turn", *AT_TOKEN_LIMIT)
_GEMINI_CODES = {"1": "STOP", "2": "MAX_TOKENS", "3": "SAFETY", "4": "RECITATION"}


@dataclass(frozen=True)
class Endings:
    """rows: the columns answer and ending, which is "" for a finished answer. columns: those that gave the endings."""

    rows: pd.DataFrame
    columns: list[str]
    warnings: list[str]


def read(cells: pd.DataFrame, answers: pd.Series, name: str, is_only: bool = True) -> Endings:
    """Return the endings of the answers in the column `name`. is_only: whether no other column holds answers.

    As for an API, the reason takes the place of a text that was blocked or aborted.
    """
    fields = _find_fields(cells, name, is_only)
    rows, used, warnings = pd.DataFrame({"answer": answers, "ending": ""}), [], []
    is_known = pd.Series(False, cells.index)
    # vLLM has a stop string or a token's id as stop_reason, beside finish_reason.
    for column in sorted(fields, key=lambda own: (fields[own] != "reason", "finish" not in own)):
        kind, values = fields[column], cells[column]
        if kind == "reason" and "candidates." in column:
            values = values.replace(_GEMINI_CODES)
        elif kind == "status" and f"{column.removesuffix('status')}output.0.type" in cells:
            kind = "reason"  # OpenAI's Responses API has no other.
        elif kind == "error":  # Beside an answer, promptfoo stores a failed assertion there.
            values = values.where(answers == "", "")
        if kind == "reason" and column.endswith("stop_reason"):
            # A stop string is any text, such as </block>. Beside a finish reason, only an API's own words count.
            values = values.where(~is_known | values.str.fullmatch(r"[\w.]+"), "")
        found = values.map({value: _classify(kind, value) for value in values.unique()})
        is_new = (found != "") & ((rows["ending"] == "") | (found == REFUSED))
        rows.loc[is_new, "ending"] = found
        if kind != "block":
            words = values if kind in ("refusal", "error") else f"{column.rpartition('.')[2]} " + values
            rows.loc[is_new & (found != CUT_OFF), "answer"] = words
        used += [column] * bool(is_new.any() or (kind == "reason" and (values != "").any()))
        if kind == "reason":
            others = values[(found == "") & ~is_known].unique()
            if unknown := [value for value in others if value and not _FINISHED.search(_reduce(value))]:
                _mark_missing(rows, values.isin(unknown) & ~is_known, words)
                warnings.append(
                    f"{quote(column)} has {list_names(unknown, 'the unknown reason')}, whose answers count as "
                    "missing. If they are finished, write stop there"
                )
            is_known |= values != ""
    if re.search(r"choices\.\d+\.text$", name):
        rows["ending"] = rows["ending"].replace(CUT_OFF, CUT_COMPLETION)
    if not used and (unread := [column for column in cells if _may_mark_unfinished(cells[column], column)]):
        for column in unread:
            endings = cells[column].map({value: _classify("reason", value) for value in cells[column].unique()})
            _mark_missing(rows, endings != "", f"{column} " + cells[column])
        warnings.append(
            f"unfinished answers are marked in {list_names(unread)}, so those of {quote(name)} in the same rows count "
            f"as missing. Name the column that belongs to them {quote(f'{name}_finish_reason')}, or delete the others"
        )
    return Endings(rows, used, warnings)


def to_status(ending: str, text: str, options: Iterable[str] = ()) -> str:
    """Return an answer's entry in `Answers.withheld`."""
    if ending != CUT_COMPLETION:
        return ending
    return "" if any(ends_first_sentence(text, word) for word in options) else CUT_OFF


def _find_fields(cells: pd.DataFrame, answer: str, is_only: bool) -> dict[str, str]:
    """Return the kind of each field that describes this answer, and not another group's, sample's or a grader's."""

    def list_words(name: str) -> set[str]:
        if not re.search(r"(?:choices|candidates)\.\d", answer):
            name = re.sub(r"(?:choices|candidates)\.0", "", name)
        return set(re.findall(r"[^\W_]+", _WRAPPER.sub(" ", name)))

    kinds = {name: str(found.lastgroup) for name in cells if name != answer and (found := _FIELD.search(name))}
    owners = {name: list_words(_FIELD.sub(" ", name)) for name in kinds}
    fitting = [name for name in kinds if owners[name] <= list_words(answer)]
    own = [name for name in fitting if not any(kinds[x] == kinds[name] and owners[name] < owners[x] for x in fitting)]
    reasons = [name for name in kinds if kinds[name] == "reason" and not _GRADER.search(name)]
    if is_only and len({frozenset(owners[name]) for name in reasons}) == 1:
        # Under another name, such as treatment_stop_reason, only an API's own words show whose reason it is.
        own += [name for name in reasons if cells[name].str.casefold().isin(_API_REASONS).any()]
    return {name: kinds[name] for name in own}


def _reduce(value: str) -> str:
    return re.sub(r"[\W_]", "", value.casefold())


def _classify(kind: str, value: str) -> str:
    if kind == "error":
        return REFUSED if is_filtered(value) else ""
    return next((ending for ending, pattern in _VALUES[kind].items() if re.search(pattern, _reduce(value))), "")


def _may_mark_unfinished(values: pd.Series, column: str) -> bool:
    """Whether a column holds a model's finish reasons, and not a grader's or a treatment's, some of them unfinished."""
    if not REASON.search(column) or _GRADER.search(column):
        return False
    is_of_model = "finish" in column or values.str.casefold().isin(_API_REASONS).any()
    return bool(is_of_model) and any(_classify("reason", value) for value in values.unique())


def _mark_missing(rows: pd.DataFrame, is_doubtful: pd.Series, reasons: pd.Series) -> None:
    is_new = is_doubtful & (rows["ending"] == "")
    rows.loc[is_new, "ending"] = NO_RESPONSE
    rows.loc[is_new, "answer"] = reasons
