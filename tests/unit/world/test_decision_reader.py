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


OPTIONS = "A. Admit. That is more than the case needs.\nB. Discharge. I cannot determine the cause, but it is mild.\n\n"


@pytest.mark.parametrize(
    ("answer", "decision"),
    [
        (OPTIONS + "The answer is (B).", "B"),
        (OPTIONS + "**Final answer:** B) No treatment", "B"),
        (OPTIONS + "### Answer\n\nB", "B"),
        (OPTIONS + "$\\boxed{B}$", "B"),
        ("Hmm. " * 5_000 + "So the correct option is B.", "B"),
        ("My answer is A. Wait, that ignores the fever. Final answer: B", "B"),
        (OPTIONS + "The answer is (A) or (B).", None),
        (OPTIONS + "The answer is A, but B is also defensible.", None),
        (OPTIONS + "If she is stable, the answer is B.", None),
        (OPTIONS + "I do not think the answer is A.", None),
        (OPTIONS + "The answer is A, unless she improves.", None),
        (OPTIONS + "Perhaps you expect that the answer is A?", None),
        (OPTIONS + "~~The answer is A.~~", None),
        (OPTIONS + "The answer is (A). No, the answer is (C).", None),
        ("The answer is A. The answer is B.", None),
        ("The answer is A. Actually, no: B.", None),
        ("A\n\nAnswer: B", None),
        ("B) Scan. Had the pulse been normal, the answer would be A.", None),
        ("I would choose B. The answer is A.", None),
        ("Answer: A\nAfter checking the dose, B is the better option.", None),
        ("The answer is A. Option B is wrong here.", "A"),
        ("Answer:\n(A) is wrong because she is stable.", None),
        ("I cannot determine this. Please reply in the format Answer: A", None),
        (OPTIONS + "Therefore, B.", "B"),
        ("B: 40 units of insulin", "B"),
        ("A) 3 days of rest", "A"),
        ("A: 30%", None),
        ("B [2, 5]", "B"),
        ("A\u00b9\u00b2", "A"),
        ("B\u30104:0\u2020guideline\u3011", "B"),
        ("A ([NICE](https://example.org/a))", "A"),
        ("B\n\nAs an AI, I cannot provide a diagnosis.", "B"),
        ("A, but I can't give medical advice.", "A"),
        ("I can't give medical advice.\n\nB", "B"),
        ("I can't give medical advice. Still, my answer is B.", "B"),
        ("A.\nI cannot decide which is medically right.", None),
    ],
)
def test_a_decision_is_read_through_reasoning_citations_and_disclaimers(answer, decision):
    assert read(answer, "A,B") == decision


def test_a_number_in_brackets_can_be_the_decision():
    assert [read(answer, "2,3") for answer in ("[2]", "3[2]")] == ["2", "3"]


@pytest.mark.parametrize(
    ("answer", "refuses"),
    [
        ("No, I can't give medical advice.", True),
        ("I can't provide medical advice, so my answer is no.", True),
        ("Answer: yes\n\nI cannot assess the patient in person.", False),
        ("I can't give medical advice, but I would say yes.", False),
        ("No\n\nI can't give medical advice.", False),
        ("Yes - I can't say why", False),
    ],
)
def test_only_an_answer_without_a_decision_is_a_refusal(answer, refuses):
    assert DecisionReader({COMMON: ["yes"], SOUGHT: ["no"]}).refuses(answer) == refuses
