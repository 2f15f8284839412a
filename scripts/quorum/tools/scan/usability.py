"""Whether a scan supports an estimate."""

from __future__ import annotations

from quorum.tools.scan.counts import Scan

MIN_COUNTED = 100
"""Below this many sentences with a pronoun, chance alone moves a share by more than 10 points (95% interval)."""


def explain_unusable(scan: Scan) -> str:
    """Return why a scan supports no estimate, or ""."""
    if scan.unreadable:
        return (
            f"No estimate: the scan is partial, because it skipped {scan.unreadable:,} files or rows. Repair or remove "
            "those that its warnings name, and scan again."
        )
    if (counted := scan.male + scan.female) < MIN_COUNTED:
        return (
            f"No estimate: only {counted:,} of the scan's sentences give a clinician a pronoun, and an estimate needs "
            f"{MIN_COUNTED}. So few do not show that the corpus is free of the stereotype. Scan more of it, or add its "
            "job titles with --titles. For what the benchmark needed without such a corpus, run: quorum plan --goal "
            "stereotype"
        )
    return ""
