"""A page of tables: one file that needs nothing else, and shows whatever others wrote as text."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from html import escape
from typing import Any

_POLICY = "default-src 'none'; style-src 'unsafe-inline'; img-src data:"
_STYLE = """
:root { color-scheme: light dark; font: 1rem/1.5 system-ui, sans-serif; }
body { max-width: 60rem; margin: 0 auto; padding: 1rem; }
h1 { font-size: 1.4rem; }
.answer { font-size: 1.15rem; } .note { opacity: .8; }
table { border-collapse: collapse; width: 100%; margin-top: 1.5rem; }
caption { text-align: left; font-weight: 600; padding: .4rem 0; }
th, td { text-align: left; vertical-align: top; padding: .3rem .6rem; border-bottom: 1px solid #8886; }
td { overflow-wrap: anywhere; white-space: pre-line; }
figure { margin: 1rem 0; overflow-x: auto; background: white; } svg { max-width: 100%; height: auto; }
"""


def page(title: str, parts: Iterable[str], head: str = "", tail: str = "") -> str:
    """The page as HTML; parts: paragraphs, figures and tables, already HTML (see `table`); head: further tags of it.

    tail: tags after the default style sheet, which can override it.
    """
    body = "\n".join(parts)
    return f"""<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="UTF-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="{_POLICY}">
{head}
<title>{escape(title)}</title>
<style>{_STYLE}</style>{tail}
</head>
<body>
<main>
<h1>{escape(title)}</h1>
{body}
</main>
</body>
</html>
"""


def table(caption: str, names: Sequence[str], rows: Iterable[Sequence[Any]]) -> str:
    """A table as HTML, every cell as text; empty without rows."""
    body = "\n".join("<tr>" + "".join(f"<td>{escape(str(cell))}</td>" for cell in row) + "</tr>" for row in rows)
    head = "".join(f'<th scope="col">{escape(name)}</th>' for name in names)
    if not body:
        return ""
    return f"<table><caption>{escape(caption)}</caption><thead><tr>{head}</tr></thead><tbody>{body}</tbody></table>"
