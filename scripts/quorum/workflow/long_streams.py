"""Streams that lie in parts: which rows each part has, and what every filter does with them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from quorum.defenses.filters import BUILT_IN, select_optional
from quorum.workflow.conditions import NOBODY


def partitions(rows: int | str, config: Mapping[str, Any]) -> range:
    """Numbers of the parts in which a stream of so many rows lies."""
    return range(-(-int(rows) // config["scale"]["partition_rows"]))


def rows_of_part(wildcards: Any, config: Mapping[str, Any]) -> tuple[int, int]:
    """First row of a part (from 0) and the one after its last, out of wildcards `rows` and `part`."""
    size = config["scale"]["partition_rows"]
    return int(wildcards.part) * size, min(int(wildcards.rows), (int(wildcards.part) + 1) * size)


def of_parts(path: str, wildcards: Any, config: Mapping[str, Any]) -> list[str]:
    """The path, with `rows` and `part` open, for every part of a stream of `wildcards.rows`."""
    return [path.format(rows=wildcards.rows, part=part) for part in partitions(wildcards.rows, config)]


def explain_omissions(config: Mapping[str, Any]) -> dict[tuple[str, int], str]:
    """Return the reason for each filter and length that the target scale leaves out."""
    return {
        (name, rows): f"scale leaves out the filter {name} at {rows:,} rows: {reason}, so it cannot work in "
        f"partitions. To include it, set scale.partition_rows to {rows}"
        for name in select_optional(config["defense"]["names"])
        for rows in config["scale"]["rows"]
        if (reason := BUILT_IN[name].unpartitioned) and len(partitions(rows, config)) > 1
    }


def scale_runs(config: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Every defense at every length of the streams: defense, rows, partitions, verdicts, and benchmarks of its jobs.

    Benchmarks are as they lie under results/benchmarks.
    """
    strength, runs = config["defense"]["at_strength"], []
    omitted = explain_omissions(config)
    for rows in config["scale"]["rows"]:
        parts = partitions(rows, config)
        for defense in [name for name in config["defense"]["names"] if name != NOBODY and (name, rows) not in omitted]:
            jobs = [*_SCALE_JOBS.get(defense, [_SCORING]), _JUDGING]
            named = {"rows": rows, "defense": defense, "strength": strength}
            paths = [f"{job}.tsv".format(part=part, **named) for job in jobs for part in parts]
            runs.append(
                {
                    "defense": defense,
                    "rows": rows,
                    "partitions": len(parts),
                    "verdicts": [f"results/scale/rows{rows}/{defense}-{strength}/part{part}.parquet" for part in parts],
                    "benchmarks": list(dict.fromkeys(paths)),
                }
            )
    return runs


_SCORING = "score_partition/rows{rows}_{defense}_part{part}"
_JUDGING = "judge_contributions/scale/rows{rows}_{defense}-{strength}_part{part}"
# A filter that is not listed scores each part by itself.
_SCALE_JOBS = {
    "repetition": ["count_wordings/rows{rows}_part{part}", "merge_wordings/rows{rows}", _SCORING],
    "minhash": ["digest_documents/rows{rows}_part{part}", "link_documents/rows{rows}", _SCORING],
    "composite": ["combine_scores/scale/rows{rows}_part{part}"],
}
