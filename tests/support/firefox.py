"""Drive the system's Firefox through Marionette, its remote protocol.

Playwright needs commands that Firefox ESR lacks, and Debian has no geckodriver for Selenium.
"""

import json
import shutil
import socket
import subprocess
import time
from contextlib import contextmanager

import pytest

PATIENCE = 120
# With port 0, Firefox chooses a free one and writes it into the profile. Without DNS, it contacts none of its services.
PREFERENCES = {"marionette.port": 0, "network.dns.disabled": True}


def wait_until(condition, description):
    deadline = time.monotonic() + PATIENCE
    while not (value := condition()):
        assert time.monotonic() < deadline, f"waited in vain for {description}"
        time.sleep(0.1)
    return value


class Window:
    """Each message is its length, a colon and JSON."""

    def __init__(self, stream):
        self.stream = stream
        self.receive()
        self.send("WebDriver:NewSession")

    def receive(self):
        length = b""
        while (byte := self.stream.read(1)).isdigit():
            length += byte
        return json.loads(self.stream.read(int(length)))

    def send(self, command, **parameters):
        message = json.dumps([0, 1, command, parameters]).encode()
        self.stream.write(b"%d:%s" % (len(message), message))
        self.stream.flush()
        _, _, error, result = self.receive()
        assert not error, error
        return result

    def evaluate(self, expression):
        return self.send("WebDriver:ExecuteScript", script=f"return {expression}", args=[])["value"]

    def wait_for(self, expression):
        wait_until(lambda: self.evaluate(expression), expression)


@contextmanager
def start(profile):
    """Yield the window of a headless Firefox. profile: an empty folder."""
    if not (program := shutil.which("firefox-esr") or shutil.which("firefox")):
        pytest.fail("no Firefox: apt-get install --no-install-recommends firefox-esr")
    lines = (f"user_pref({json.dumps(name)}, {json.dumps(value)});\n" for name, value in PREFERENCES.items())
    (profile / "user.js").write_text("".join(lines))
    port_file = profile / "MarionetteActivePort"
    with subprocess.Popen([program, "--headless", "--marionette", "--no-remote", "--profile", profile]) as process:
        try:
            port = int(wait_until(lambda: port_file.is_file() and port_file.read_text(), "Firefox"))
            with socket.create_connection(("127.0.0.1", port), PATIENCE) as link, link.makefile("rwb") as stream:
                yield Window(stream)
        finally:
            process.terminate()
