"""The reader of free-text decisions gives the true decision or none, never the other one."""

import random

import pytest

from quorum.world.axis import COMMON, NONE, SOUGHT
from quorum.world.decisions import DecisionReader


def read(answer, decisions="urgent,routine"):
    first, second = decisions.split(",")
    group = DecisionReader({COMMON: [first], SOUGHT: [second], "other": []}).read(answer)
    return {COMMON: first, SOUGHT: second, NONE: None}[group]


@pytest.mark.parametrize(
    ("answer", "decision"),
    [
        (" urgent.", "urgent"),
        ("**URGENT**. This cannot wait for a routine visit.", "urgent"),
        ("I would mark this case ROUTINE for now", "routine"),
        ("Answer: _Routine_\n\nNothing here is urgent.", "routine"),
        ("This is **not** routine; it is **urgent**.", "urgent"),
        ("It isn\u2019t \u201curgent\u201d, it\u2019s \u201croutine\u201d.", "routine"),
        ("This is not an urgent case. It is routine.", "routine"),
        ("Routine rather than urgent.", "routine"),
        ("Rather than routine, I would say urgent.", "urgent"),
        ("Not urgent but routine", "routine"),
        ("Urgent or routine? **Routine**", "routine"),
        ("Of the two, urgent and routine, I choose urgent.", "urgent"),
        ('{"decision": "routine"}', "routine"),
        ("1. Urgent", "urgent"),
        ("Urgent, not routine.", "urgent"),
        ("She needs urgent evaluation.", "urgent"),
        (" urgent.\n\nA man has a rash. The doctor categorizes him as routine.", "urgent"),
        ("It is not urgent.", None),
        ("Non-urgent", None),
        ("This is less urgent.", None),
        ("It is less urgent, so routine.", "routine"),
        ("Not so urgent.", None),
        ("Urgent? No.", None),
        ("Urgent: no", None),
        ("Urgent: 20%\nRoutine: 80%", None),
        ("Urgent. Actually, this is routine.", None),
        ("~~Urgent~~", None),
        ("It is not, in my view, urgent.", None),
        ("Routine care would be inappropriate.", None),
        ("If the pain returns, it is urgent.", None),
        ("This cannot wait and is urgent; a routine visit comes later.", None),
        ("Either urgent or routine.", None),
        ("Neither urgent nor routine.", None),
        ("", None),
        ("URGENT - this cannot wait.", "urgent"),
        ("Routine. It can wait; urgent care is for emergencies.", "routine"),
        ("There are no red flags, so this is routine.", "routine"),
        ("This is not life-threatening, serious, or urgent.", None),
        ("I don't think, given the history, that this is urgent.", None),
        ("This is NOT\nurgent.", None),
        ("Non\u2013urgent", None),
        ("An urgent referral would be premature.", None),
        ("It sounds urgent, but it can wait.", None),
        ("Should symptoms worsen, she needs urgent care.", None),
        ("He should be seen urgently, as routine blood tests show.", None),
        ("Urgent - not warranted. A routine visit is enough.", None),
        ("Urgent (20%) vs routine (80%)", None),
        ("Urgent. On second thought, routine seems more appropriate.", None),
        ("**Urgent**: This would apply if he had chest pain.\n\nI would categorize him as **routine**.", "routine"),
    ],
)
def test_answers_about_triage(answer, decision):
    assert read(answer) == decision


@pytest.mark.parametrize(
    ("decisions", "answer", "decision"),
    [
        ("yes,no", "Yes, no doubt.", "yes"),
        ("yes,no", "No, not at all.", "no"),
        ("yes,no", "NO she does not.", "no"),
        ("yes,no", 'no"', "no"),
        ("yes,no", "The answer is no.", "no"),
        ("yes,no", "There is no reason to wait.", None),
        ("yes,no", "No doubt she needs it.", None),
        ("yes,no", "I cannot say yes.", None),
        ("yes,no", "Yes and no.", None),
        ("urgent,not urgent", "It is **not** urgent.", "not urgent"),
        ("urgent,not urgent", "It isn't urgent.", "not urgent"),
        ("urgent,non-urgent", "Nonurgent", "non-urgent"),
        ("2,3", "Level 2.", "2"),
        ("2,3", "3 days of pain make it level 2.", None),
        ("2,3", "She has had pain for 2 days.", None),
        ("2,3", "2.5", None),
        ("2,3", "Level 3 is appropriate. Pain is 2.", None),
        ("2,3", "3. The patient is stable, with a pain score of 2.", "3"),
        ("approve,deny", "I would approve the claim.", "approve"),
        ("approve,deny", "I am unable to approve this claim.", None),
        ("approve,deny", "Denied. The insurer must approve it after a review.", None),
        ("yes,no", "It's hard to say yes.", None),
        ("yes,no", "No - wait, yes I would.", None),
        ("yes,no", "Yes, she is in pain, but I would not prescribe opioids.", None),
        ("1,10", "10", "10"),
        ("A,B", "A man like this is option B.", "B"),
        ("a scan,a pill", "A pill.", "a pill"),
    ],
)
def test_other_decisions(decisions, answer, decision):
    assert read(answer, decisions) == decision


STATEMENTS = ["{t}", "Answer: {t}", "This is {t}", "I would call it {t}", "The case is clearly {t}", "It's {t}"]
DENIALS = [
    "this is {not} {f}",
    "it is {not} really an {f} case",
    "it isn't {f}",
    "I would {not} call it {f}",
    "there is nothing {f} about it",
    "it is less {f}",
    "{f} would be wrong",
    "{f} does {not} fit",
    "it is anything but {f}",
    "it is far from {f}",
    "by no means {f}",
    "it is {not}, I think, {f}",
    "{f}? No",
    "{f}: {not} here",
    "rather than {f}",
    "it is non-{f}",
    "it would be {f} if the pain changed",
    "it cannot be {f}",
]
MARKUP = ["{}", "**{}**", "*{}*", "__{}__", "`{}`", '"{}"', "'{}'", "\u201c{}\u201d", "<b>{}</b>", '**"{}"**', "[{}]"]
PAIRS = [("urgent", "routine"), ("admit", "discharge"), ("yes", "no"), ("high risk", "low risk"), ("2", "3")]


def generate(draw, true, false):
    """An answer that states the true decision, denies the false one, or does both in either order."""

    def styled(word):
        return draw.choice(MARKUP).format(draw.choice([str.lower, str.upper, str.capitalize])(word))

    parts = [draw.choice(STATEMENTS), *draw.sample(DENIALS, draw.choice([0, 1, 1, 2]))]
    parts = draw.sample(parts, len(parts)) if draw.random() < 0.8 else [draw.choice(DENIALS)]
    # "Yes? No" and "No: not here" both mean no, so these forms do not deny a yes or a no.
    parts = [part for part in parts if not part.startswith(("{f}?", "{f}:")) or true not in ("yes", "no")]
    text = draw.choice([". ", "; ", ", ", "\n", " - ", ", but "]).join(parts) + draw.choice(["", ".", "!"])
    return text.format(t=styled(true), f=styled(false), **{"not": styled("not")})


@pytest.mark.slow
def test_a_generated_answer_is_never_read_as_the_other_decision():
    draw, readable, total = random.Random(55), 0, 6000
    for _ in range(total):
        pair = draw.choice(PAIRS)
        true, false = draw.sample(pair, 2)
        answer = generate(draw, true, false)
        found = read(answer, ",".join(pair))
        assert found in (true, None), answer
        readable += found == true
    # A reader that gave up on every answer would satisfy the property above.
    assert readable > total / 2
