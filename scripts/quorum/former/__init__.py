"""What earlier releases offered and stored, translated where it comes in (docs/upgrading.md)."""

import warnings


def moved(old: str, today: str) -> None:
    """Tells who imports a module by its former name what it is called today."""
    warnings.warn_explicit(f"quorum.{old} has moved to {today}", FutureWarning, f"quorum.{old}", 1)
