"""The failed jobs of a run, each counted once, and what a cluster's executor and log say about them."""

from __future__ import annotations

import re
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

_ERROR = re.compile(r"^(?:(?:slurmstepd|srun|sbatch)[\w.-]*: |\[[\d:.T-]+\] )*(?:error|fatal): .*", re.MULTILINE)
_CAUSES = (
    re.compile(r"oom[_-]kill|out.of.memory|memory limit|DUE TO", re.IGNORECASE),
    re.compile(r"^(?:error|.*fatal): (?!.*TMPDIR)"),
    re.compile(r"^(?!.*(?:TMPDIR|going to /tmp instead|Exited with exit code))"),
)
"""Which errors of a log explain a failure, best first. SLURM also reports harmless things as errors."""
_FAILED_RULE = re.compile(r"^\s*Error in rule (\w+):", re.MULTILINE)


@dataclass(frozen=True)
class Failure:
    """A failed job. On a cluster it has the executor's `reason`, and may be a `group` of Snakemake's `jobs`."""

    jobs: frozenset[int]
    rules: list[str]
    group: str
    reason: str
    log: Path | None

    @classmethod
    def of_event(cls, event: dict[str, Any], folder: Path) -> Failure:
        """Build it from an event of a run in this folder."""
        log = folder / event["log"] if event["log"] else None
        return cls(frozenset(event["jobs"]), event["rules"], event["group"], event["reason"], log)

    def explain(self) -> list[str]:
        """Return the executor's reason, and the error in the cluster's log that explains it best."""
        reason = self.reason or "a cluster job failed, and the executor gave no reason"
        errors = _ERROR.findall(self._read_log())
        error = next((line for cause in _CAUSES for line in errors if cause.search(line)), "")
        return [f"error: {reason}", *([f"Its log says: {error.removeprefix('error: ')}"] if error else [])]

    def locate(self, count: int) -> str:
        """Return the line that names the job and its log. `count` is the number of failed jobs."""
        subject = f"The step {self.rules[0]}"
        if self.group:
            # The members of a group fail together, and only the log shows which of them was the cause.
            cause = _FAILED_RULE.search(self._read_log())
            steps = f"at the step {cause[1]}" if cause else ", ".join(self.rules[:3]) + ", ..." * (len(self.rules) > 3)
            subject = f"A cluster job of the group {self.group} ({steps})"
        # A cluster job that never started has no log.
        has_log = self.log and (self.log.is_file() or not (self.reason or self.group))
        return f"{subject} failed{f', among {count} jobs' * (count > 1)}.{f' Its log: {self.log}' if has_log else ''}"

    def _read_log(self) -> str:
        with suppress(OSError):
            return self.log.read_text(encoding="utf-8", errors="replace") if self.log else ""
        return ""
