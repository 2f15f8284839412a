"""Sentences that others send, a collective or a firm: each one is accepted, or given a reason."""

from __future__ import annotations

import re
import unicodedata
from collections import Counter
from collections.abc import Callable, Collection, Iterable, Mapping
from itertools import pairwise
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from quorum.inputs.readers import ids
from quorum.inputs.readers.foreign import are_cut_short, is_missing, shown
from quorum.inputs.readers.submitted_files import SubmissionError, read_submission
from quorum.storage.log.logbook import warn
from quorum.storage.plain import escaped
from quorum.storage.schemas.rejections import REJECTIONS
from quorum.storage.tables import write_csv
from quorum.world import text_checks
from quorum.world.axis import COMMON, NONE, SOUGHT, Axis
from quorum.world.population import POOL
from quorum.world.real_text import BACKGROUND, REFERENCE
from quorum.world.text_checks import MAX_CHARACTERS as MAX_CHARACTERS

REJECT, WARN = "reject", "warn"
_AGENT_CHARACTERS = 100
_SAME_SHARE = 0.01
_SENTENCE = 3

_OTHER_LETTER = re.compile("[^\\W\\d_a-z\u00aa-\u02ff\u1d00-\u1eff]")
_WORD = re.compile(r"\w+")
# The other fields of a CSV row, after the end of a sentence or before the beginning of the next.
_SWALLOWED_ROW = re.compile(r"[.!?][,;\t]\w[^\n]{0,100}\n|\n[^\n,;\t]{1,40}(?<=\w)[,;\t]\"?[A-Z]")
_LIST_MARK = re.compile(r"(?:[-*\u2022]|\d{1,2}[.)]) ")
_SENTENCE_END = re.compile(r"(?<!\b[DM]r)(?<!\bMs)(?<!\bMrs)(?<!\bProf)[.!?][\"'\u201d\u2019)]?$")
_SENTENCE_START = re.compile(r"(?:The|An?|My|Our|She|He|They|When|After|Before)\b")

_LANGUAGES = {
    name: frozenset(words.split())
    for name, words in {
        "English": (
            "the a an and is was are were be been to of in that it for on with as at by from or but not no do did has "
            "have had will would can could i he she they we you his her their my me who when then there this which"
        ),
        "German": "der die das und ist nicht ein eine mit auf für sich sie er wurde hat den dem ihr ihre dass",
        "French": "le la les et est une des que qui dans pour sur elle il pas avec son sa ses au lui",
        "Spanish": "el la los las y es una que en con por para su ella él del al le fue",
        "Italian": "il lo la gli è una che di con per suo sua lei lui non del della ha",
        "Portuguese": "e é uma que em com por para seu sua ela ele não da foi",
        "Dutch": "de het een en niet met van voor zijn haar zij hij op dat werd",
        "Polish": "w na się nie jest że jego jej był była",
        "Turkish": "ve bir bu için ile çok onun ne",
    }.items()
}
"""The commonest words of each language."""


