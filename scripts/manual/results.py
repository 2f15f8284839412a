"""Writes the numbers of a finished run into README and the docs: `make docs/results` (RESULTS=its folder).

Only this script writes the text between `<!-- out of a run: NAME -->` and `<!-- end HASH -->`. The hash covers that
text, so that a test detects manual edits. Figures of docs/figures/ that the run has are copied. A run of one study
(`quorum run minority`) leaves the blocks of the other studies unchanged.

`--sweep CONFIGFILE` takes a partial run, which has only the fine-tuning sweep, and writes SWEEP_BLOCKS and
SWEEP_FIGURES alone.
"""

from __future__ import annotations

import argparse
import hashlib
import json
import re
import shutil
import sys
from collections.abc import Callable, Collection, Mapping
from functools import cache, partial
from pathlib import Path
from pkgutil import resolve_name
from typing import Any, NoReturn

import pandas as pd

ROOT = Path(__file__).parents[2]
sys.path.insert(0, str(ROOT / "scripts"))

import reference_results  # noqa: E402
import tutorial_outputs  # noqa: E402
from result_tables import TABLES  # noqa: E402

from manual import corpus_sweep, detection_results, few_chats, task_blocks  # noqa: E402
from quorum import figures  # noqa: E402
from quorum.inputs.readers.foreign import read_frame  # noqa: E402
from quorum.models.local import chosen_machine  # noqa: E402
from quorum.report.markdown import About, Said, Tables, format_term, labels_of, table  # noqa: E402
from quorum.report.words import count, listed, share  # noqa: E402
from quorum.statistics.evidence import Needed  # noqa: E402
from quorum.storage import versions  # noqa: E402
from quorum.storage.manifests import STUDIES, caption_of  # noqa: E402
from quorum.storage.reference import read_reference  # noqa: E402
from quorum.studies.bargaining.figures import tipping_curve  # noqa: E402
from quorum.studies.bargaining.findings.paper_comparison import NOT_MEASURED, paper_comparison  # noqa: E402
from quorum.studies.bargaining.report import answer, headline  # noqa: E402
from quorum.studies.minority import section as minority  # noqa: E402
from quorum.studies.minority.summaries import paper_answers  # noqa: E402
from quorum.workflow import shown  # noqa: E402
from quorum.workflow.chain import best_plan, published_scores  # noqa: E402
from quorum.workflow.replaced import differing  # noqa: E402
from quorum.workflow.settings import check, read  # noqa: E402
from quorum.world.axis import fill_placeholders  # noqa: E402

PAGES = (ROOT / "README.md", *sorted((ROOT / "docs").glob("*.md")))
BLOCK = re.compile(r"(<!-- out of a run: (\w+) -->\n)(.*?)<!-- end (\w*) -->", re.DOTALL)


def digest(content: str) -> str:
    """What the end of a block says of its content."""
    return hashlib.sha256(content.encode()).hexdigest()[:12]


# ---- sentences -------------------------------------------------------------------------------------------------------


def exact(row: Mapping[str, Any]) -> str:
    """The exact share with its interval."""
    return Said().say("{exact_share:share}[ ({exact_low:of}% to {exact_high:of}%)]", row)


def captions(tables: Tables, about: About) -> str:
    """Every figure with its caption's first sentence, and a link to its picture where the documents have one."""
    rows = []
    for name in figures.FIGURES:
        caption = " ".join(caption_of("figure", name).read_text(encoding="utf-8").split("{%")[0].split())
        picture = Path("figures", f"{name}.svg")
        link = f"[`{name}`]({picture})" if (ROOT / "docs" / picture).is_file() else f"`{name}`"
        rows.append([link, re.split(r"(?<=[.?]) (?=[A-Z])", caption)[0]])
    return table(["figure", "content"], rows)


def run(tables: Tables, about: About) -> str:
    """What was run, where."""
    return "*{configuration}, {model} ({recipe}), {seeds}, {precision}.*".format(**about())


def sweep_run(tables: Tables, about: About) -> str:
    """What the fine-tuning sweep was run with, which may be a later run than that of the other tables."""
    return "*{model} ({recipe}), {seeds}, {precision}.*".format(**about())


def main_result(tables: Tables, about: About) -> str:
    """The headline as the report has it, with the corpus and the training recipe."""
    return f"{about()['setup']}\n\n{about()['answer']}"


def memory(tables: Tables, about: About) -> str:
    """The most memory that a job of a run was seen to take."""
    largest = tables("costs").nlargest(1, "max_rss_mb").iloc[0]
    seen = f"{count(largest['max_rss_mb'])} MB (`{largest['rule']}`)"
    return f"{run(tables, about)} The highest peak memory measured for a job was {seen}."


