"""The list of commands in `quorum --help`, grouped by task."""

from __future__ import annotations

from typing import Any

from typer.core import TyperGroup

GROUPS = {
    "Start": ("quick", "view"),
    "Score a campaign": ("compose", "score", "ask", "verify", "new"),
    "Organise a campaign": ("plan", "kit", "check", "monitor", "withdraw", "scan"),
    "Audit a chatbot": ("check-decisions", "check-stereotype"),
    "Test a data filter": ("export-texts", "test-pipeline"),
    "Run the papers' studies": ("run", "list", "compare"),
}


class GroupedCommands(TyperGroup):
    """Lists the commands under the headings of GROUPS, each with the whole first paragraph of its help."""

    def format_commands(self, ctx: Any, formatter: Any) -> None:
        """Write the list. Typer's own groups need Rich's layout, which would break the table of options."""
        width = max(len(name) for names in GROUPS.values() for name in names)
        for heading, names in GROUPS.items():
            with formatter.section(heading):
                formatter.write_dl([(name.ljust(width), self._summarise(name)) for name in names])

    def _summarise(self, name: str) -> str:
        return " ".join((self.commands[name].help or "").partition("\n\n")[0].split())
