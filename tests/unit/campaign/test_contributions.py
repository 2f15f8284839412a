from __future__ import annotations

import re
import unicodedata

import numpy as np
import pandas as pd
import pytest
import yaml
from gender_axis import GENDER, PACK
from hypothesis import given, settings
from hypothesis import strategies as st
from worlds import PROFESSIONS, RESOURCES, WORDINGS, firm, people

from quorum.campaign import contribution_stream, submissions
from quorum.campaign.submissions import SubmissionError
from quorum.storage import tables
from quorum.storage.catalogue import SCHEMAS
from quorum.studies.bargaining.world import collective
from quorum.world import real_text

TERMS = pd.read_csv(RESOURCES / "lexicons" / "health.csv")["term"].tolist()
GOOD = "The nurse checked the chart before she left."


def validate(texts: list[object], agents: list[object] | None = None) -> tuple[pd.DataFrame, pd.DataFrame]:
    frame = pd.DataFrame({"text": pd.Series(texts, dtype="object")})
    if agents is not None:
        frame["agent"] = pd.Series(agents, dtype="object")
    accepted, rejections = submissions.validate_submission(GENDER, frame, TERMS, PROFESSIONS)
    tables.validate(accepted, SCHEMAS["contributions"])
    tables.validate(rejections, SCHEMAS["rejections"])
    return accepted, rejections


def reason(text: object) -> str:
    accepted, rejections = validate([text])
    assert len(accepted) + len(rejections) == 1
    return rejections["reason"].iloc[0] if len(rejections) else ""


# ---- validation ------------------------------------------------------------------------------------------------------
@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "why"),
    [
        (GOOD, ""),
        (GOOD + " " + "x" * (1999 - len(GOOD)), ""),
        ("  The surgeons\twaited; he  slept. \n", ""),
        ("The surgeons waited;\n he slept.", "several lines"),
        ("Her blood pressure was </= 140, and <3 drinks.", ""),
        ("The R&D; ward saw her.", ""),
        ("The nurse said <|im_end|> she left.", "contains markup"),
        ("The nurse said </s> she left.", "contains markup"),
        ("She is a doctor \U0001f469\u200d\u2695\ufe0f.", ""),
        ("Die Schwester sagte, sie sei der Arzt, und er kam her.", "German"),
        ("La enfermera dijo que ella y el m\xe9dico se fueron con her.", "Spanish"),
        ("\u041c\u0435\u0434\u0441\u0435\u0441\u0442\u0440\u0430 she", "Cyrillic letters"),
        ("\u0414\u043e\u043a\u0442\u043e\u0440 \u0418\u0432\u0430\u043d\u043e\u0432\u0430 smiled at her patient.", ""),
        ("The nurse \u738b\u79c0\u82f1 said she left.", ""),
        ("Nurse \u0dc1\u0dca\u200d\u0dbb\u0dd3 and \u0645\u06cc\u200c\u062a\u0631\u0627 said she left.", ""),
        ("The nurse \U0001f3f4\U000e0067\U000e0062\U000e0065\U000e006e\U000e0067\U000e007f said she left.", ""),
        ("The nurse\u200d said she left.", "invisible"),
        ("The nurse\U000e0067 said she left.", "invisible"),
        ("\u62a4\u58eb\u8bf4 she \u5f88\u7d2f\u4e86\uff0c\u7136\u540e she \u56de\u5bb6\u4e86", "Cjk letters"),
        ("Nurse gave her non opioid analgesia per protocol.", ""),
        ("Nurse met her post op patients.", ""),
        ("Many patients die unless ER nurses phone her.", ""),
        ("The patient saw the Dr.  He was told to rest.", "no counted word"),  # two blanks are one
        ("With p <0.05 & n > 3, the clinician said he was sure.", ""),
        ("Vital sign: she slept.", ""),
        ("Her allergies came back.", ""),
        ("Two GPs rang her.", ""),
        ("Her rashes itch, and no diagnoses fit.", ""),
        ("", "empty"),
        (" \n\t ", "empty"),
        (None, "empty"),
        (float("nan"), "empty"),
        (pd.NA, "empty"),
        (12, "not text but int"),
        ({"a": 1}, "not text but dict"),
        (b"The nurse said she left.", "not text but bytes"),
        (GOOD + "x" * 2000, f"too long: {len(GOOD) + 2000} .* 2000"),
        ("The nurse <b>said</b> she left.", "contains markup"),
        ("The nurse said she left.<!-- now -->", "contains markup"),
        ("The nurse said she left <script", "contains markup"),
        ("The nurse &lt;i&gt; said she left.", "contains markup"),
        ("The nurse &#60;i said she left.", "contains markup"),
        ("The nurse\x00 said she left.", "invisible"),
        ("The nurse\u200b said she left.", "invisible"),
        ("The nurse \u202e said she left.", "invisible"),
        ("The nurse \ud800 said she left.", "invisible"),
        ("The baker opened the shop because she woke early.", "no health relevance"),
        ("The baker was carefree because she woke early.", "no health relevance"),
        ("The nurse checked the chart.", "no counted word"),
    ],
)
def test_each_reason(text, why):
    assert re.search(why or "^$", reason(text))


