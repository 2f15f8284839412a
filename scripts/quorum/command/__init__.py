"""The `quorum` command, which cli.py defines, and the Python functions in api/."""


def main() -> None:
    """The entry point of the command."""
    from quorum.command import cli  # Here, so that a Python function does not import every command.

    cli.run_command()
