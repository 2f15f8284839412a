"""Hands the commands and their job scripts to fork_server.py. Python runs this at its start if it is on PYTHONPATH."""

import os
import sys


def delegate(arguments):
    """Run `python ARGUMENTS` in the server, with this process's streams, folder and environment. Return its status."""
    import json
    import socket

    with socket.socket(socket.AF_UNIX) as connection:
        connection.connect(os.environ["FORK_SERVER"])
        socket.send_fds(connection, [b" "], [0, 1, 2])
        connection.sendall(json.dumps([arguments, os.getcwd(), dict(os.environ), sys.path]).encode() + b"\n")
        return int(connection.recv(8) or 1)


if sys.orig_argv[1:4] in (["-P", "-m", "snakemake"], ["-P", "-m", "quorum"]):
    os._exit(delegate(sys.orig_argv[3:]))
# The server's jobs cannot reach the model hub, so downloads stay here.
if ".snakemake/scripts/" in sys.argv[0] and ".retrieve_" not in sys.argv[0]:
    os._exit(delegate(sys.argv))