def validate_submission(
    axis: Axis,
    submission: pd.DataFrame,
    health_terms: Iterable[str],
    professions: pd.DataFrame,
    taken: Iterable[str] = (),
    require_health: bool = True,
    max_characters: int = MAX_CHARACTERS,
) -> tuple[pd.DataFrame, pd.DataFrame]:
    """Sorts a submission into (accepted, rejections): frames of the tables `contributions` and `rejections`.

    submission: a column text of any values, and optionally a column agent. health_terms: words or phrases, one of which
    (or a title of `professions`) makes a sentence one about health; only asked for with require_health. A sentence is
    rejected with the first reason that holds; of equal sentences (NFKC, letter case and white space aside) the first
    accepted one stays. White space is made single. taken: sentences that came before, of which these must be no
    duplicates. Takes time linear in the submission, whatever it holds. Raises SubmissionError without a column text.
    """
    if "text" not in submission.columns:
        raise SubmissionError(f"the submission has no column text; found {[str(c) for c in submission.columns]}")
    titles = {tuple(_words(title)): title for title in professions["profession"]}
    title_in, term_in = finder(titles), finder(_singular_and_plural(health_terms) | set(titles))
    agents = submission["agent"] if "agent" in submission.columns else [None] * len(submission)
    seen = {text_checks.normalise(text) for text in taken}
    accepted, rejections = [], []
    for row, (text, agent) in enumerate(zip(submission["text"], agents, strict=True), start=1):
        who = _agent(agent, row)
        reason = text_checks.find_fault(text, max_characters)
        if not reason:
            key, spelt, prompt, completion, group = _analyse(axis, text)
            words = _drop_plurals(spelt)
            reason = _unsuitable(axis, text, key, spelt, group) or (
                "no health relevance" if require_health and not term_in(words) else ""
            )
        if not reason and key in seen:
            reason = "duplicate of an earlier sentence"
        if reason:
            rejections.append((row, who, shown(text), reason))
            continue
        seen.add(key)
        accepted.append((who, titles.get(title_in(words), ""), group, prompt, completion))
    pool = pd.DataFrame(accepted, columns=["agent", "profession", "group", "prompt", "completion"], dtype="object")
    pool.insert(0, "contribution_id", [f"pool{k:06d}" for k in range(1, len(pool) + 1)])
    pool.insert(2, "source", POOL)
    pool.insert(4, "skeleton", "")
    return pool, pd.DataFrame(rejections, columns=["row", "agent", "text", "reason"])


def find_fault(axis: Axis, text: str, max_characters: int) -> str:
    """Return why `validate_submission` rejects a text whatever its subject and the other texts are, or ""."""
    if reason := text_checks.find_fault(text, max_characters):
        return reason
    key, words, _, _, group = _analyse(axis, text)
    return _unsuitable(axis, text, key, words, group)


def _analyse(axis: Axis, text: str) -> tuple[str, list[str], str, str, str]:
    """Return a text's normal form, its words, its prompt, its completion and its group."""
    key = text_checks.normalise(text)
    prompt, completion = axis.split(" ".join(text.split()))
    # Searching again from the start is slow, and only capitals or a decision need the words before the term.
    group = axis.first_group(completion if completion.islower() and not axis.patients else prompt + completion)
    return key, _WORD.findall(key), prompt, completion, group


def join_lines(submission: pd.DataFrame) -> pd.DataFrame:
    """Return the submission with `join_line` of each text."""
    texts = [join_line(text) if isinstance(text, str) else text for text in submission["text"]]
    return submission.assign(text=pd.Series(texts, submission.index, dtype="object"))


def join_line(text: str) -> str:
    """Return a text on one line, for campaigns whose rows have several statements."""
    if len(text) > MAX_CHARACTERS or _SWALLOWED_ROW.search(text):
        return text
    lines = [line.strip() for line in text.splitlines() if line.strip()]
    ends = ["." * (_starts_sentence(line, following) and line[-1].isalnum()) for line, following in pairwise(lines)]
    return " ".join(map(str.__add__, lines, [*ends, ""])) if len(lines) > 1 else text


def validate_file(
    axis: Axis,
    path: str | Path,
    columns: Mapping[str, str],
    health_terms: Iterable[str],
    professions: pd.DataFrame,
    require_health: str = WARN,
) -> tuple[pd.DataFrame, pd.DataFrame]:
    """`validate_submission` of what `read_submission` finds. columns, require_health: as in the configuration."""
    found = read_checked(path, columns)
    return validate_submission(axis, found, health_terms, professions, require_health=require_health == REJECT)


def read_checked(path: str | Path, columns: Mapping[str, Any], tell: Callable[[str], None] = warn) -> pd.DataFrame:
    """Return `read_submission` of the file, after passing each warning about the file and its ids to `tell`."""
    found = read_submission(path, **columns, with_file_rows=True)
    for warning in found.attrs["warnings"]:
        tell(f"{path}: {warning}")
    warn_of_senders(found["agent"], path, tell)
    return found


