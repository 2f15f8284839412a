"""Downloads from a server on this machine."""

import hashlib
import threading
from contextlib import nullcontext
from dataclasses import replace
from functools import partial
from http.server import HTTPServer, SimpleHTTPRequestHandler

import pytest

from quorum.inputs.downloads.packages import RetrievalError
from quorum.inputs.downloads.pinned_file import PinnedFile, download

CONTENT = b"the pinned bytes"


@pytest.fixture
def pinned(tmp_path):
    server = HTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=tmp_path))
    threading.Thread(target=server.serve_forever, args=(0.01,)).start()
    url = f"http://127.0.0.1:{server.server_port}/served"
    yield PinnedFile(url, hashlib.sha256(CONTENT).hexdigest(), len(CONTENT), "some.key")
    server.shutdown()
    server.server_close()


def test_the_pinned_content_is_written(pinned, tmp_path):
    (tmp_path / "served").write_bytes(CONTENT)
    download(pinned, tmp_path / "new" / "copy")
    assert (tmp_path / "new" / "copy").read_bytes() == CONTENT


@pytest.mark.parametrize(
    ("served", "reason"),
    [(CONTENT.upper(), "SHA256"), (CONTENT[:-1], "SHA256"), (CONTENT + b"!", "larger than 16 bytes"), (None, "404")],
)
def test_anything_else_is_refused_and_an_earlier_copy_stays(pinned, tmp_path, served, reason):
    if served:
        (tmp_path / "served").write_bytes(served)
    (tmp_path / "copy").write_bytes(b"earlier")
    with pytest.raises(RetrievalError, match=rf"{reason}.*set some\.key"):
        download(pinned, tmp_path / "copy")
    assert (tmp_path / "copy").read_bytes() == b"earlier"
    assert {path.name for path in tmp_path.iterdir()} <= {"served", "copy"}


@pytest.mark.parametrize("size", [200_000, 200_001])
def test_a_file_without_a_hash_is_limited_to_the_byte(pinned, tmp_path, size):
    (tmp_path / "served").write_bytes(bytes(size))
    (tmp_path / "copy").write_bytes(b"earlier")
    with pytest.raises(RetrievalError, match="larger than 200,000 bytes") if size > 200_000 else nullcontext():
        download(replace(pinned, sha256=None, size=200_000), tmp_path / "copy")
    assert (tmp_path / "copy").read_bytes() == (b"earlier" if size > 200_000 else bytes(size))
