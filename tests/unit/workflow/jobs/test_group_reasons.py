"""The patch of `GroupJob.log_error`, without a cluster. tests/service/test_slurm.py tests it on SLURM."""

import logging
from unittest import mock

import pytest

from quorum.storage.log import events
from quorum.workflow.jobs import engine


@pytest.mark.slow
def test_a_failed_group_keeps_the_executors_reason(monkeypatch, capfd):
    from snakemake import jobs

    def log(text, extra):
        engine.write_event(logging.makeLogRecord({"msg": text, **extra}))

    monkeypatch.setattr(jobs.logger, "error", log)
    monkeypatch.setattr(jobs.GroupJob, "log_error", jobs.GroupJob.log_error)  # This undoes the patch afterwards.
    member = mock.Mock(**{"get_log_error_info.return_value": {"jobid": 4, "rule_name": "write_pool"}})
    group = mock.Mock(groupid="streams", jobs=[member])
    engine.keep_group_reasons()
    jobs.GroupJob.log_error(group, msg="The status is\nCANCELLED. For further error details see", aux_logs=["7.log"])
    event = events.parse(capfd.readouterr().err)
    assert (event["reason"], event["group"], event["log"]) == ("The status is CANCELLED.", "streams", "7.log")
