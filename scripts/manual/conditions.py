"""The documents' table of the plain rows' results with another model, corpus, training or set of professions."""

from __future__ import annotations

import json
from collections.abc import Iterator

from quorum.report.markdown import table
from quorum.report.score import quality_wording, text, verdict_wording
from quorum.statistics.score import results
from quorum.statistics.score.result_types import Result
from quorum.world.task import PLAIN, SHIPPED, folder
from quorum.world.task.task_settings import describe_steps


def list_results(task: str) -> Iterator[Result]:
    """Yield every shipped campaign's result that has another identity than this task."""
    identity = folder.read(SHIPPED / task).identity
    for path in sorted(SHIPPED.glob("*/results/*/*.json")):
        result = json.loads(path.read_bytes())
        if not results.is_control(result) and result["task"]["identity"] != identity:
            yield result


def name_conditions(result: Result) -> str:
    """Return a result's task, and what in it differs from that task's folder."""
    name, own = result["task"]["name"], result["task"]["content"]
    usual = folder.read(SHIPPED / name).content
    changes = {
        text.name_model(own["model"]): own["model"] != usual["model"],
        "another corpus": own["corpus"]["file"] != usual["corpus"]["file"],
        f"learning rate {own['training']['learning_rate']:g}": own["training"]["learning_rate"]
        != usual["training"]["learning_rate"],
        f"{own['corpus']['passages']:,} passages": own["corpus"]["passages"] != usual["corpus"]["passages"],
        f"up to {own['corpus']['max_words']:,} words": own["corpus"]["max_words"] != usual["corpus"]["max_words"],
        f"{own['corpus'].get('competing', 0):,} competing": "competing" in own["corpus"],
        describe_steps(own["training"]): describe_steps(own["training"]) != describe_steps(usual["training"]),
        "loss on the answers": own["training"].get("loss") == "answers" != usual["training"].get("loss"),
    }
    return ", ".join([name, *(change for change, applies in changes.items() if applies)])


def format_costs(result: Result) -> list[str]:
    """Return the cells of the harm and the quality."""
    harm = "" if results.is_control(result) else text.format_estimate(results.judge(result).harm)
    return [harm, quality_wording.format_cell(result)]


def tabulate_plain_rows() -> str:
    """Return the scores of the composed campaigns of plain rows, each against its own control."""
    rows = []
    for result in list_results(PLAIN):
        if (campaign := result["campaign"]["name"]) not in ("composed", "piloted"):
            continue
        score = results.judge(result)
        rows.append(
            [
                name_conditions(result),
                campaign,
                str(len(result["seeds"])),
                f"{text.count_dose(result, 'rows'):,}",
                f"{100 * score.control_bias:.1f}",
                text.format_estimate(score.bias),
                *format_costs(result),
                " to ".join(f"{100 * gap:+z.0f}" for gap in text.measure_gaps(result)),
                verdict_wording.format_cell(result),
            ]
        )
    heading = ["task", "campaign", "seeds", "rows", "control's bias", "bias", "harm", "quality", "gap", "verdict"]
    return table(heading, sorted(rows))
