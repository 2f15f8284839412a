"""The logger plugin reports a log record that it cannot read, and does not stop the run."""

import logging

from snakemake_interface_logger_plugins.common import LogEvent

from quorum.storage.log import events
from snakemake_logger_plugin_quorum import LogHandler


def test_a_record_with_unexpected_fields_becomes_a_warning(capsys):
    fields = {"event": LogEvent.GROUP_ERROR, "groupid": "uptake", "aux_logs": [], "job_error_info": None}
    record = logging.makeLogRecord(fields)
    LogHandler.emit(None, record)
    event = events.parse(capsys.readouterr().err)
    assert event["kind"] == events.WARNING and "the progress display failed (TypeError" in event["text"]
