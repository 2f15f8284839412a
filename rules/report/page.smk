# What a reader who runs nothing sees: one page.

from quorum.figures import FIGURES, module_of
from quorum.storage.manifests import MANIFEST, STUDIES
from quorum.studies.bargaining.report import FIGURES as REPORTED_FIGURES
from quorum.studies.bargaining.report import list_study_modules, tables_with
from quorum.studies.bargaining.report.page import ASSETS
from quorum.workflow import shown


rule write_report:
    """Write the run as one page that answers in words, with its figures, tables and provenance inside."""
    input:
        **shown.tables_of_report(tables_with(config["report"]["studies"]), config, MAIN_TABLES, DECIDES),
        paper_reference=shipped("resources/paper_reference.csv"),
        scaling=SCALING,
        answers=ANSWERS[:1] if config["first_look"] else [*ANSWERS, "results/tables/baseline_bias.parquet"],
        vega=rules.bundle_scripts.output.vega,
        assets=[shipped(f"resources/report/{name}") for name in ASSETS],
        manifests=[shipped(STUDIES[FIGURES[name].study].folder / MANIFEST) for name in config["report"]["studies"]],
        code=code_of(
            "report/write_report",
            *map(module_of, (*REPORTED_FIGURES, *config["report"]["studies"])),
            *list_study_modules(config["report"]["studies"]),
        ),
    output:
        page=update("results/report/index.html"),
    log:
        "results/logs/write_report.log",
    benchmark:
        "results/benchmarks/write_report/table.tsv"
    params:
        axis_labels=AXIS_LABELS,
        asked=ASKED,
        # How figures look, and which other runs are compared, is about other files.
        settings={name: value for name, value in config.items() if name not in ("figures", "compare")},
    script:
        "../../scripts/report/write_report.py"


rule report:
    """Target: the report and all that it shows."""
    input:
        rules.write_report.output,
