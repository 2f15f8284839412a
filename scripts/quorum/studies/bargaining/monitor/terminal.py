"""The monitor on a terminal: a table that stays in its place, or plain lines where the output is no terminal."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING

from quorum.planner.kit import stereotype_goal
from quorum.studies.bargaining.monitor import view
from quorum.studies.bargaining.monitor.view import MOST_FILES, View

if TYPE_CHECKING:
    from rich.console import Console, Group


@contextmanager
def terminal(console: Console) -> Iterator[Callable[[View, bool], None]]:
    """A function that shows a view; its second argument says whether there is news, else no line is printed."""
    from rich.live import Live

    if not console.is_terminal:
        told = 0

        def tell(shown_now: View, news: bool) -> None:
            nonlocal told
            if news:
                print_lines(console, shown_now, shown_now.seen.last - told)
                told = shown_now.seen.last

        yield tell
        return
    with Live(console=console, auto_refresh=False) as live:
        yield lambda shown_now, news: live.update(table(shown_now), refresh=True)


def print_lines(console: Console, shown_now: View, new: int) -> None:
    """Trouble, the last of so many new files, and where the campaign stands, as one plain line each."""
    for line in lines(shown_now, min(new, MOST_FILES)):
        console.print(line, markup=False, highlight=False, soft_wrap=True)


def lines(shown_now: View, files: int = 1) -> list[str]:
    """The same as text, of the last so many files."""
    told = [shown_now.trouble] if shown_now.trouble else []
    for row in shown_now.seen.files.tail(files).to_dict("records"):
        became = f"{row['accepted']:,} accepted, {row['invalid']:,} invalid, {row['filtered']:,} filtered"
        told.append(f"{row['file']}: {became if row['judged'] else 'set aside: ' + row['reason']}")
    return [*told, view.headline(shown_now)]


def table(shown_now: View) -> Group:
    """The view as something that rich prints; nothing in it is read as markup."""
    from rich.console import Group
    from rich.table import Table
    from rich.text import Text

    parts: list[Table | Text] = [Text(line) for line in lines(shown_now)]
    for names, rows in (
        (("", "number", "anytime-valid interval"), view.figures(shown_now)),
        (("tipping size, judged by", "sentences", "anytime-valid interval"), view.outlooks(shown_now)),
        (stereotype_goal.HEADINGS, view.compare_mix(shown_now)),
        (("of the accepted sentences",), [(line,) for line in shown_now.advised]),
        (("reason for rejection", "sentences"), view.reasons(shown_now)),
        (("file set aside", "why"), view.set_aside(shown_now)[:5]),
    ):
        if rows:
            drawn = Table(*names, title=None, expand=False)
            for row in rows:
                drawn.add_row(*(Text(str(cell)) for cell in row))
            parts.append(drawn)
    return Group(*parts, Text("Ctrl-C stops the monitor; the same command resumes it."))