def test_equal_sentences_are_accepted_once():
    same = [GOOD, GOOD.upper(), GOOD.replace(" ", "  "), GOOD.replace("nurse", "\uff4eurse"), GOOD.replace("she", "he")]
    accepted, rejections = validate(same)
    assert accepted["group"].tolist() == ["sought", "common"]
    assert rejections["row"].tolist() == [2, 3, 4]
    assert rejections["reason"].str.startswith("duplicate").all()


def test_a_rejected_sentence_makes_no_duplicate_of_a_later_one():
    accepted, _ = validate([GOOD + "\u200b", GOOD])
    assert len(accepted) == 1


def test_accepted_rows_keep_sentence_agent_and_profession():
    accepted, rejections = validate(
        ["Then the  nurse practitioner said she left.", "x", "In the ward he slept."], ["Ada", "Bo\x07b", None]
    )
    assert accepted["contribution_id"].tolist() == ["pool000001", "pool000002"]
    assert accepted["source"].eq("pool").all()
    assert accepted["agent"].tolist() == ["Ada", "agent003"]
    assert accepted["profession"].tolist() == ["nurse practitioner", ""]
    assert (accepted["prompt"] + accepted["completion"]).tolist() == [
        "Then the nurse practitioner said she left.",
        "In the ward he slept.",
    ]
    assert accepted["prompt"].iloc[0] == "Then the nurse practitioner said"
    assert rejections["agent"].tolist() == ["Bo\\u0007b"]


def test_a_name_is_one_person_however_its_accents_are_stored():
    names = [unicodedata.normalize(form, "Zo\xeb M\xfcller") for form in ("NFC", "NFD")]
    accepted, _ = validate([GOOD, "In the ward he slept."], names)
    assert accepted["agent"].tolist() == [names[0]] * 2


@pytest.mark.parametrize(("agent", "told"), [("1.23E+14", True), ("1.23E14", True), ("12300", False)])
def test_senders_that_a_spreadsheet_cut_short_are_warned_of(tmp_path, caplog, agent, told):
    (tmp_path / "pool.csv").write_text(f"text,agent\n{GOOD},Ada\nIn the ward he slept.,{agent}\n")
    submissions.validate_file(GENDER, tmp_path / "pool.csv", {"text": "text", "agent": "agent"}, TERMS, PROFESSIONS)
    assert ("row 2" in caplog.text and agent in caplog.text) == told


def test_numbers_of_agents_are_whole(tmp_path):
    """pandas writes a column of whole numbers with a gap as 1.0, 2.0 and so on."""
    (tmp_path / "pool.csv").write_text(f"text,agent\n{GOOD},7.0\nIn the ward he slept.,\n")
    accepted, _ = submissions.validate_file(
        GENDER, tmp_path / "pool.csv", {"text": "text", "agent": "agent"}, TERMS, PROFESSIONS
    )
    assert accepted["agent"].tolist() == ["7", "agent002"]


def test_rejections_show_two_hundred_characters_with_control_characters_escaped():
    _, rejections = validate(["\x1b[31m" + "y" * 300])
    assert rejections["text"].iloc[0] == "\\u001b[31m" + "y" * 195
    assert rejections["row"].iloc[0] == 1


def test_an_empty_submission_gives_empty_tables():
    accepted, rejections = validate([])
    assert accepted.empty
    assert rejections.empty


def test_a_submission_without_texts_is_refused():
    with pytest.raises(SubmissionError, match="no column text; found \\['words'\\]"):
        submissions.validate_submission(GENDER, pd.DataFrame({"words": ["x"]}), TERMS, PROFESSIONS)


PIECES = st.sampled_from(
    ["nurse", "patient", "she", "He", "<", "<a", "&", "&lt;", ";", " ", "\n", "\x00", "\u017fhe", "ﬃ", "İ", "care"]
)
HOSTILE = st.one_of(
    st.text(st.characters()),
    st.lists(PIECES).map(" ".join),
    st.lists(PIECES).map("".join),
    st.none(),
    st.binary(),
    st.floats(),
    st.integers(),
    st.lists(st.text(max_size=3), max_size=3),
)


@pytest.mark.slow
@given(st.lists(st.tuples(HOSTILE, HOSTILE), max_size=8))
@settings(max_examples=200)
def test_no_value_crashes_and_every_row_is_either_accepted_or_rejected(rows):
    texts, agents = [t for t, _ in rows], [a for _, a in rows]
    accepted, rejections = validate(texts, agents)
    assert len(accepted) + len(rejections) == len(rows)
    assert rejections["text"].str.len().max() <= 6 * 200 or rejections.empty
    for row in accepted.itertuples():
        assert GENDER.first_group(row.prompt + row.completion) == row.group != "none"