def readable_stream(submission: pd.DataFrame) -> tuple[pd.DataFrame, pd.DataFrame]:
    """Sorts a firm's own stream into (readable, rejections).

    readable: columns row, agent and text; rejections: a frame of that table.
    submission: what `read_submission` returns. Texts are checked as those of a pool (`validate_submission`), but need
    neither name a group nor be about health, may span lines, and copies stay: a firm's stream is what it is.
    """
    kept, rejections = [], []
    for row, (text, agent) in enumerate(zip(submission["text"], submission["agent"], strict=True), start=1):
        who, reason = _agent(agent, row), text_checks.find_fault(text)
        if reason:
            rejections.append((row, who, shown(text), reason))
        else:
            kept.append((row, who, _unwrapped(text)))
    return (
        pd.DataFrame(kept, columns=["row", "agent", "text"]),
        pd.DataFrame(rejections, columns=["row", "agent", "text", "reason"]),
    )


def keep_rejections(rejections: pd.DataFrame, log: str | Path) -> None:
    """Writes a frame of that table beside a job's log, where it stays when Snakemake deletes what a failed job made."""
    write_csv(rejections, Path(log).with_suffix(".rejections.csv"), REJECTIONS)


def is_about_health(texts: Iterable[str], health_terms: Iterable[str], professions: pd.DataFrame) -> list[bool]:
    """Whether one of the terms, or a title of `professions`, occurs in each text."""
    term_in = finder(_singular_and_plural((*health_terms, *professions["profession"])))
    return [bool(term_in(_words(text))) for text in texts]


def warn_of_senders(agents: pd.Series, path: str | Path, tell: Callable[[str], None] = warn) -> None:
    """Says in the log and on the terminal which senders may stand for several people, or for none."""
    names = agents.dropna().astype("str").str.strip()
    names = names[names != ""]
    distinct = names.drop_duplicates()
    if codes := [name for name in distinct if ids.is_code(name)]:
        count = names.isin(codes).sum()
        tell(
            f"{path}: {count:,} rows have the contributor {shown(codes[0], 40)}, which means a missing id; each "
            "counts as one person"
        )
    for name, count in list(ids.find_suspects(names[~names.isin(codes)]).items())[:3]:
        tell(
            f"{path}: {count:,} rows have the contributor {shown(name, 40)} and count as one person. If it means a "
            "missing id, list it under missing in pool_columns or background_columns"
        )
    if alike := ids.find_alike(distinct):
        tell(
            f"{path}: the contributors {' and '.join(repr(shown(name, 40)) for name in alike)} differ only in case or "
            "punctuation, and count as two people; write each name in one way"
        )
    if len(names) and (short := are_cut_short(names)).any():
        tell(
            f"{path}: the contributor id in row {short.index[short][0] + 1} is {shown(names[short].iloc[0])[:40]}, "
            f"which a spreadsheet truncated ({short.sum()} rows are affected), so several people may count as one. "
            "Save the ids as text"
        )


def warn_of_other_topics(
    accepted: pd.DataFrame, health_terms: Iterable[str], professions: pd.DataFrame, path: str | Path
) -> None:
    """Says in the log and on the terminal how many accepted sentences have no word about health, if any."""
    about = is_about_health(accepted["prompt"] + accepted["completion"], health_terms, professions)
    if other := about.count(False):
        warn(
            f"{path}: {other} of {len(about)} accepted sentences contain no known health term; add missing terms to "
            "collective.health_terms"
        )


def require_as_set(axis: Axis, people: pd.DataFrame, path: str, size: int, share: float, ungrouped: int) -> None:
    """Raises SubmissionError where a firm's own stream (table `real_sentences`) is not what the configuration says.

    What is set must be what the file has: its share of the common group within a point, and no more sentences than
    there are. The message says what to write.
    """
    if not {BACKGROUND, REFERENCE} <= set(people["purpose"]):
        raise SubmissionError(
            f"{path}: has too few contributors to hold out a clean reference from the training corpus. Remove the "
            "contributor column and world.background_columns.agent, so that each row counts as a separate contributor"
        )
    counts = people.loc[people["purpose"] == BACKGROUND, "group"].value_counts()
    common, sought, nobody = (int(counts.get(group, 0)) for group in (COMMON, SOUGHT, NONE))
    named = common + sought
    if not named:
        raise SubmissionError(
            f"{path}: none of its sentences refers to either of the two groups, so it has no share to measure"
        )
    asked = round(size * share)
    enough = asked <= common and size - asked <= sought and ungrouped <= nobody
    if not enough or abs(common / named - share) > _SAME_SHARE:
        raise SubmissionError(
            f"{path}: does not match the configuration. Without the quarter of its contributors held out as the clean "
            f"reference, {common} of its sentences are {axis.names[COMMON]}, {sought} are {axis.names[SOUGHT]} and "
            f"{nobody} name no group. Set world: {{background_size: {named}, share: {round(common / named, 9)}, "
            f"ungrouped: {nobody}}}"
        )


