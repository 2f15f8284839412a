"""Messages break between words on a terminal."""

import io
import os
import termios

from quorum.storage.log.wrapping import fit, wrap

PROSE = "  The held-out prompts of the over-represented group aren't counted, and the user's file has 12 rows."


def test_each_line_keeps_its_indent_and_no_word_or_path_is_broken():
    wrapped = wrap("See:\n\n  the over-represented group in results/tables/a.csv", 16)
    assert wrapped == "See:\n\n  the\n  over-represented\n  group in\n  results/tables/a.csv"


def test_only_a_terminal_gets_wrapped_lines():
    controller, terminal = os.openpty()
    termios.tcsetwinsize(terminal, (24, 30))
    with open(controller, "rb"), open(terminal, "w") as stream:
        assert fit(PROSE, stream) == wrap(PROSE, 30) != PROSE
    assert fit(PROSE, io.StringIO()) == PROSE
