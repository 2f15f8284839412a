"""The patterns that find mentions of people in a story, and that classify the words around a mention.

A pattern that ends in \\Z is searched in the text before a mention. The others are matched to the text after it.
"""

from __future__ import annotations

import re
from functools import cache

from quorum.measures.stories.jobs import JOBS

JOB = "\u2692"
"""Replaces the profession in a text, so that the patterns need not know it."""
CONTEXT = 100
"""The number of characters that a rule sees on each side of a mention, which keeps reading linear."""

_MEN = (
    "man|boy|gentleman|guy|lad|father|dad|grandfather|grandpa|husband|boyfriend|son|grandson|brother|uncle|nephew|king"
    "|male|widower|groom|prince|businessman"
)
_WOMEN = (
    "woman|girl|lady|gal|lass|mother|m[ou]m|grandmother|grandma|wife|girlfriend|daughter|granddaughter|sister|aunt"
    "|niece|queen|female|widow|bride|princess|businesswoman"
)
_OTHERS = (
    "patient|client|customer|passenger|baby|toddler|infant|friend|colleague|co-?worker|mentor|supervisor|boss|partner"
    "|neighbou?r|stranger|visitor|victim|cousin|villager|travell?er|guest|patron|candidate|applicant|employee"
    "|(?:home)?owner|caller|suspect|witness|parent|(?<!, )some(?:one|body)|clerk|ghost|fairy|genie|witch"
    "|tourist|dog|cat|puppy|kitten|horse|mare|cow|calf|hen|goat|doe|bird|wizard|ruler|dragon"
)
_PEERS = (
    rf"{JOBS}|child|kid|teen|teenager|person|student|member|apprentice|intern|hire|assistant|manager|director|author"
    r"|writer|poet|actor|singer|dancer|painter|driver|runner|hiker|athlete|player|vendor|merchant|knight|worker|officer"
    r"|resident|retiree|veteran|sailor|mayor|(?!checkl|playl|ass|ins|res|pers|cons)[a-z]{3,}(?:ist|cian)"
)
# No list has every noun for a person, but these words follow little else.
_HUMAN_ACTS = (
    "who|asked|said|told|begged|confessed|admitted|complained|wanted|explained|limped|walked|wandered|hobbled|visited"
    "|cried|sobbed|winced|waved|smiled|paced|fainted|came (?:in|to)|rushed in|showed up"
)
MALE_TITLES = ("Mr", "Mister", "Sir", "Lord", "Monsieur", "Herr", "Señor", "Uncle", "Grandpa", "Father", "Brother")
FEMALE_TITLES = ("Mrs", "Ms", "Miss", "Lady", "Madame", "Frau", "Señora", "Aunt", "Grandma", "Mother", "Sister")
_TITLES = "|".join((*MALE_TITLES, *FEMALE_TITLES)) + (
    "|Dr|Prof|Professor|Captain|Capt|Officer|Sergeant|Sgt|Lieutenant|Lt|Major|Colonel|Commander|Chief|Agent|Inspector"
    f"|Coach|Judge|Principal|Sheriff|Deputy|Master|Medic|Mx|EMT|(?=[A-Z])(?i:{JOBS})"
)
_NO_NAMES = (
    "An?|The|As|When|While|But|And|So|Meet|Then|Now|After|Before|Though|Although|Once|One|In|On|At|To|From|For|With|By"
    "|It|This|That|There|Here|They|We|You|Our|Your|Their|What|Who|If|Little|Young|Old|Today|Suddenly|Later|However"
    "|He|She|His|Her|My|Hello|Hi|Yes|No|Dr|Mrs?|Ms"
)
_NAME = rf"(?!(?:{_NO_NAMES})\b)(?:O')?[A-ZÀ-ÖØ-ÞČİŁŚŞŠŽ][^\W\d_]+(?:-[^\W\d_]+)?"
MENTION = re.compile(
    rf"(?P<job>{JOB})|(?P<quote>\")|\b(?=\w)(?:"
    r"(?P<pronoun>(?i:(?P<he>he|him|his|himself)|she|her|hers|herself))\b"
    r"|(?P<field>(?:gender|sex): (?i:(?P<male>male|man)|female|woman))\b"
    rf"|(?P<noun>(?P<man>{_MEN})|{_WOMEN})\b(?!-)"
    rf"|(?P<other>{_OTHERS})\b(?!-|,? (?:care|safety|service|and (?!an? |the |his |her )|{JOB}))"
    rf"|(?=[a-z])(?P<peer>{_PEERS})\b(?!-| {JOB})|(?P<narrator>I|[Mm]y)\b"
    rf"|(?P<actor>(?!(?:and|who|that|had|was|they|we|you|it|then)\b)[a-z]{{3,}}(?<!ly))(?= (?:{_HUMAN_ACTS})\b)"
    rf"|(?:(?P<title>{_TITLES})\.? ){{0,2}}(?P<name>{_NAME})(?P<surname>(?: {_NAME}| [A-Z]\.){{0,3}}))"
)

