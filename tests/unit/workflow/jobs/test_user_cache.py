"""Snakemake gets a cache that it can write, and the user's models stay in reach."""

import pytest

from quorum.workflow.jobs.user_cache import choose_variables


@pytest.fixture
def home(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path / "home"))
    for name in ("XDG_CACHE_HOME", "HF_HOME"):
        monkeypatch.delenv(name, raising=False)
    return tmp_path / "home"


def test_a_cache_that_can_be_created_is_kept(home, tmp_path):
    assert choose_variables(tmp_path) == {} and not home.exists()


def test_an_unusable_cache_moves_without_the_models(home, tmp_path):
    (home / ".cache" / "huggingface").mkdir(parents=True)
    (home / ".cache" / "snakemake").touch()  # Root ignores permissions, but cannot write below a file.
    assert choose_variables(tmp_path) == {
        "XDG_CACHE_HOME": str(tmp_path / ".quorum" / "cache"),
        "HF_HOME": str(home / ".cache" / "huggingface"),
    }


def test_without_any_writable_place_both_are_named(home):
    home.touch()
    with pytest.raises(SystemExit, match=r"study: cannot write to this folder.*XDG_CACHE_HOME"):
        choose_variables(home / "study")