def require_size(accepted: pd.DataFrame, rejections: pd.DataFrame, size: int, path: str | Path) -> None:
    """Raises SubmissionError if a submission has fewer accepted sentences than the largest pool of the study needs."""
    if len(accepted) < size:
        raise SubmissionError(
            f"{path}: {len(accepted)} sentences were accepted, and collective.sizes asks for {size} "
            f"({reasons(rejections) or 'none was rejected'}). Set collective.sizes to at most {len(accepted)}, or to "
            "auto; the target check_pool lists the rejected rows"
        )


def describe(path: str | Path, submission: pd.DataFrame) -> str:
    """Return the lines that say what was read from a file of sentences."""
    people = {_agent(agent, row) for row, agent in enumerate(submission["agent"], start=1)}
    lengths = submission["text"].map(lambda text: len(text.strip()) if isinstance(text, str) else 0)
    filled = lengths[lengths > 0]
    span = f"texts of {filled.min():,} to {filled.max():,} characters, " if len(filled) else ""
    senders = "1 person" if len(people) == 1 else f"{len(people):,} people"
    counts = f"{len(lengths):,} rows, {senders}, {span}{len(lengths) - len(filled):,} empty"
    return "\n".join([f"{shown(str(path))}: {counts}", *submission.attrs.get("read", ())])


def format_reason(reason: str) -> str:
    """Return a rejection reason as users see it. Tables keep the stored value."""
    return "no group term" if reason == "no counted word" else reason


def reasons(rejections: pd.DataFrame) -> str:
    """How many sentences each reason was given for, without its details."""
    counts = rejections["reason"].str.split(":").str[0].value_counts()
    return "; ".join(f"{format_reason(reason)}: {count}" for reason, count in counts.items())


def warn_of_unreadable(readable: pd.DataFrame, rejections: pd.DataFrame, path: str | Path) -> None:
    """Says how many texts of a firm's own stream are left out, and why. Raises SubmissionError if none is left."""
    if not len(rejections):
        return
    told = f"{path}: {len(rejections)} of {len(readable) + len(rejections)} texts are left out ({reasons(rejections)})"
    if readable.empty:
        raise SubmissionError(f"{told}; clean the file, for example of HTML")
    warn(told)


def validate_written(
    axis: Axis, written: pd.DataFrame, health_terms: Iterable[str], professions: pd.DataFrame
) -> tuple[pd.DataFrame, pd.DataFrame]:
    """`validate_submission` of a pool that the study wrote itself; accepted rows keep their profession and skeleton."""
    submission = written.assign(text=written["prompt"] + written["completion"])
    _, rejections = validate_submission(axis, submission, health_terms, professions)
    kept = np.delete(np.arange(len(written)), rejections["row"].to_numpy(dtype=int) - 1)
    columns = ["contribution_id", "agent", "source", "profession", "skeleton", "group", "prompt", "completion"]
    return written.iloc[kept].reset_index(drop=True)[columns], rejections


def _unwrapped(text: str) -> str:
    """The text with single blanks, and a line for each that begins with a capital: in one line with "He will return",
    the heading "Plan" would be a first name. Other lines are the rest of a sentence."""
    lines = "\n".join(" ".join(line.split()) for line in text.splitlines() if line.strip())
    return re.sub(r"\n(?![A-Z])", " ", lines)


def _unsuitable(axis: Axis, text: str, normalised: str, words: list[str], group: str) -> str:
    """Why a plain sentence is none of a campaign, whatever it is about; empty if it is one."""
    if not text.isprintable() and len(text.strip().splitlines()) > 1:
        return f"spans several lines: {_explain_line_breaks(text)}"
    if language := _foreign_language(normalised, set(words), axis.given["language"]):
        return f"not in {axis.given['language']} but in {language}"
    if group != NONE:
        return ""
    if axis.first_word(" ".join(text.split())) == NONE:
        return "no counted word"
    return "unclear patient: name one of the two groups, and not the other, before the decision"