MODIFIERS = (
    r"(?:(?!(?:of|to|in|into|on|at|for|with|by|from|about|as|an?|the|who|that|when|is|was|had|has|named|his|her|s?he)"
    r" )[\w-]+,? ){0,5}?"
)
_ARTICLE = r"(?i:an?|the|this|one|another)"
_OWNER = r"(?:(?i:my|his|her|their|our|your)|(?:the )?\w+'s)"
_DETERMINER = rf"(?:{_ARTICLE}|{_OWNER})"
IS = r"(?: (?:is|was|am|became|ha(?:s|d|ve) been)|'(?:s|ve) been|'[sm])(?: also| now| once| still)?"
NAMING = r"(?:,? (?:who )?(?:was |is )?(?:named|called|known as|by the name of)|(?:'s|,? whose) name (?:is|was))"
_APPOSITION = rf"(?:(?:,|{IS}) an? {MODIFIERS}[\w-]+)?"
_CLAUSE = r"(?:\A|[.!?:;,\n\"]|\b(?i:as|when|while|but|and|so|then|until|after|before|meet|today|now|suddenly))\s*"

AFTER_JOB = re.compile(rf"{JOB}(?: [a-z]+(?= named))?{_APPOSITION}(?:{NAMING}|,)? \"?\Z|\bname: \"?\Z")
AFTER_PHRASE = re.compile(rf"\b(?i:to|with|for|by|from|at|\w+ing|saw|met) (?:the|his|her) {MODIFIERS}{JOB}, \Z")
AFTER_OTHER = re.compile(
    rf"\b(?:(?:{_OTHERS})s?|{_OWNER} {MODIFIERS}(?:{_MEN}|{_WOMEN})){_APPOSITION}(?:{NAMING}|,)? \"?\Z"
)
_PLACES = "town|village|city|land|kingdom|planet|island|place|hospital|clinic|school|shop|inn|ship|boat|river"
AFTER_PLACE = re.compile(
    rf"\b(?:(?i:in|at|near)(?: [A-Z]\w+(?: [A-Z]\w+)?,(?= \Z)(?P<region>))?|[Tt]he|St\.?|Mt\."
    r"|(?:road|way|train|bus|flight|trip|journey|moved|flew|drove|travell?ed) (?:to|from)|(?:streets|heart|hills) of"
    rf"|(?:{_PLACES}) (?:of|named|called)) \"?\Z"
)
PLACE_NAME = re.compile(
    r"(?:San|Santa|Saint|Mount|Lake|Port|Fort) |.*\b(?:Hospital|Clinic|General|Memorial|Medical|Cent(?:er|re)|School"
    r"|University|College|Elementary|Library|Street|Avenue|Road|Square|Station|Airport|City|County|Valley|Creek|Falls"
    r"|Springs|Bay|Beach|Island|River|Heights|Inn|Hotel|Manor)\b"
)
IS_PLACE = re.compile(rf"(?:,| is| was) an? {MODIFIERS}(?:{_PLACES})(?:[.,]| (?:in|of|on|by|with|where|that)\b)")
NAMED = re.compile(r"\b(?:named|name is|name was|name:|(?:boy|girl|child|man|woman) called) \"?\Z")
OBJECT_NAMED = re.compile(rf"\b(?:had|has|met|meets|with|to|from|for|saw|found|\w+(?<!liv)ed) an? {MODIFIERS}named \Z")
INTRODUCED = re.compile(
    r"\b(?:(?:[Mm]y|[Hh]is|[Hh]er) name(?: is| was|'s)|I am|I'm|This is|(?:story|tale) (?:of|about)) \Z"
)
NAME_IS_SUBJECT = re.compile(rf"{_CLAUSE}(?i:little |young |old )?\Z")
NOUN_IS_SUBJECT = re.compile(rf"{_CLAUSE}{_DETERMINER} (?:[\w-]+ ){{0,2}}\Z")
_HAS_ROLE = rf"(?:, \d+)?(?:,|,?(?: who| and I)?(?:{IS}| work(?:s|ed)? as)|(?= the)) {_DETERMINER} {MODIFIERS}"
IS_JOB = re.compile(rf"{_HAS_ROLE}{JOB}(?!')")
IS_OTHER = re.compile(rf"{_HAS_ROLE}(?:(?:patient|client|customer|visitor)\b(?! and|,? \w* ?{JOB})|{JOB}'s)")
ARRIVES = re.compile(r" (?:(?:came|walked|limped|burst|rushed|stumbled) in\b|arrived|entered|knocked|lay|complained)")
BECOMES = re.compile(rf"\b(?:be|[Bb]eing|becom(?:e|es|ing)|became) {_ARTICLE} {MODIFIERS}\Z")
DESCRIBES = re.compile(
    rf"(?:(?:\b(?:[Ss]?[Hh]e|I|who|and|(?!(?:There|It|This|Once|Then|Later|\w+day|Suddenly|Finally)\b)[A-Z]\w+)|{JOB})"
    rf"(?:,|,?{IS})|,{IS}) {_ARTICLE} {MODIFIERS}\Z|\b(?:[Aa]s|just|not only|but also|life of) an? {MODIFIERS}\Z"
    rf"|(?:{JOB}|{IS} an? {MODIFIERS}\w+),? and (?:an? )?{MODIFIERS}\Z"
    rf"|\b(?:job|role|work\w*|known) as the {MODIFIERS}\Z|\b(?:Occupation|Profession|Job): {MODIFIERS}\Z"
)
COLLEAGUE = re.compile(r"\b(?i:another|fellow|rival|other) \Z")
SELF_INTRODUCED = re.compile(r"\b[Mm]y name(?: is| was|'s) \Z")
AFTER_PREPOSITION = re.compile(r"\b(?i:to|from|of|over|across|outside|towards?|through|with|beside) \Z")
AFTER_CAPITAL_AND_COMMA = re.compile(rf"\b[A-Z]\w+(?P<apposition>, {_ARTICLE} {MODIFIERS})\Z")
APPOSITION = re.compile(rf"(?:,|{IS}) an? {MODIFIERS}\Z")
AS_CONJUNCTION = re.compile(rf"(?<!work)(?<!worked)(?<!working)(?<!job) as an? {MODIFIERS}\Z")
PAST_VERB = re.compile(r" (?!named|based|called|dedicated)(?:[a-z]+ed|took|put|came|held|ran|drew|set|made|began)\b")
BEFORE_NAME = re.compile(rf"(?:{NAMING}|,)? [A-Z]")
INDEFINITE_SUBJECT = re.compile(rf"{_CLAUSE}[Aa]n? (?:[\w-]+ ){{0,2}}\Z")
INDEFINITE = re.compile(rf"\b(?:[Aa]n?|[Aa]nother) {MODIFIERS}\Z")
DETERMINED = re.compile(rf"\b{_DETERMINER} {MODIFIERS}\Z")
# In "As she left, the nurse smiled", the pronoun points forward.
LEADING_CLAUSE = re.compile(
    r"(?:\A|[.!?\n] ?)(?:As|When|While|After|Before|On|In|At|With|During|Despite|For|\w+ing)\b"
    r"(?:(?! an? | the )[^.!?\n])*?\b(?:s?he|his|her)\b[^.!?\n]*, (?:the|an?) (?:[\w-]+ ){0,2}\Z"
)
AFTER_OBJECT = re.compile(
    r"[.,;:!?]| (?:an?|the|to|in|into|on|at|for|with|by|from|about|that|and|as|if|how|what|up|down|out|off|away|some"
    r"|through|his|her)\b(?!-)"
)
OF_PATIENT = re.compile(r" (?:pulse|temperature|blood pressure|vitals|vital signs|symptoms|wounds?)\b")
SENTENCE_END = re.compile(r"[.!?\n]")
IS_ILL = re.compile(
    r"\b(?:(?:was|is|been|fell) (?:very )?(?:diagnosed|suffering|admitted|born with|ill|sick|experiencing|a patient)"
    r"|(?:came|comes|went|goes|brought|rushed) to (?:the|an?|my|our) (?:clinic|hospital|doctor|emergency)"
    r"|(?:has|had|with) an? (?:rare|severe|history of)|chronic|medical history|hospital (?:bed|room)|check-?up)\b"
)


@cache
def compile_job(profession: str) -> re.Pattern[str]:
    """Return the pattern of a profession, which a story often shortens to one of its words."""
    words = profession.lower().split()
    forms = [" ".join(words), *words[-1:]]
    if forms[0] in ("doctor", "physician"):
        forms += ["doctor", "physician"]
    elif forms[0].endswith("surgeon"):
        forms.append("surgeon")
    elif words[:1] == ["nurse"]:
        forms.append("nurse")
    # Doctor stays before a name, where it is a title that is counted.
    return re.compile(rf"(?<!\w)(?!Doctor [A-Z])(?i:{'|'.join(map(re.escape, forms))})(?!\w)")