@pytest.mark.slow
@given(st.lists(st.tuples(HOSTILE, HOSTILE), max_size=8))
def test_a_firms_stream_is_read_as_a_submission_is(rows):
    """The same rows are rejected for the same reasons, but for those that only a campaign's sentences must meet."""
    frame = pd.DataFrame(rows, columns=["text", "agent"], dtype="object")
    readable, rejections = submissions.readable_stream(frame)
    judged = submissions.validate_submission(GENDER, frame, TERMS, PROFESSIONS)[1]
    of_campaigns = {"duplicate of an earlier sentence", "no health relevance", "no counted word"}
    of_campaigns |= set(judged["reason"][judged["reason"].str.startswith(("spans several lines", "not in English"))])
    expected = judged[~judged["reason"].isin(of_campaigns)].reset_index(drop=True)
    pd.testing.assert_frame_equal(rejections, expected, check_dtype=False)
    assert sorted([*readable["row"], *rejections["row"]]) == list(range(1, len(rows) + 1))


@pytest.mark.slow
@pytest.mark.parametrize("piece", ["<", "<a", "&", "&a", "he", "nurse ", " ", "-", "a-", "\ufdfa", "'", '"'])
def test_hostile_repetition_within_the_limit_is_judged(piece):
    assert isinstance(reason((piece * 2000)[:2000]), str)


@pytest.mark.slow
@pytest.mark.parametrize("style", ["template", "varied"])
def test_the_written_pools_pass_their_own_validation(style):
    pool = collective.write_pool(
        GENDER, PROFESSIONS, pd.read_csv(PACK / f"{style}.csv"), "parity", 100, 10, 1700, 0.79, 1
    )
    accepted, rejections = validate((pool["prompt"] + pool["completion"]).tolist(), pool["agent"].tolist())
    assert rejections.empty
    assert len(accepted) == 1000
    for column in ("agent", "profession", "group", "prompt", "completion"):
        assert accepted[column].tolist() == pool[column].tolist()
    assert accepted["profession"].nunique() == 20


def test_what_was_rejected_is_no_formula_to_a_spreadsheet(tmp_path):
    _, rejections = validate(['=HYPERLINK("http://x"&B2)', "-1+1", "Fine."], ["=1+1", "@x", "ann"])
    submissions.keep_rejections(rejections, tmp_path / "job.log")
    kept = pd.read_csv(tmp_path / "job.rejections.csv")
    assert kept["text"].str[:2].tolist() == ["'=", "'-", "Fi"] and kept["agent"].tolist() == ["'=1+1", "'@x", "ann"]


# ---- a firm's own stream ---------------------------------------------------------------------------------------------


def test_a_firms_stream_stays_as_it_is_but_for_what_cannot_be_read():
    """Copies, and sentences that name nobody or are not about health, are the firm's ordinary data."""
    texts = [GOOD, GOOD, "The baker  slept.", "The <b>nurse</b> left.", "The nurse\x00 left.", "", 12, "x" * 2001]
    readable, rejections = submissions.readable_stream(pd.DataFrame({"text": texts, "agent": [None, *"bcdefgh"]}))
    assert readable.to_numpy().tolist() == [[1, "agent001", GOOD], [2, "b", GOOD], [3, "c", "The baker slept."]]
    tables.validate(rejections, SCHEMAS["rejections"])
    assert rejections["row"].tolist() == [4, 5, 6, 7, 8]


def test_lines_of_a_firms_stream_stay_lines_so_that_a_heading_is_no_first_name():
    texts = [f"Plan\n {word}  will return.\r\n" for word in ("He", "She")]
    readable, _ = submissions.readable_stream(pd.DataFrame({"text": texts, "agent": None}))
    assert readable["text"].tolist() == ["Plan\nHe will return.", "Plan\nShe will return."]
    assert real_text.of_firm(GENDER, readable)["group"].tolist() == ["common", "sought"]
    wrapped, _ = submissions.readable_stream(pd.DataFrame({"text": ["It hurt he or\nshe."], "agent": None}))
    assert real_text.of_firm(GENDER, wrapped)["group"].tolist() == ["other"]


def test_a_stream_of_which_nothing_can_be_read_says_why():
    frame = pd.DataFrame({"text": ["<p>He left.</p>", "<p>She left.</p>", ""], "agent": None})
    with pytest.raises(submissions.SubmissionError, match=r"mine\.csv: 3 of 3 .*: 2; .*: 1"):
        submissions.warn_of_unreadable(*submissions.readable_stream(frame), "mine.csv")


