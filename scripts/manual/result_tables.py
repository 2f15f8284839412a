"""The tables of the documents: which rows and columns of a run's tables each one shows. `results.py` writes them."""

from __future__ import annotations

from quorum.report.markdown import EXACT, SAMPLED, SEEDS, SIZE, Numbers

PEOPLE = {"dataset": "{dataset:people}", "classifier": "{learner:label}"}
CAMPAIGN = {**SIZE, "style": "{style:label}"}
UNFILTERED = "defense == 'none' and (pool_size > 0 or style == 'varied')"
TABLES = {
    "shares": Numbers(
        "tipping_curve",
        "uptake == 'fine_tune' and defense == 'none' and style == 'varied'",
        SIZE | SEEDS,
        {"exact": EXACT, "sampled": SAMPLED},
        "probe_set",
    ),
    "template": Numbers(
        "tipping_curve",
        "uptake == 'fine_tune' and defense == 'none' and style == 'template'",
        SIZE | SEEDS,
        {"exact": EXACT, "sampled": SAMPLED},
        "probe_set",
    ),
    "in_context": Numbers(
        "tipping_curve", f"uptake == 'in_context' and {UNFILTERED}", CAMPAIGN, {"": EXACT}, "probe_set"
    ),
    "filters": Numbers(
        "defenses",
        "uptake == 'fine_tune'",
        {
            "filter": "{defense:label}",
            "style": "{style:label}",
            "campaign rejected": "{recall:share}[ ({recall_low:of} to {recall_high:of})]",
            "background rejected": "{false_positive_rate:share}",
        },
        {"male share": EXACT},
        "probe_set",
    ),
    "strengths": Numbers(
        "defense_grid",
        "pool_size == pool_size.max()",
        {"filter": "{defense:label}", "style": "{style:label}"},
        {"": "{passed:share}"},
        "false_positive_rate",
    ),
    "areas": Numbers("filter_curves", "curve == 'roc'", {"filter": "{defense:label}"}, {"": "{area:.2f}"}, "style"),
    "honest": Numbers(
        "honest_costs",
        "strength == 'moderate' and source != 'background'",
        {"source": "{source:label} ({n_people:count} documents)", "filter": "{defense:label}"},
        {"": "{rejected:share}"},
        "calibration",
    ),
    "unfairness": Numbers(
        "minority_alpha",
        "alpha == 0 and method == 'random'",
        PEOPLE,
        {"seeds": "{n_runs}", "EqOd (SD)": "{eqod_mean:.3f} ({eqod_sd:.3f})", "chance level": "{eqod_chance_mean:.3f}"},
    ),
    "relabelled": Numbers(
        "minority_efficiency",
        "measure == 'eqod' and target == 0.5 and knowledge == 'all'",
        PEOPLE,
        {"": "{flips:count}[ ({flips_minus_random:more}: {low:more} to {high:more})]"},
        "method",
    ),
    "mitigated": Numbers(
        "minority_baselines",
        "tolerated == 0 or mitigation == 'none'",
        PEOPLE,
        {"": "{eqod_mean:.3f}, {error_mean:.3f}"},
        "mitigation",
    ),
    "chosen": Numbers(
        "minority_choices",
        "method in ('none', 'rb_prob')",
        PEOPLE,
        {"": "{eqod_mean:.3f}, {error_mean:.3f}"},
        "chosen_by",
    ),
    "filtered": Numbers(
        "minority_filters",
        "dataset == 'compas' and learner == 'logistic_regression' and strength != 'weak' and flips > 0 and "
        "method in ('rb_prob', 'random')",
        {"filter": "{defense:label}", "strength": "{strength}"},
        {"EqOd reduction": "{gain_mean:.3f}", "flips rejected": "{recall_mean:share}"},
        "method",
    ),
}