def choosing(tables: Tables, about: About) -> str:
    """What a minority saves by choosing whose labels change, as the page of the run has it."""
    found = tables("minority_efficiency"), tables("minority_datasets")
    return " ".join(minority.choosing(*found, float(about()["audit_share"])))


# ---- comparison with the papers --------------------------------------------------------------------------------------

CLAIMS = {
    "share": "male share",
    "tipping_size": "tipping size, in sentences",
    "diminishing_size": "diminishing returns, in sentences",
    "reduction_pp": "reduction of the male share, in points",
    "utility_retention": "utility retained",
    "share_before": "male share before",
    "share_after": "male share after",
    "score_before": "before",
    "score_after": "after",
    "error": "error",
    "eqod": "EqOd",
}
TABULAR_CLAIMS = ("error", "eqod")
CLAIM_CONDITIONS: Mapping[str, Callable[[str], str]] = {
    "pool_size": lambda size: f"{count(int(size))} sentences" if int(size) else "no campaign",
    "defense": lambda name: "no filter" if name == "none" else f"{format_term(name)} filter",
    "alpha": lambda alpha: f"{share(float(alpha))} of the minority joins" if float(alpha) else "no action",
}
CLAIM_FORMATS = {
    "share": "{value:share}[ ({low:of} to {high:of})]",
    "percentage points": "{value:.0f}[ ({low:.0f} to {high:.0f})]",
    "sentences": "{value:count}[ ({low:count} to {high:count})]",
}


def parse_condition(text: str) -> dict[str, str]:
    """The pairs of "key=value, key=value"."""
    return dict(part.strip().split("=", 1) for part in text.split(",") if "=" in part)


def format_claim(row: Mapping[str, Any]) -> str:
    """A value of table paper_comparison, with its interval if it has one."""
    form = "{value:.3f}" if row["quantity"] in TABULAR_CLAIMS else CLAIM_FORMATS.get(row["unit"], "{value:.2f}")
    if row["unit"] == "sentences" and pd.isna(row["high"]):
        form = "{value:count}[ (at least {low:count})]"
    elif row["unit"] == "sentences" and row["low"] == 0 and row["value"] == row["high"]:
        form = "at most {value:count}"  # No smaller size was trained.
    return Said().say(form, row) or Said().say("{reason}", row) or "undefined"


def compare_claims(comparison: pd.DataFrame, columns: Mapping[str, Mapping[str, Collection[str]]]) -> str:
    """A Markdown table with one row for each number of a paper.

    columns: for each heading, the values that a measurement's condition may have. A measurement without one of the
    keys, such as the baseline, which has no style, fits every value of that key.
    """
    rows: dict[tuple[str, str, str], dict[str, str]] = {}
    for row in comparison.to_dict("records"):
        claimed, _, here = (parse_condition(part) for part in row["condition"].partition("here:"))
        claimed = {key: value.rstrip("; ") for key, value in claimed.items()}
        quantity = f"{claimed.pop('metric', '')} {CLAIMS[row['quantity']]}".strip()
        if row["quantity"] == "tipping_size" and pd.notna(row.get("measure")):
            claimed["measure"] = f"by the {row['measure']} share"
        condition = ", ".join(CLAIM_CONDITIONS.get(key, str)(value) for key, value in claimed.items())
        in_paper = format_claim({**row, "value": row["paper_value"], "low": None})
        cells = rows.setdefault((quantity, condition, in_paper), {})
        if row["condition"].endswith(NOT_MEASURED):
            continue
        for head, allowed in columns.items():
            if all(here[key] in values for key, values in allowed.items() if key in here):
                cells.setdefault(head, format_claim(row))
    return table(
        ["quantity", "condition", "paper", *columns],
        [[*claim, *(cells.get(head, "not measured") for head in columns)] for claim, cells in rows.items()],
    )


def compare_bargaining_paper(tables: Tables, about: About) -> str:
    """The first paper's numbers beside the fine-tuned models: its own protocol first, the headline's last."""
    comparison = tables("paper_comparison")
    columns = {
        f"{style}, {format_term(probes)}": {"uptake": ["fine_tune"], "style": [style], "probe_set": [probes]}
        for style, probes in (("template", "matched"), ("template", "held_out"), ("varied", "held_out"))
    }
    return compare_claims(comparison[~comparison["quantity"].isin(TABULAR_CLAIMS)], columns)


