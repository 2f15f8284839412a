"""The profiles that Snakemake finds for a command line."""

from pathlib import Path

import pytest

from quorum.command.arguments import parse
from quorum.storage.home import HOME

pytestmark = pytest.mark.slow


@pytest.fixture
def find(monkeypatch, tmp_path):
    """Return the folders of the site profiles, as Snakemake's own lookup finds them."""
    from snakemake import cli, common

    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv("SNAKEMAKE_PROFILE", raising=False)
    monkeypatch.setenv("XDG_CONFIG_HOME", str(tmp_path / "user"))
    monkeypatch.setenv("XDG_CONFIG_DIRS", str(tmp_path / "site"))
    monkeypatch.setattr(common, "APPDIRS", None)

    def of(typed):
        options = cli.get_argument_parser().parse_args(parse(typed.split()).for_snakemake())
        assert options.workflow_profile == "none"
        return [cli.get_profile_dir(profile)[0].absolute() for profile in options.profile]

    return of


@pytest.mark.parametrize("name", ["slurm", "generic", "default"])
def test_a_shipped_profile_is_found_by_its_name(find, monkeypatch, name):
    assert find(f"--profile {name}") == find(f"--profile={name}") == [HOME / "profiles" / name]
    monkeypatch.setenv("SNAKEMAKE_PROFILE", name)
    assert find("-n") == [HOME / "profiles" / name]


@pytest.mark.parametrize("place", [".", "user/snakemake", "site/snakemake"])
def test_a_users_profile_of_that_name_comes_first(find, tmp_path, place):
    (tmp_path / place / "slurm").mkdir(parents=True)
    (tmp_path / place / "slurm" / "config.yaml").write_text("cores: 3")
    assert find("--profile slurm") == [HOME / "profiles" / "default", tmp_path / place / "slurm"]


def test_a_workflow_profile_does_not_depend_on_the_snakefiles_folder(find):
    assert Path(parse(["--workflow-profile", "generic"]).for_snakemake()[1]) == HOME / "profiles" / "generic"