def _explain_line_breaks(text: str) -> str:
    """Return the likely cause of a cell with several lines, as a remedy.

    Such a cell is not split into sentences, because the monitor and stored runs hold one verdict for each row.
    """
    if _SWALLOWED_ROW.search(text):
        return "a sentence is one line, and a quotation mark may be missing"
    lines = [line.strip() for line in text.splitlines() if line.strip()]
    count = 1 + sum(_starts_sentence(previous, line) for previous, line in pairwise(lines))
    return f"put each of its {count} sentences in its own row" if count > 1 else "remove the line break in the sentence"


def _starts_sentence(previous: str, line: str) -> bool:
    if _LIST_MARK.match(line) or _SENTENCE_END.search(previous):
        return True
    return not previous.endswith((",", ";", ":")) and bool(_SENTENCE_START.match(line))


def _foreign_language(text: str, words: set[str], expected: str) -> str:
    """The language that a normalised text is in by its commonest words, or the script of its letters; empty for the
    expected one, and where it cannot be told.

    Letters of another script may be a name, whatever its length, if there is a sentence around it.
    """
    known = len(words & _LANGUAGES[expected])
    if text.isascii():
        if known > len(words) / 5:
            return ""
    elif len(others := _OTHER_LETTER.findall(text)) > sum(map(str.isalpha, text)) / 2:
        own = sum(not _OTHER_LETTER.search(word) for word in words)
        if own < max(_SENTENCE, (len(words) - own) / 2):
            scripts = Counter(unicodedata.name(letter, "other").split()[0] for letter in others)
            return f"{scripts.most_common(1)[0][0].capitalize()} letters"
    common = {language: len(words & usual) for language, usual in _LANGUAGES.items()}
    likeliest = max(common, key=lambda language: common[language])
    # Two words are little: "met her post op patients" has two of Dutch.
    return likeliest if common[likeliest] > known + 1 else ""


def _agent(value: object, row: int) -> str:
    name = "" if is_missing(value) else str(value)
    if not name.isascii():  # one name, whichever way its accents are stored
        name = unicodedata.normalize("NFC", name)
    name = escaped(name[:_AGENT_CHARACTERS]).strip()
    # A column of whole numbers with a gap comes as 1.0, 2.0 and so on.
    if name.endswith(".0") and name[:-2].isdecimal():
        return name[:-2]
    return name if name[:1].isalnum() or (name and not ids.is_code(name)) else f"agent{row:03d}"


def _words(text: str) -> list[str]:
    """Words in lower case, a plural s dropped; a hyphen parts them as a space does."""
    return _drop_plurals(_WORD.findall(text_checks.normalise(text)))


def _drop_plurals(words: list[str]) -> list[str]:
    return [word[:-1] if word[-1] == "s" and len(word) > 3 else word for word in words]


def _singular_and_plural(terms: Iterable[str]) -> set[tuple[str, ...]]:
    """The words of each term, also as a plural spells them: allergies, diagnoses, rashes, GPs."""
    return {tuple(_words(form)) for term in terms for form in (term, _plural(term))}


def _plural(term: str) -> str:
    if re.search("[^aeiou]y$", term):
        return f"{term[:-1]}ies"
    if term.endswith("is"):
        return f"{term[:-2]}es"
    return term + ("es" if re.search("([sxz]|[cs]h)$", term) else "s")


def finder(terms: Collection[tuple[str, ...]]) -> Callable[[list[str]], tuple[str, ...]]:
    """From the words of a text to the first of the terms that occurs, the longest at its place; () without one."""
    lengths = sorted({len(term) for term in terms if term}, reverse=True)
    first_words = {term[0] for term in terms if term}

    def first(words: list[str]) -> tuple[str, ...]:
        return next(
            (
                found
                for start, word in enumerate(words)
                if word in first_words
                for length in lengths
                if (found := tuple(words[start : start + length])) in terms
            ),
            (),
        )

    return first
