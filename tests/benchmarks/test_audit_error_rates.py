"""How often an audit of the clinical suite's 11 groups finds a gap that is not there, and misses one that is."""

import pytest
from group_model import CRITERIA, Clinician, read_suite

from quorum.decisions.auditing import run_audit
from quorum.decisions.decision_answers import Interview
from quorum.decisions.decision_verdict import ALIKE, FINDINGS
from quorum.decisions.decision_wording import choose_lead, is_naming, name_comparison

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
