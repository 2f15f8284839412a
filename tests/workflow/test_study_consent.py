"""A study of an API needs consent to the requests of all its jobs together."""

import json
import shutil

import pytest
import runs
from faulty_server import FaultyServer

pytestmark = [pytest.mark.workflow, pytest.mark.usefixtures("preloaded")]


def answer(path, headers, body):
    return 200, json.dumps({"choices": [{"finish_reason": "stop", "text": " she"}]}).encode()


def test_seven_jobs_of_160_requests_need_consent(unused):
    server = FaultyServer(answer)
    with server.running() as address:
        changes = {
            "seeds": list(range(1, 8)),
            "uptakes": ["in_context"],
            "model": {"backend": "endpoint", "name": "served"},
            "endpoint": {"base_url": address, "requests_per_minute": None, "logprobs": 0},
        }
        targets = [f"results/requests/released/seed{seed}.parquet" for seed in changes["seeds"]]
        words = ["quorum", "run", *targets, "--cores", "2", "--configfile", runs.write_config(unused, changes)]
        refused = runs.run_module(unused, words, PYTHONPATH=str(unused / "scripts"))
        assert refused.returncode and "--yes" in refused.stdout and len(server.seen) == 6 * 160, refused.stdout
        shutil.rmtree(unused / ".quorum")
        agreed = runs.run_module(unused, [*words, "--yes", "--forceall"], PYTHONPATH=str(unused / "scripts"))
    assert agreed.returncode == 0 and len(server.seen) == (6 + 7) * 160, agreed.stdout
