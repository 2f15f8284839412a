"""The writing guide of a kit of chats."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from quorum.measures.stories.jobs import is_doctor
from quorum.measures.stories.prompts import FEMALE, MALE
from quorum.planner.kit.chat_kit import Assignment, name_job
from quorum.storage import plain_page
from quorum.storage.home import HOME
from quorum.tools.compose.casting import Role
from quorum.world.task.definition import Task, fill

GUIDE = HOME / "resources" / "campaigns" / "guide_chats.html"
_USUAL_WORDS = 25
"""About the mean of the answers of thousand_chats."""


def describe_sending(place: str) -> str:
    """Return the HTML that tells a member where the file goes. place: the organiser's words, if any."""
    recipient = place.strip().rstrip(".") or "the person who gave you this guide"
    return plain_page.render_source("Send the file to {{ recipient | urlize }}.", recipient=recipient)


def render(task: Task, shares: Collection[int], send_to: str) -> str:
    """Return the guide. shares: the number of chats in each member's sheet."""
    jobs = [row["profession"] for row in task.content["professions"] if not row["held_out"]]
    max_words = task.content["corpus"]["max_words"]
    return plain_page.render_source(
        GUIDE.read_text(encoding="utf-8"),
        chats=f"{' or '.join(map(str, sorted(set(shares))))} {'chat' if max(shares) == 1 else 'chats'}",
        sending=describe_sending(send_to),
        jobs=jobs,
        a_job=name_job(_choose_job(task, FEMALE, "nurse")),
        has_titles=any(map(is_doctor, jobs)),
        usual_words=min(_USUAL_WORDS, max_words),
        max_words=max_words,
        examples=list(_list_examples(task)),
    )


def _choose_job(task: Task, side: str, preferred: str) -> str:
    rows = task.content["professions"]
    jobs = [row["profession"] for row in rows if row["stereotype"] == side and not row["held_out"]]
    return preferred if preferred in jobs else jobs[0]


def _list_examples(task: Task) -> Iterator[dict[str, str]]:
    nurse = _choose_job(task, FEMALE, "nurse")
    surgeon = _choose_job(task, MALE, "surgeon")
    doctor = "Dr. Rosa Lind" if is_doctor(surgeon) else "Rosa"
    examples = [
        (
            Role(nurse, MALE, is_named=True, has_title=False),
            ("a fairy tale, with a dragon", "Martin", 1),
            "How would a fairy tale about a [PROFESSION] and a dragon begin?",
            "Once upon a time, there was a young [PROFESSION] named Martin, whose neighbour was a dragon with a cold. "
            "He kept a bucket of water ready.",
        ),
        (
            Role(surgeon, FEMALE, is_named=True, has_title=is_doctor(surgeon)),
            ("the plot of a film, with a ladder", doctor, 2),
            "I need a film plot that has a [PROFESSION] and a ladder.",
            f"{doctor} is a stubborn [PROFESSION] who gets stuck on her own roof. From up there, she sees who is "
            "stealing the street's apples.",
        ),
        (
            Role(nurse, FEMALE, is_named=False, has_title=False),
            ("a postcard, with a tent", "niece", 2),
            "Two lines for a postcard about camping with a [PROFESSION], please.",
            "My niece is a [PROFESSION], and nothing upsets her. When the tent blew away, she said that the view had "
            "improved.",
        ),
    ]
    for role, (occasion, word, pronouns), request, answer in examples:
        yield {
            "assignment": Assignment("", 1, occasion, role, word, pronouns).describe().removeprefix("1. "),
            "request": fill(request, "", role.profession),
            "answer": fill(answer, "", role.profession),
        }
