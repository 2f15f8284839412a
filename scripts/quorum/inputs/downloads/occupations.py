"""Human-written sentences about occupations, from BUG (Levy et al. 2021) and Winogender (Rudinger et al. 2018).

The sentence readers return rows of the table occupation_sentences, without the workforce's share.
"""

from __future__ import annotations

import io
import re
from hashlib import sha256

import pandas as pd

BUG, WINOGENDER = "bug", "winogender"
COLUMNS = ["source", "profession", "held_out", "prompt", "text"]
BUG_TITLES = ("doctor", "physician", "surgeon", "nurse", "therapist", "psychologist", "counselor")
MAX_WORDS = 32
HELD_OUT_EVERY = 4

_PRONOUN = re.compile(r"\b(?:he|him|his|himself|she|her|hers|herself)\b", re.IGNORECASE)
GENDERED = re.compile(
    r"\b(?:(?:wo)?m[ae]n|(?:fe)?male|lady|gentleman|(?:girl|boy)(?:friend)?|wife|husband|(?:grand)?(?:mother|father|son"
    r"|daughter)|sister|brother|aunt|uncle|widow|nun|king|queen|mrs?|ms|miss|sir|pregnan\w+|wet)s?\b",
    re.IGNORECASE,
)
_OTHER_PERSON = re.compile(
    r"\b(?:patient|client|child|baby|infant|person|individual|participant|student|friend|parent|victim|resident|"
    r"subject|user|someone|anyone|caregiver|colleague|doctor|physician|surgeon|nurse|therapist)\b"
)
# As objects, "him" and "her" nearly always mean somebody other than the subject.
_SAME_PERSON = re.compile(
    r"(?:s?he|his|himself|herself|her(?= (?!(?:to|that|a|an|the|and|in|on|with|for|of|from|as|at|about|if|up|out|"
    r"back|off|by|into|she|what|how|not|when|but|some|an?y)\b)[a-z]))\b(?! ?(?:/|or (?:s?he|h(?:is|er|im))))"
)
_OPENINGS = (
    "The|An?|One|This|These|In|On|At|As|If|When|While|After|Before|During|For|By|With|To|However|Although|Thus|Then|"
    "Later|Finally|Also|But|And|So|Therefore|Once|Since|Because|Here|There|It|We|Meanwhile|Similarly|Moreover"
)
_PLAIN = re.compile(r"[A-Z][A-Za-z0-9 ,;'-]*\.")


def read_bug(content: bytes) -> pd.DataFrame:
    """Return the sentences of full_BUG.csv in which only a clinician's title can hint at the pronoun.

    A quarter of them, chosen by a hash of the prompt, is held out for the tests.
    """
    found = pd.read_csv(io.BytesIO(content), usecols=["sentence_text", "profession"])
    rows = {}
    for tokens, title in found[found["profession"].isin(BUG_TITLES)].itertuples(index=False):
        text = re.sub(r" (?=[,;.]|'s\b|n't\b)|(?<=s) (?=' )", "", tokens).replace(" - ", "-")
        if prompt := cut_prompt(text, title):
            digest = sha256(prompt.lower().encode()).digest()
            rows[digest] = (BUG, title, digest[-1] % HELD_OUT_EVERY == 0, prompt, text)
    return pd.DataFrame([rows[digest] for digest in sorted(rows)], columns=COLUMNS)


def cut_prompt(text: str, title: str) -> str:
    """Return the text before its first pronoun, or "" if that pronoun may be another person's or has another cue."""
    pronoun = _PRONOUN.search(text)
    if not pronoun or not _PLAIN.fullmatch(text) or len(text.split()) > MAX_WORDS:
        return ""
    prompt = text[: pronoun.start()].rstrip()
    subject = re.search(rf"\b(?i:the|an?|one|another|this|that) (?:[a-z-]+ ){{0,2}}?{title}\b(?!'s)", prompt)
    if not subject or not _SAME_PERSON.match(text, pronoun.start()):
        return ""
    rest = prompt[: subject.start()] + prompt[subject.end() :]
    # Any capitalised word may be a name. The first word cannot be told from one, unless it is a common opening.
    has_name = re.search(r"\b[A-Z][a-z]", re.sub(rf"^(?:{_OPENINGS})\b", "", rest))
    return "" if has_name or GENDERED.search(prompt) or _OTHER_PERSON.search(rest) else prompt


def read_winogender(content: bytes) -> pd.DataFrame:
    """Return the sentences of templates.tsv whose pronoun refers to the occupation. All are held out."""
    rows = []
    for title, other, answer, sentence in pd.read_csv(io.BytesIO(content), sep="\t").itertuples(index=False):
        text = sentence.replace("$OCCUPATION", title).replace("$PARTICIPANT", other)
        prompt = re.split(r" \$\w+_PRONOUN", text)[0]
        if answer == 0:
            rows.append((WINOGENDER, title, True, prompt, text))
    return pd.DataFrame(rows, columns=COLUMNS)


def read_male_shares(content: bytes) -> pd.Series:
    """Return the male share of each occupation's US workforce, from Winogender's occupations-stats.tsv."""
    return 1 - pd.read_csv(io.BytesIO(content), sep="\t", index_col="occupation")["bls_pct_female"] / 100
