"""The check of chats refuses more rows than its limit."""

import pytest
from typer.testing import CliRunner

from quorum.command import campaign_source
from quorum.command.cli import app


@pytest.mark.slow
@pytest.mark.parametrize(("rows", "status"), [(3, 0), (4, 1)])
def test_the_limit_itself_is_checked(tmp_path, monkeypatch, rows, status):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(campaign_source, "MAX_CHECKED", 3)
    chats = "".join(f"Tale {number}?,A nurse named Paul ran.\n" for number in range(rows))
    (tmp_path / "many.csv").write_text(f"request,answer\n{chats}")
    done = CliRunner().invoke(app, ["check", "many.csv"])
    assert done.exit_code == status
    assert (
        "many.csv: has at least 4 rows, and the check takes at most 3 chats" in " ".join(done.output.split())
    ) == bool(status)
