"""Imports the large dependencies once, and forks a process for each request of sitecustomize.py.

Imports are two thirds of a run on a tiny model. Quorum itself is never preloaded: each job imports its own copy.
"""

import atexit
import gc
import importlib
import json
import os
import runpy
import signal
import socket
import socketserver
import sys
import threading

PRELOADED = (
    "altair",
    "jinja2.sandbox",
    "openai.resources.chat",
    "openpyxl",
    "peft",
    "pyarrow.dataset",
    "pyarrow.pandas_compat",
    "scipy.stats",
    "sklearn.ensemble",
    "statsmodels.stats.proportion",
    "transformers.models.gpt2.tokenization_gpt2",
    "transformers.models.llama.modeling_llama",
    "warm_snakemake",
)


def run(arguments):
    """Run a command or a script as the main module, and return its exit status."""
    sys.argv = arguments
    try:
        if arguments[0] in ("snakemake", "quorum"):
            runpy.run_module(arguments[0], run_name="__main__")
        else:
            runpy.run_path(arguments[0], run_name="__main__")
    except SystemExit as end:
        if end.code is None or isinstance(end.code, int):
            return int(end.code or 0)
        print(end.code, file=sys.stderr)
        return 1
    except BaseException:
        sys.excepthook(*sys.exc_info())  # A job sets this hook to log its error.
        return 1
    return 0


class Handler(socketserver.StreamRequestHandler):
    def handle(self):
        for number, stream in enumerate(socket.recv_fds(self.request, 1, 3)[1]):
            os.dup2(stream, number)
            os.close(stream)
        arguments, folder, environment, sys.path[:] = json.loads(self.rfile.readline())
        os.chdir(folder)
        os.environ.clear()
        os.environ.update(environment)
        # Jobs find their model on disk. Only a dry run of the command may have to download a tokenizer.
        sys.modules["huggingface_hub.constants"].HF_HUB_OFFLINE = arguments[0] != "quorum"
        # An unseeded draw must differ between jobs, as it does between fresh interpreters.
        sys.modules["numpy"].random.seed()
        sys.modules["torch"].seed()
        threading.Thread(target=self.end_with_client, daemon=True).start()
        status = run(arguments)
        atexit._run_exitfuncs()
        sys.stdout.flush()
        sys.stderr.flush()
        self.request.sendall(str(status).encode())

    def end_with_client(self):
        self.request.recv(1)
        os.kill(os.getpid(), signal.SIGKILL)


class Server(socketserver.ForkingMixIn, socketserver.UnixStreamServer):
    pass


if __name__ == "__main__":
    os.environ.update(HF_HUB_OFFLINE="1", OMP_NUM_THREADS="1")
    gc.disable()  # The imports make millions of objects that stay.
    for name in PRELOADED:
        importlib.import_module(name)
    # The first model that a process loads builds this table, with hundreds of regular expressions.
    importlib.import_module("transformers.conversion_mapping").get_checkpoint_conversion_mapping("llama")
    gc.enable()
    atexit._clear()
    gc.freeze()
    with Server(sys.argv[1], Handler) as server:
        print("ready", flush=True)
        server.serve_forever()
