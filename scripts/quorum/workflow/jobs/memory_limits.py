"""Read and set the memory of Snakemake's scheduler."""

from __future__ import annotations

from typing import Any


def get_memory_limit(workflow: Any) -> int | None:
    """Return the megabytes that --resources or a profile gives to all jobs together, if any."""
    return workflow.global_resources.get("mem_mb").value


def limit_memory(workflow: Any, megabytes: int) -> None:
    """Do what --resources mem_mb does. In a profile, it would also cap a cluster's jobs at the login node's memory."""
    workflow.scheduler.global_resources["mem_mb"] = megabytes
    workflow.register_resource("mem_mb", megabytes)


def map_memory_requests(workflow: Any) -> dict[str, int]:
    """Return the largest request in megabytes among the planned jobs of each model, by its config.json."""
    found: dict[str, int] = {}
    for job in workflow.dag.needrun_jobs(exclude_finished=False):
        if (model := str(job.input.get("model") or "")) and isinstance(request := job.resources.get("mem_mb"), int):
            if request == get_memory_limit(workflow):  # Snakemake has cut it to that limit.
                request = max(request, job.resources.get("needed_mb", 0))
            found[model] = max(found.get(model, 0), request)
    return found
