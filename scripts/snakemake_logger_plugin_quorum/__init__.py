"""Snakemake logger plugin `quorum`: writes the events of a run as JSON lines, which the `quorum` command displays.

Snakemake imports every installed plugin when it starts, so this module imports nothing heavy.
"""

from __future__ import annotations

import logging

from snakemake_interface_logger_plugins.base import LogHandlerBase
from snakemake_interface_logger_plugins.common import LogEvent

from quorum.jobs import events


class LogHandler(LogHandlerBase):
    """Takes the place of Snakemake's terminal output. Its log file is still written."""

    writes_to_stream = has_filter = has_formatter = True
    writes_to_file = needs_rulegraph = False

    def emit(self, record: logging.LogRecord) -> None:
        """Write the event that the record stands for, if the display uses it."""
        fields = vars(record)
        event = fields.get("event")
        if events.FIELD in fields:
            events.write(text=record.getMessage(), **fields[events.FIELD])
        elif event in (LogEvent.JOB_INFO, LogEvent.JOB_FINISHED):
            kind = events.STARTED if event == LogEvent.JOB_INFO else events.FINISHED
            events.write(kind, job=fields.get("jobid", fields.get("job_id")))
        elif event in (LogEvent.JOB_ERROR, LogEvent.GROUP_ERROR):
            for job in fields.get("job_error_info", [fields]):
                logs = [getattr(path, "file", path) for path in job.get("log", [])]
                events.write(events.FAILED, rule=job.get("rule_name", ""), logs=list(map(str, logs)))
        elif event == LogEvent.ERROR:
            events.write(events.ERROR, text=record.getMessage(), exception=fields.get("exception", ""))
        elif event is None and record.levelno == logging.WARNING:
            events.write(events.WARNING, text=record.getMessage())
