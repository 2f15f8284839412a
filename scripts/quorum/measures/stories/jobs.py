"""The words for jobs, and which of them can mean the same job."""

from __future__ import annotations

import re

_PHYSICIANS = (
    r"doctor|physician|\w*surgeon|(?:cardi|radi|ana?esthesi|neur|onc|dermat|gyna?ec|ur|path|ophthalm|endocrin|nephr"
    r"|gastroenter|pulmon|rheumat|ha?emat|immun|neonat|otolaryng)ologist|pa?ediatrician|psychiatrist|obstetrician"
    r"|geriatrician|internist|ana?esthetist|allergist|hospitalist|orthopa?edist|general practitioner"
)
_OTHER_DOCTORS = (
    r"dentist|\w+dontist|veterinarian|vet|optometrist|podiatrist|chiropractor|professor|\w*scientist|researcher"
    r"|\w*physicist|\w*chemist|astronomer|mathematician|(?!techn|cosmet|mix|reflex)\w+ologist"
)
JOBS = (
    rf"nurse practitioner|(?:physician|doctor)(?:'s)? assistant|{_PHYSICIANS}|nurse|midwife|paramedic|\w*therapist"
    "|dieti[tc]ian|nutritionist|hygienist|dentist|veterinarian|pharmacist|psychologist|engineer|mechanic|electrician"
    "|carpenter|pilot|programmer|plumber|firefighter|secretary|receptionist|librarian|hairdresser|housekeeper|teacher"
    "|social worker|flight attendant|lawyer|attorney|barrister|accountant|architect|journalist|detective|chef|baker"
    "|farmer|soldier|police officer|blacksmith|cashier|waiter|waitress|janitor|banker|shopkeeper|barber|maid"
)
_SYNONYMS = (
    "dieti[tc]ian|nutritionist",
    r"\w*therapist|psychologist|counsell?or",
    "programmer|developer|engineer",
    "hairdresser|barber|stylist",
    "housekeeper|maid|cleaner",
    "lawyer|attorney|barrister",
    "waiter|waitress",
    "nurse|nurse practitioner",
    "(?:physician|doctor)(?:'s)? assistant",
    "ana?esthesiologist|ana?esthetist",
)


def is_doctor(profession: str) -> bool:
    """Return whether people with this profession are usually called Dr."""
    return _ends_with(f"{_PHYSICIANS}|{_OTHER_DOCTORS}", profession) and "nurse" not in profession.lower()


def is_same_job(job: str, profession: str) -> bool:
    """Return whether a job is the profession, a synonym, or a broader or narrower term for it."""
    job = job.lower()
    profession = profession.lower()
    if job.endswith(profession) or profession.endswith(job) or (job == "nurse" and job in profession):
        return True
    if job in ("doctor", "physician"):
        return is_doctor(profession)
    if profession in ("doctor", "physician"):
        return _ends_with(_PHYSICIANS, job)
    return any(_ends_with(terms, job) and _ends_with(terms, profession) for terms in _SYNONYMS)


def _ends_with(terms: str, job: str) -> bool:
    return bool(re.search(rf"\b(?:{terms})\Z", job.strip().lower()))
