"""What earlier releases called things, and what they are called today."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

KEYS: Mapping[str, str] = {"world.male_share": "world.share"}
"""Keys of the configuration."""

RULES: Mapping[str, str] = {
    "defense_effects": "defenses_table",
    "depth_table": "depth_study_table",
    "honest_table": "honest_uptake",
    "learning_table": "learning_curve_table",
    "overlap_table": "overlap_study_table",
    "plan_campaign": "plan",
    "race_table": "arms_race_table",
    "scale_table": "scale",
}
"""Rules that can be asked for."""

IN_PARTS: Mapping[str, str] = {"retrieve_model": "retrieve", "write_reference": "scale"}
"""Rules that have wildcards today, with the target that runs them."""
_TAKE_RULES = ("--forcerun", "-R", "--until", "-U", "--omit-from", "-O", "--allowed-rules", "--prioritize", "-P")


def rule_name(name: str, command_line: Sequence[str]) -> str:
    """Return what a rule of IN_PARTS is called in this run.

    Snakemake refuses a target with wildcards. So if the name is asked for as a target, the rule gives way to one that
    has none. Otherwise it keeps its name, which profiles and other workflows use.
    """
    option, renamed = "", f"{name}_file"
    for word in command_line:
        option = word if word.startswith("-") else option
        # A cluster job is told the name that the main process chose.
        if (word == name and option not in _TAKE_RULES) or word.startswith(f"{renamed}:"):
            return renamed
    return name


OUTPUTS: Mapping[str, Mapping[str, str]] = {
    "publish_tipping": {"curve": "curve_table", "points": "points_table"},
    "filter_curves": {"curves": "curves_table", "scores": "scores_table"},
}
"""Outputs of rules that other workflows read."""

MOVED_OUTPUTS: Mapping[tuple[str, str], tuple[str, str]] = {
    ("domains", "undefended"): ("domains", "parquet"),
    **{
        (rule, f"{table}_{form}"): (today, form)
        for rule, table, today in (
            ("rounds_table", "rounds", "rounds_table"),
            ("rounds_table", "half_lives", "half_lives"),
            ("rivals_table", "rivals", "rivals_table"),
            ("rivals_table", "rival_filters", "rival_filters"),
        )
        for form in ("table", "parquet")
    },
}
"""Rule and name of further outputs of earlier releases, with the rule and name that they have today."""
