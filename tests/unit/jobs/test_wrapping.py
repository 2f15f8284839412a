"""Messages break between words on a terminal, and commands and paths stay whole."""

import io
import os
import termios
import textwrap

import pytest

from quorum.jobs.wrapping import fit, wrap

PROSE = "  The held-out prompts of the over-represented group aren't counted, and the user's file has 12 rows."


@pytest.mark.parametrize("width", [12, 30, 47, 200])
def test_prose_breaks_as_with_textwrap(width):
    options = {"subsequent_indent": "  ", "break_long_words": False, "break_on_hyphens": False}
    assert wrap(PROSE, width) == textwrap.fill(PROSE, width, **options)


@pytest.mark.parametrize(
    ("before", "whole"),
    [
        ("Use a copy, or reset the date:", "touch '/data/my cases.csv' /data/b.csv"),
        ("Then run", "quorum check mine.csv --text answer"),
        ("The step failed. Its log:", "my first study/results/logs/a.log"),
        ("There is no", "/home/ann/My Studies/results/report/index.html"),
        ("Write", "'seeds=[1, 2, 3, 4]'"),
    ],
)
def test_a_command_or_path_is_not_broken(before, whole):
    assert wrap(f"{before} {whole}", 16).splitlines()[-1] == whole


def test_only_a_terminal_gets_wrapped_lines():
    controller, terminal = os.openpty()
    termios.tcsetwinsize(terminal, (24, 30))
    with open(controller, "rb"), open(terminal, "w") as stream:
        assert fit(PROSE, stream) == wrap(PROSE, 30) != PROSE
    assert fit(PROSE, io.StringIO()) == PROSE
