"""`quorum new --task` works with and without a task's name, which Typer's options cannot express."""

from __future__ import annotations

from typing import Any

from typer.core import TyperCommand

from quorum.world.task import DEFAULT


class OptionalTaskCommand(TyperCommand):
    """Gives a bare --task the default task as its value."""

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        """In `new --task jobs`, the word after --task is the folder, because no other word can be."""
        if "--task" in args:
            after = args.index("--task") + 1
            takes_value = {name for param in self.params if not getattr(param, "is_flag", True) for name in param.opts}
            has_folder = any(
                not word.startswith("-") and previous not in takes_value
                for previous, word in zip(["", *args], args, strict=False)
            )
            if not has_folder or after == len(args) or args[after].startswith("-"):
                args = [*args[:after], DEFAULT, *args[after:]]
        return super().parse_args(ctx, args)
