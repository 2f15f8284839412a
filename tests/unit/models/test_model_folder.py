"""What is wrong with a folder as a model, seen before any job: each fault is told with the file that has it."""

from __future__ import annotations

import shutil
import subprocess
import sys
from pathlib import Path

import pytest
import torch
from model_folders import change
from safetensors.torch import load_file, save_file

from quorum.models import folder

POINTER = "version https://git-lfs.github.com/spec/v1\noid sha256:" + "0" * 64 + "\nsize 12345\n"


def shard(model: Path, names: dict[str, str]) -> None:
    (model / "model.safetensors").rename(model / "one.safetensors")
    change(model / "model.safetensors.index.json", weight_map=names)


def deepen(model: Path) -> None:
    """As the hub's own cache lies there."""
    inner = model / "snapshots" / "abc"
    inner.mkdir(parents=True)
    for file in list(model.glob("*.*")):
        file.rename(inner / file.name)


def save_as(model: Path, kind: torch.dtype) -> None:
    weights = load_file(model / "model.safetensors")
    save_file({name: value.to(kind) for name, value in weights.items()}, model / "model.safetensors")


def link_to_nothing(file: Path) -> None:
    file.unlink()
    file.symlink_to("blobs/none")


def cut(file: Path, end: int) -> None:
    file.write_bytes(file.read_bytes()[:end])


FAULTS = {
    "empty": (lambda model: [file.unlink() for file in model.iterdir()], "config.json"),
    "cache of the hub": (deepen, "snapshots/abc"),
    "adapter alone": (
        lambda model: (change(model / "adapter_config.json", r=4), (model / "config.json").unlink()),
        "adapter_config.json",
    ),
    "adapter without weights": (lambda model: change(model / "adapter_config.json", r=4), "adapter_model.safetensors"),
    "config is a list": (lambda model: (model / "config.json").write_text("[]"), "config.json"),
    "a link to nothing": (lambda model: link_to_nothing(model / "model.safetensors"), "blobs/none"),
    "pointer for weights": (lambda model: (model / "model.safetensors").write_text(POINTER), "model.safetensors"),
    "pointer for tokenizer": (lambda model: (model / "tokenizer.json").write_text(POINTER), "tokenizer.json"),
    "pickled alone": (
        lambda model: (model / "model.safetensors").rename(model / "pytorch_model.bin"),
        "pytorch_model.bin",
    ),
    "missing shard": (lambda model: shard(model, {"a": "one.safetensors", "b": "two.safetensors"}), "two.safetensors"),
    "index of nothing": (lambda model: shard(model, {}), "model.safetensors.index.json"),
    "cut short": (lambda model: cut(model / "model.safetensors", -1), "model.safetensors"),
    "cut in its header": (lambda model: cut(model / "model.safetensors", 50), "model.safetensors"),
    "a page in place of weights": (
        lambda model: (model / "model.safetensors").write_text("<html>Please log in</html>"),
        "model.safetensors",
    ),
    "quantised by its configuration": (
        lambda model: change(model / "config.json", quantization_config={"quant_method": "gptq"}),
        "config.json",
    ),
    "quantised by its weights": (lambda model: save_as(model, torch.uint8), "model.safetensors"),
    "eight bits": (lambda model: save_as(model, torch.float8_e4m3fn), "model.safetensors"),
    "code of its own": (
        lambda model: change(model / "config.json", auto_map={"AutoConfig": "mine.Mine"}, model_type="mine"),
        "config.json",
    ),
    "tokenizer with code of its own": (
        lambda model: (
            change(model / "tokenizer_config.json", auto_map={"AutoTokenizer": ["mine.Mine", None]}),
            (model / "tokenizer.json").rename(model / "vocab.txt"),
        ),
        "tokenizer_config.json",
    ),
    "no weights": (lambda model: (model / "model.safetensors").unlink(), "model.safetensors"),
    "no tokenizer": (lambda model: (model / "tokenizer.json").unlink(), "tokenizer.json"),
}


@pytest.mark.parametrize("fault", FAULTS)
def test_a_fault_is_told_with_its_file(tiny_folder, tmp_path, fault):
    model = tmp_path / "model"
    shutil.copytree(tiny_folder, model)
    assert folder.problem(model) == ""
    spoil, name = FAULTS[fault]
    spoil(model)
    told = folder.problem(model)
    assert told.startswith(str(model)) and name in told.replace(str(model) + ":", "")


def test_no_folder_and_a_link_to_none_are_told(tmp_path):
    (tmp_path / "link").symlink_to("none")
    assert all(str(tmp_path / name) in folder.problem(tmp_path / name) for name in ("none", "link"))


def test_a_whole_model_of_several_files_that_could_bring_code_is_one(tiny_folder, tmp_path):
    model = tmp_path / "model"
    shutil.copytree(tiny_folder, model)
    shard(model, {"a": "one.safetensors"})
    change(model / "config.json", auto_map={"AutoConfig": "mine.Mine"}, quantization_config=None)
    change(model / "tokenizer_config.json", auto_map={"AutoTokenizer": ["mine.Mine", None]})
    assert folder.problem(model) == ""


def test_the_look_needs_no_torch(tiny_folder):
    program = (
        "import sys; from quorum.models.folder import problem; "
        f"assert not problem({str(tiny_folder)!r}); assert 'torch' not in sys.modules"
    )
    subprocess.run([sys.executable, "-c", program], check=True, cwd=Path(__file__).parents[3] / "scripts")
