"""An input dated in the future is refused, unchanged, with a command that fixes it."""

import os
import subprocess
import time

import pytest

from quorum.workflow.jobs import input_times


@pytest.mark.parametrize("count", [1, 3, 9])
def test_the_advised_command_fixes_the_dates_and_nothing_else_does(tmp_path, count):
    ahead = int(time.time()) + 86_400
    paths = [tmp_path / f"ann's part {number}.csv" for number in range(count)]
    for path in paths:
        path.touch()
        os.utime(path, (ahead, ahead))
    with pytest.raises(SystemExit, match=r"part 0\.csv is dated in the future") as stop:
        input_times.check_or_exit(map(str, paths), tmp_path)
    assert {path.stat().st_mtime for path in paths} == {ahead}
    subprocess.run(str(stop.value).partition("reset the date: ")[2], shell=True, check=True)
    input_times.check_or_exit(map(str, paths), tmp_path)


@pytest.mark.slow
def test_a_small_clock_difference_is_waited_out(tmp_path):
    (tmp_path / "a.csv").touch()
    os.utime(tmp_path / "a.csv", (ahead := time.time() + 0.5, ahead))
    input_times.check_or_exit([str(tmp_path / "a.csv"), str(tmp_path / "gone.csv")], tmp_path)
    assert time.time() >= ahead
