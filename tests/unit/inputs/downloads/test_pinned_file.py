"""Downloads from a server on this machine."""

import hashlib
import threading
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


@pytest.mark.parametrize("served", [CONTENT.upper(), CONTENT[:-1], CONTENT + b"!", None])
def test_anything_else_is_refused_and_an_earlier_copy_stays(pinned, tmp_path, served):
    if served:
        (tmp_path / "served").write_bytes(served)
    (tmp_path / "copy").write_bytes(b"earlier")
    with pytest.raises(RetrievalError, match=rf"{'SHA-256' if served else '404'}.*set some\.key"):
        download(pinned, tmp_path / "copy")
    assert (tmp_path / "copy").read_bytes() == b"earlier"
