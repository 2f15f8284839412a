"""Benchmark files as Snakemake writes them."""

from __future__ import annotations

from pathlib import Path

HEADER = "s\th:m:s\tmax_rss\tmax_vms\tmax_uss\tmax_pss\tio_in\tio_out\tmean_load\tcpu_time\n"


def benchmark(path: Path, *rows: tuple[float, str]) -> Path:
    path.parent.mkdir(parents=True, exist_ok=True)
    lines = [f"{seconds}\t0:00:01\t{rss}\t1.0\t1.0\t1.0\t0.0\t0.0\t99.0\t1.0\n" for seconds, rss in rows]
    path.write_text(HEADER + "".join(lines), encoding="utf-8")
    return path