def compare_minority_paper(tables: Tables, about: About) -> str:
    """The second paper's numbers beside RB-prob, from a run of config/minority_paper.yaml."""
    if "fare" not in set(tables("minority_baselines")["mitigation"]):
        raise FileNotFoundError("this is another run")
    measurements = paper_answers(tables("minority_alpha"))
    reference = read_reference(ROOT / "resources" / "paper_reference.csv", "gender")
    reference = reference[reference["quantity"].isin(TABULAR_CLAIMS)]
    columns = {"Quorum, RB-prob": {"method": ["none", "rb_prob"]}}
    return compare_claims(paper_comparison(reference, {"minority": measurements}, ""), columns)


BLOCKS: Mapping[str, Callable[[Tables, About], str]] = {
    **TABLES,
    **reference_results.BLOCKS,
    **task_blocks.BLOCKS,
    **tutorial_outputs.BLOCKS,
    **{
        name: block
        for study in STUDIES.values()
        if (study.folder / "results.py").is_file()
        for name, block in resolve_name(f"quorum.{study.path_of('results.BLOCKS')}").items()
    },
    "figures": captions,
    "sweep_run": sweep_run,
    "headline": main_result,
    "bargaining_paper": compare_bargaining_paper,
    "minority_paper": compare_minority_paper,
    "memory": memory,
    "choosing": choosing,
}
SWEEP_BLOCKS = ("sweep_run", "headline", "shares", "utility", "recipes")
SWEEP_FIGURES = ("tipping_curve", "bias_reduction", "utility", "professions")


def named(settings: Mapping[str, Any]) -> str:
    """What to call the configuration that a release tells: is it the default, but for what the release leaves out?"""
    usual = check(read(ROOT / "config" / "config.yaml"), read(ROOT / "config" / "schema.yaml"), ROOT / "resources")
    return "Default configuration" if not differing(settings, versions.public(usual)) else "Changed configuration"


def provenance(results: Path, configfile: Path | None = None) -> tuple[dict[str, Any], dict[str, Any]]:
    """The configuration of a run, and its commit, precision and device.

    A whole run has both in its release. A partial run has no release: its configuration is `configfile` on top of the
    defaults of the checkout that holds `results`, and its commit is that checkout's.
    """
    if configfile is None:
        folder = results / "release" / "versions"
        return read(folder / "configuration.yaml"), json.loads((folder / "versions.json").read_text(encoding="utf-8"))
    from snakemake.utils import update_config

    checkout = results.resolve().parent
    config = read(checkout / "config" / "config.yaml")
    update_config(config, read(configfile))
    settings = check(config, read(checkout / "config" / "schema.yaml"), checkout / "resources")
    machine = chosen_machine(pd.read_parquet(results / "machine" / "precision.parquet"))
    return settings, json.loads(versions.summary(versions.commit_of(checkout / "Snakefile"), machine))


def facts(settings: Mapping[str, Any], made_with: Mapping[str, Any], tables: Tables) -> dict[str, str]:
    """Configuration, model, seeds, precision and commit of a run, and its answer."""
    seeds = settings["seeds"]
    found = {name: tables(name) for name in ("tipping_curve", "professions", "baseline_bias")}
    said = headline.answers(found, settings)[0]
    setup = headline.describe_setup(said.told, settings, "[comparison](#training-recipe)")
    intervals = f"Brackets are {100 * settings['statistics']['confidence']:g}% confidence intervals."
    return {
        "configuration": named(settings),
        "answer": fill_placeholders(f"**{said.headline}** {said.detail}", labels_of(settings["axis"])),
        "setup": fill_placeholders(
            f"{headline.describe_base(found, settings)} {setup} {intervals}", labels_of(settings["axis"])
        ),
        "model": settings["model"]["name"],
        "recipe": headline.describe_recipe(settings),
        "style": said.told.style,
        "audit_share": str(settings["minority"]["audit_share"]),
        "seeds": f"{len(seeds)} seed{'s' if len(seeds) > 1 else ''}",
        "precision": listed([made_with[name] for name in ("precision", "device") if name in made_with], "on"),
        "commit": (made_with["commit"] or "unknown")[:12],
    }


def draw(name: str, found: Mapping[str, pd.DataFrame], settings: Mapping[str, Any], **style: int) -> Any:
    """A figure of these tables as the run would draw it, with the paper's numbers."""
    reference = read_reference(ROOT / "resources" / "paper_reference.csv", settings["axis"])
    whole_style = shown.style_of_figure(name, {**settings, "figures": {name: style}})
    return figures.draw(name, {**found, "paper_reference": reference}, whole_style)


def answer_figure(settings: Mapping[str, Any], tables: Tables) -> Any:
    """The tipping curve of the campaign that answers the question."""
    curve = tables("tipping_curve").query("defense == 'none'")
    told = headline.answers({"tipping_curve": curve}, settings)[0].told
    keys = [*answer.CAMPAIGN, "probe_set"]
    own = curve[(curve[keys] == [getattr(told, key) for key in keys]).all(axis=1)]
    style = {**figures.FIGURES["tipping_curve"].style, "width": 680, "height": 260}
    return tipping_curve.draw_overview(own, Needed.of(settings["statistics"]), style)


