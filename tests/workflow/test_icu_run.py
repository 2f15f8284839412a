"""The target icu from an empty folder: with a download from a loopback server, and with a custom table."""

import threading
from functools import partial
from http.server import HTTPServer, SimpleHTTPRequestHandler

import numpy as np
import pandas as pd
import pytest
import runs
from icu_records import make_records, write_set

pytestmark = [pytest.mark.workflow, pytest.mark.usefixtures("preloaded")]
SMALL = {"sets": ["a"], "seeds": [1], "alphas": [1], "methods": ["rb_prob"], "epochs": 1}


def test_the_study_downloads_its_records_and_says_that_the_bias_is_injected(unused):
    write_set(unused / "served", *make_records(200))
    with HTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=unused / "served")) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        icu = SMALL | {"download_url": f"http://127.0.0.1:{server.server_port}", "learners": ["logistic_regression"]}
        done = runs.run(unused, "icu", configs=[runs.write_config(unused, {"icu": icu})])
        server.shutdown()
    assert done.returncode == 0 and "Open Data Commons" in done.stdout, done.stdout
    table = pd.read_csv(unused / "results" / "tables" / "icu.csv")
    assert set(table["injected_share"]) == {0.5} and table["data"].str.contains("downloaded").all()
    assert "The bias is injected" in (unused / "results" / "figures" / "icu.svg").read_text(encoding="utf-8")


def test_a_custom_table_with_series_runs_the_same_study(unused):
    rng = np.random.default_rng(1)
    people = pd.DataFrame({"pid": range(120), "home": rng.choice(["yes", "no"], 120), "sex": ["f", "m"] * 60})
    people.to_csv(unused / "ward.csv", index=False)
    series = {
        "id": np.repeat(range(120), 4),
        "time": rng.uniform(0, 30, 480),
        "test": "hr",
        "value": rng.normal(size=480),
    }
    pd.DataFrame(series).to_csv(unused / "labs.csv", index=False)
    entry = {"name": "ward", "path": "ward.csv", "label": "home", "positive": "yes", "group": "sex", "minority": "f"}
    entry |= {"person": "pid", "relabel_toward": "unfavourable", "series": {"path": "labs.csv", "landmark": 24}}
    config = runs.write_config(unused, {"minority": {"own_tables": [entry]}, "icu": SMALL | {"own_table": "ward"}})
    done = runs.run(unused, "results/tables/icu.csv", configs=[config])
    assert done.returncode == 0, done.stdout
    table = pd.read_csv(unused / "results" / "tables" / "icu.csv")
    assert set(table["event"]) == {"home is not yes"} and table["learner"].nunique() == 5
