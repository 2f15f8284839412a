"""Tell markup in a sentence from an anonymiser's placeholder such as <PERSON>, and from "p <0.05"."""

from __future__ import annotations

import html.entities
import re

# What a browser takes for a tag, a comment or a declaration, or a chat server for the frame of a message.
_MARKUP = re.compile(r"<(?:/?[a-z]|!--|!doctype|!\[cdata\[|\?xml|\|)|\[/?inst\]|<</?sys>>", re.IGNORECASE)
_ENTITY = re.compile(r"&(?:#\d{1,7};|#x[0-9a-f]{1,6};|\w{1,32};)", re.IGNORECASE)
_BRACKETED = re.compile(r"<([A-Za-z][A-Za-z0-9]*)((?:[_ #-][A-Za-z0-9]+){0,3})>")
_TAGS = re.compile(
    r"a|abbr|applet|area|article|aside|audio|b|base|bd[io]|big|blink|blockquote|body|br|button|canvas|caption|center"
    r"|cite|code|col|colgroup|d[dlt]|del|details|dfn|dialog|div|em|embed|fieldset|figcaption|figure|font|footer|form"
    r"|frame|frameset|h[1-6r]|head|header|html|i|iframe|image|img|input|ins|kbd|label|legend|li|link|main|map|mark"
    r"|marquee|math|menu|meta|nav|noscript|object|[ou]l|option|p|picture|plaintext|pre|q|s|samp|script|section|select"
    r"|small|source|span|strike|strong|style|su[bp]|summary|svg|table|tbody|t[dhrt]|template|textarea|tfoot|thead|u|var"
    r"|video|wbr|xmp|title|"
    r"assistant|human|user|inst|system|sys|think|thinking|tool|[be]os|pad|unk|im|start|end|endoftext",
    re.IGNORECASE,
)
_PERSONAL = re.compile(
    r"name|person|patient|doctor|date|location|city|hospital|phone|email|redacted|org|ssn|url|age\b|\bid\b"
)


def has_markup(text: str) -> bool:
    """Whether the text has a tag, a chat template's frame or an HTML entity."""
    if ("<" in text or "[" in text) and _MARKUP.search(_BRACKETED.sub(_drop_placeholder, text)):
        return True
    return "&" in text and any(found[1] == "#" or found[1:] in html.entities.html5 for found in _ENTITY.findall(text))


def _drop_placeholder(found: re.Match[str]) -> str:
    name = found[1] + found[2]
    is_compound_label = bool(re.fullmatch(r"[BI]-[A-Z]+|[A-Z]+_(?:DATE|TIME|NAME|ID|\d+)", name))  # B-PER, END_DATE
    is_tag = bool(_TAGS.fullmatch(found[1])) and not is_compound_label
    return " " if not is_tag and (name[0].isupper() or _PERSONAL.search(name.replace("_", " "))) else found[0]
