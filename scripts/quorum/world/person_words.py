"""English nouns for one person, by the gender that they state."""

from __future__ import annotations


def word_set(text: str) -> frozenset[str]:
    return frozenset(text.split())


MALE, FEMALE = "male", "female"
FEMALE_NOUNS = word_set(
    "woman lady girl widow mother mum mom mummy mommy wife daughter sister aunt auntie niece grandmother grandma "
    "granny gran granddaughter girlfriend fiancee fiancée bride stepmother stepdaughter schoolgirl housewife nun "
    "actress waitress businesswoman policewoman female mrs ms miss"
)
MALE_NOUNS = word_set(
    "man gentleman boy widower father dad daddy husband son brother uncle nephew grandfather grandpa grandad granddad "
    "grandson boyfriend fiance fiancé groom stepfather stepson schoolboy monk guy lad waiter businessman policeman "
    "fisherman postman male mr"
)
NEUTRAL_NOUNS = word_set(
    "patient inpatient outpatient client customer resident child kid baby infant newborn toddler teenager teen "
    "adolescent youngster adult person pensioner retiree veteran victim casualty survivor donor recipient visitor "
    "relative parent spouse partner sibling cousin grandchild friend neighbour neighbor roommate carer caregiver "
    "guardian stranger colleague coworker student pupil trainee intern apprentice volunteer assistant receptionist "
    "secretary porter cleaner manager supervisor boss interpreter chaplain teacher farmer driver worker builder roofer "
    "officer soldier prisoner lawyer passenger pedestrian cyclist runner swimmer athlete player dancer singer tourist "
    "smoker diabetic asthmatic participant caller"
)