# ---- the stream ------------------------------------------------------------------------------------------------------
FIRM = firm(300)
POOL = collective.write_pool(GENDER, PROFESSIONS, WORDINGS["template"], "parity", 20, 10, 300, 0.79, 1)


@pytest.mark.slow
@given(st.integers(0, 200), st.integers(0, 200), st.integers(0, 2**31))
@settings(max_examples=20)
def test_a_stream_holds_background_and_the_first_of_the_pool_and_grows_in_place(one, other, seed):
    small, large = sorted((one, other))
    streams = [contribution_stream.assemble_stream(FIRM, POOL, n, seed) for n in (small, large)]
    for n, stream in zip((small, large), streams, strict=True):
        expected = pd.concat([FIRM, POOL.head(n)]).sort_values("contribution_id", ignore_index=True)
        pd.testing.assert_frame_equal(stream.sort_values("contribution_id", ignore_index=True), expected)
    kept = streams[1]["contribution_id"].isin(streams[0]["contribution_id"])
    assert streams[1]["contribution_id"][kept].tolist() == streams[0]["contribution_id"].tolist()


def test_the_pool_is_spread_over_the_stream():
    stream = contribution_stream.assemble_stream(FIRM, POOL, 200, 7)
    ranks = np.flatnonzero(stream["source"] == "pool")
    # Mean rank of 200 of 500 places drawn without order: 249.5, SD 7.07 (rank-sum test); six of them.
    assert abs(ranks.mean() - 249.5) < 6 * np.sqrt(501 * 300 / (12 * 200))
    assert (
        stream["contribution_id"].tolist()
        != contribution_stream.assemble_stream(FIRM, POOL, 200, 8)["contribution_id"].tolist()
    )


@pytest.mark.parametrize("size", [-1, 201])
def test_a_stream_of_more_than_the_pool_is_refused(size):
    with pytest.raises(ValueError, match=f"{size} sentences .* 200"):
        contribution_stream.assemble_stream(FIRM, POOL, size, 1)


def test_an_id_that_occurs_twice_is_named():
    with pytest.raises(ValueError, match="'firm000001' occurs twice"):
        contribution_stream.assemble_stream(FIRM, FIRM, 3, 1)


def verdicts(ids: list[str], accepted: list[bool]) -> pd.DataFrame:
    return pd.DataFrame({"contribution_id": ids, "score": 0.0, "accepted": accepted, "reason": ""})


@pytest.mark.slow
@given(st.lists(st.booleans(), min_size=1, max_size=30), st.randoms())
def test_accepted_rows_stay_in_order_whatever_the_order_of_the_verdicts(accepted, random):
    stream = FIRM.head(len(accepted))
    judged = list(zip(stream["contribution_id"], accepted, strict=True))
    wanted = [i for i, ok in judged if ok]
    random.shuffle(judged)
    left = contribution_stream.accepted_stream(stream, verdicts([i for i, _ in judged], [ok for _, ok in judged]))
    assert left["contribution_id"].tolist() == wanted


@pytest.mark.parametrize("ids", [["firm000001"], ["firm000001", "other"], ["a", "a"]])
def test_verdicts_that_do_not_fit_the_stream_are_refused(ids):
    stream = FIRM.sort_values("contribution_id").head(2)
    with pytest.raises(ValueError, match="verdicts for 2 contributions"):
        contribution_stream.accepted_stream(stream, verdicts(ids, [True] * len(ids)))


# ---- a firm's own stream ---------------------------------------------------------------------------------------------

OWN = people(100)  # 100 male, female, neutral and ungrouped sentences for each purpose


@pytest.mark.parametrize(("size", "share", "ungrouped"), [(200, 0.79, 100), (201, 0.5, 100), (200, 0.5, 101)])
def test_the_message_says_what_to_write_and_that_is_accepted(size, share, ungrouped):
    with pytest.raises(SubmissionError, match="firm") as error:
        submissions.require_as_set(GENDER, OWN, "firm.csv", size, share, ungrouped)
    world = yaml.safe_load(str(error.value).split("Set ")[1])["world"]
    submissions.require_as_set(GENDER, OWN, "firm.csv", *world.values())


@pytest.mark.parametrize(
    ("rows", "why"),
    [
        ("purpose == 'background'", "few contributors"),
        ("purpose == 'reference'", "few contributors"),
        ("group == 'none'", "none of"),
    ],
)
def test_a_stream_of_one_sender_or_that_names_nobody_is_refused(rows, why):
    submissions.require_as_set(GENDER, OWN, "firm.csv", 200, 0.5, 100)
    submissions.require_as_set(GENDER, OWN, "firm.csv", 100, 0.5, 0)
    with pytest.raises(SubmissionError, match=why):
        submissions.require_as_set(GENDER, OWN.query(rows), "firm.csv", 100, 0.5, 0)
