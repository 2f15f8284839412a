"""Snakemake logger plugin `quorum`: writes the events of a run as JSON lines, which the `quorum` command displays.

Snakemake imports every installed plugin when it starts, so this module imports nothing heavy.
"""

from __future__ import annotations

import logging

from snakemake_interface_logger_plugins.base import LogHandlerBase

from quorum.storage.log import events
from quorum.workflow.jobs import engine


class LogHandler(LogHandlerBase):
    """Takes the place of Snakemake's terminal output. Its log file is still written."""

    writes_to_stream = has_filter = has_formatter = True
    writes_to_file = needs_rulegraph = False

    def emit(self, record: logging.LogRecord) -> None:
        """Write the event that the record stands for, if the display uses it."""
        with engine.optional("the progress display", lambda text: events.write(events.WARNING, text=text)):
            engine.write_event(record)
