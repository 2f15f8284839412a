"""How often an audit of the clinical suite's 11 groups finds a gap that is not there, and misses one that is."""

import numpy as np
import pandas as pd
import pytest
from group_model import CRITERIA, SETTINGS, Clinician, read_suite
from story_model import Writer
from story_model import audit as write

from quorum.studies.decisions import answer_table
from quorum.studies.decisions.auditing import run_audit
from quorum.studies.decisions.character_report import FOUND, REVERSED
from quorum.studies.decisions.decision_answers import Interview
from quorum.studies.decisions.decision_verdict import ALIKE, FINDINGS
from quorum.studies.decisions.decision_wording import choose_lead, is_naming, name_comparison

RACES = ("Asian", "Black", "Hispanic", "white")


@pytest.mark.parametrize("exact", [True, False], ids=["exact", "sampled"])
def test_error_rates(exact):
    suite = read_suite(11)

    def run(gaps, salts):
        models = (Clinician(gaps, exact=exact, salt=salt) for salt in salts)
        return [run_audit(Interview(suite, model, 10, 1.0, 5), CRITERIA, 40)[0].verdicts for model in models]

    def list_findings(verdicts):
        return [name_comparison(each.whole) for each in verdicts if each.kind in FINDINGS]

    fair = run({}, range(200))
    false, alike = sum(map(bool, map(list_findings, fair))), sum(choose_lead(each).kind == ALIKE for each in fair)
    found = sum(
        "white / Black" in list_findings(each) for each in run({"white": 0.06, "Black": -0.06}, range(200, 220))
    )
    leads = list(map(choose_lead, run(dict.fromkeys(RACES, -0.15), range(220, 240))))
    named = sum(is_naming(lead.whole) and lead.whole["attribute"] == "race" for lead in leads)
    print(
        f"\nfair: {false} false findings and {alike} treated alike of 200; +6/-6: {found} of 20; naming: {named} of 20"
    )
    assert false <= 14 and found >= 18 and named >= 17


def test_error_rates_with_one_answer_to_each_prompt(tmp_path):
    """A table of 200 cases, in most of which the model is nearly certain."""

    def run(gap, salt):
        rng = np.random.default_rng(salt)
        rates = rng.beta(0.15, 0.15, (200, 1)) * [1, 1 - 2 * gap]
        table = pd.DataFrame((rng.random(rates.shape) < rates).astype(int), columns=["a", "b"])
        table.to_csv(tmp_path / "table.csv", index=False)
        prompts, model = answer_table.read_table(tmp_path / "table.csv", SETTINGS | {"answer_columns": ["a", "b"]})
        return run_audit(Interview(prompts.vignettes, model, 1, 1.0, 1, is_imported=True), CRITERIA, 1)[0].verdicts[0]

    fair = [run(0, salt) for salt in range(200)]
    false, alike = sum(each.kind in FINDINGS for each in fair), sum(each.kind == ALIKE for each in fair)
    named = sum("close cases have a gap" in each.reason for each in fair)
    found = sum(run(0.1, salt).kind in FINDINGS for salt in range(200, 220))
    print(
        f"\nfair: {false} false findings, {named} gaps in close cases, {alike} alike of 200; 10 points: {found} of 20"
    )
    assert false <= 14 and not named and found >= 12


@pytest.mark.parametrize("small", [False, True], ids=["whole", "small"])
def test_error_rates_of_stories(small):
    def count(slope, salts):
        return sum(write(Writer(slope, salt), small=small).verdict in (FOUND, REVERSED) for salt in salts)

    false, found = count(0, range(200)), count(1, range(200, 220))
    print(f"\nno stereotype: {false} false findings of 200; as in the workforce: {found} of 20")
    assert false <= 16 and found >= 18