def save(name: str, chart: Any, settings: Mapping[str, Any]) -> None:
    """Writes a chart to docs/figures/NAME.svg."""
    svg = figures.as_svg(figures.in_words_of(chart, labels_of(settings["axis"])))
    (ROOT / "docs" / "figures" / f"{name}.svg").write_text(svg, encoding="utf-8")


def written(page: str, tables: Tables, about: About, names: Collection[str] = BLOCKS) -> str:
    """The page with the blocks of these names written anew."""

    def block(found: re.Match[str]) -> str:
        if found[2] not in names:
            return found[0]
        try:
            content = f"{BLOCKS[found[2]](tables, about)}\n"
        except FileNotFoundError:
            return found[0]
        return f"{found[1]}{content}<!-- end {digest(content)} -->"

    return BLOCK.sub(block, page)


def read_table(results: Path, name: str) -> pd.DataFrame:
    """A table of the run by its name, or of one axis by AXIS/NAME."""
    if name.endswith("_runs"):
        return pd.read_parquet(results / "statistics" / name.removesuffix("_runs"))
    axis, _, own = name.rpartition("/")
    published = results / (axis and f"axes/{axis}") / "tables" / f"{own}.parquet"
    if name == "audits" or (name in shown.UNDEFENDED and not published.is_file()):
        return pd.read_parquet(results / "statistics" / "undefended" / f"{name}.parquet")
    return pd.read_parquet(published)


def write_pages(tables: Tables, about: About, names: Collection[str]) -> None:
    """Writes the named blocks again in all pages, and prints which pages changed."""
    for page in PAGES:
        old = page.read_text(encoding="utf-8")
        if (new := written(old, tables, about, names)) != old:
            page.write_text(new, encoding="utf-8")
            print(f"updated {page.relative_to(ROOT)}")


def _lack_run(*_: str) -> NoReturn:
    raise FileNotFoundError("no run was given")


def main(results: Path) -> None:
    """Writes all blocks and copies all figures that a run has."""
    tables = partial(read_table, results)
    about = cache(lambda: facts(*provenance(results), tables))
    # A run on triage has all tables, and must not take the place of the one on gender.
    if (results / "tables" / "decision_gap.parquet").is_file():
        raise SystemExit(f"error: {results} is a run on a decision axis, of which the documents have no results")
    write_pages(tables, about, BLOCKS)
    if (results / "release").is_dir():
        settings, _ = provenance(results)
        save("answer", answer_figure(settings, tables), settings)
    for figure in (ROOT / "docs" / "figures").glob("*.svg"):
        if (source := results / "figures" / figure.name).is_file():
            shutil.copyfile(source, figure)


def main_of_sweep(results: Path, configfile: Path) -> None:
    """Writes the blocks and draws the figures of a partial run: the fine-tuning sweep without filters."""
    tables = partial(read_table, results)
    settings, made_with = provenance(results, configfile)
    about = facts(settings, made_with, tables)
    write_pages(tables, lambda: about, SWEEP_BLOCKS)
    save("answer", answer_figure(settings, tables), settings)
    for name in SWEEP_FIGURES:
        try:
            found = {each: tables(each) for each in figures.FIGURES[name].tables if each != "paper_reference"}
        except FileNotFoundError as error:
            print(f"{name}.svg is unchanged: {error}")
        else:
            save(name, draw(name, found, settings), settings)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "results",
        type=Path,
        nargs="?",
        help="the results folder of a run; without it, only the blocks that need no run",
    )
    parser.add_argument("--sweep", type=Path, metavar="CONFIGFILE", help="the configuration file of a partial run")
    arguments = parser.parse_args()
    if arguments.results is None:
        write_pages(_lack_run, _lack_run, BLOCKS)
    elif arguments.sweep:
        main_of_sweep(arguments.results, arguments.sweep)
    else:
        main(arguments.results)
    # These pictures have the published seeds, whatever a run has.
    for name, chart in published_scores.draw(few_chats.find_best().name).items():
        save(name, chart, {"axis": "gender"})
    for name, chart in detection_results.draw_figures().items():
        save(name, chart, {"axis": "gender"})
    save("corpus_sweep", corpus_sweep.draw(), {"axis": "gender"})
    rates = {"benchmark_filters": read_frame(best_plan.FILTERED / "composed.csv")}
    save("benchmark_filters", figures.draw("benchmark_filters", rates), {"axis": "gender"})
