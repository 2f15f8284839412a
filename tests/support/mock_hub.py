"""A model hub on loopback, and a record of a cache's files."""

from __future__ import annotations

import hashlib
import json
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import unquote, urlsplit

REVISION = "0123456789abcdef0123456789abcdef01234567"
LARGE = (".safetensors", ".pth")


@dataclass
class MockHub:
    """repositories: name -> its files, or the hub's error code. corrupted: files that are damaged in transit.

    failure: an HTTP status, "gated" or "login page".
    """

    address: str = ""
    repositories: dict[str, dict[str, bytes] | str] = field(default_factory=dict)
    corrupted: set[str] = field(default_factory=set)
    failure: int | str | None = None

    def reply(self, path: str) -> tuple[int, bytes, dict[str, str]]:
        if isinstance(self.failure, int):
            return self.failure, b"", {}
        if self.failure == "login page":
            return 200, b"<html>Sign in</html>", {}
        if path.startswith("/api/models/") and path.count("/") == 4:
            return self._describe(path.removeprefix("/api/models/"))
        owner, name, what, revision, *rest = path.removeprefix("/api/models").strip("/").split("/", 4)
        files = self.repositories.get(f"{owner}/{name}", "RepoNotFound")
        is_gated = files == "GatedRepo" or self.failure == "gated"
        files = {"config.json": b"{}"} if files == "GatedRepo" else files
        if isinstance(files, str) or revision != REVISION:
            return 404, b"", {"X-Error-Code": files if isinstance(files, str) else "RevisionNotFound"}
        if rest and rest[0] not in files and not is_gated:
            return 404, b"", {"X-Error-Code": "EntryNotFound", "X-Repo-Commit": REVISION}
        if what == "tree":
            return 200, json.dumps([_entry(*file, is_gated) for file in files.items()]).encode(), {}
        if is_gated:
            return 403, b"", {"X-Error-Code": "GatedRepo"}
        content = files[rest[0]]
        headers = {"ETag": f'"{_checksum(rest[0], content)}"', "X-Repo-Commit": REVISION}
        return 200, content[::-1] if rest[0] in self.corrupted else content, headers

    def _describe(self, repository: str) -> tuple[int, bytes, dict[str, str]]:
        if repository not in self.repositories:
            return 404, b"", {"X-Error-Code": "RepoNotFound"}
        return 200, json.dumps({"id": repository, "sha": REVISION}).encode(), {}


def _checksum(name: str, content: bytes) -> str:
    if name.endswith(LARGE):
        return hashlib.sha256(content).hexdigest()
    return hashlib.sha1(b"blob %d\0" % len(content) + content).hexdigest()


def _entry(name: str, content: bytes, is_gated: bool) -> dict:
    checksum = _checksum(name, content)
    large = {"lfs": {"size": len(content), "pointerSize": 130, "oid": "*" * 64 if is_gated else checksum}}
    return {"type": "file", "path": name, "size": len(content), "oid": checksum[:40]} | (
        large if name.endswith(LARGE) else {}
    )


@contextmanager
def serve_hub() -> Iterator[MockHub]:
    hub = MockHub()

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            status, content, headers = hub.reply(unquote(urlsplit(self.path).path))
            self.send_response(status)
            for name, value in {"Content-Length": str(len(content)), **headers}.items():
                self.send_header(name, value)
            self.end_headers()
            if self.command == "GET":
                self.wfile.write(content)

        def do_HEAD(self) -> None:
            self.do_GET()

        def log_message(self, *_: object) -> None:
            pass

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=[0.02], daemon=True).start()
        hub.address = f"http://127.0.0.1:{server.server_port}"
        try:
            yield hub
        finally:
            server.shutdown()


def state_of(cache: Path) -> dict[Path, tuple]:
    """Return the content, mode and modification time of each cached file."""
    return {
        path: (path.read_bytes(), path.is_symlink(), path.stat().st_mode, path.stat().st_mtime_ns)
        for path in cache.glob("models--*/**/*")
        if path.is_file()
    }
