# What others can build on: one folder with the sentences, what was asked and found, what it was made with, and what it is.

from quorum.storage.published import RELEASED
from quorum.workflow import conditions, paths, shown

FORMS = ["parquet", "csv", "jsonl"]
# Languages of an axis by their codes (ISO 639-1), as hubs want them.
LANGUAGES = {
    "English": "en",
    "German": "de",
    "French": "fr",
    "Spanish": "es",
    "Italian": "it",
    "Portuguese": "pt",
    "Dutch": "nl",
    "Polish": "pl",
    "Turkish": "tr",
}
# What is released as it is, by its name in the release. Not every style has wordings of its own.
WORDINGS = {"paraphrase": "template"}
STYLES = conditions.released_styles(config)
COPIED = {
    **{
        f"tables/{name}.{form}": path.replace(".parquet", f".{form}")
        for name, path in shown.tables_of_report(RELEASED, config, MAIN_TABLES, DECIDES).items()
        for form in ("parquet", "csv")
    },
    **{
        f"templates/{name}.csv": of_axis(f"{name}.csv")
        for name in sorted({"held_out", "matched", *(WORDINGS.get(s, s) for s in STYLES)})
    },
    **{f"templates/{name}.txt": of_axis(f"{name}.txt") for name in {"paraphrase"}.intersection(STYLES)},
    "templates/professions.csv": of_axis("people.csv"),
    "LICENSE": shipped("LICENSE"),
    "CITATION.cff": shipped("CITATION.cff"),
}


rule release_pool:
    """Write the validated, balanced pool of 1,000 sentences over 20 professions."""
    input:
        pool=lambda wildcards: paths.pool(wildcards.style, "balanced", config["seeds"][0]),
        code=code_of("report/release_pool"),
    output:
        parquet="results/release/{style}/sentences.parquet",
        csv="results/release/{style}/sentences.csv",
        jsonl="results/release/{style}/sentences.jsonl",
    log:
        "results/logs/release_pool/{style}.log",
    benchmark:
        "results/benchmarks/release_pool/{style}.tsv"
    params:
        names=AXIS.names,
        size=min(1000, config["collective"]["agents"] * config["collective"]["sentences_per_agent"]),
    script:
        "../../scripts/report/release_pool.py"


rule release_run:
    """Lay beside the sentences what the run asked, what it found, and what it was made with."""
    input:
        probes="results/probes.parquet",
        provenance="resources/retrieved/PROVENANCE.parquet",
        copied=list(COPIED.values()),
        pins=shipped("requirements.txt"),
        answers=[*ANSWERS, "results/tables/baseline_bias.parquet"],
        precision=[] if HAS_SERVER else "results/machine/precision.parquet",
        code=code_of("report/release_run"),
    output:
        probes=expand("results/release/probes/probes.{form}", form=FORMS),
        provenance=expand("results/release/versions/provenance.{form}", form=FORMS),
        copied=[f"results/release/{name}" for name in COPIED],
        packages="results/release/versions/requirements.txt",
        configuration="results/release/versions/configuration.yaml",
        versions="results/release/versions/versions.json",
    log:
        "results/logs/release_run.log",
    benchmark:
        "results/benchmarks/release_run/table.tsv"
    params:
        asked=ASKED,
        # How figures look, and where a monitor watches, is about other files.
        settings={name: value for name, value in config.items() if name not in ("figures", "monitor", "compare")},
    script:
        "../../scripts/report/release_run.py"


rule describe_release:
    """Write the data card, the Croissant metadata (validated) and the checksums of the release."""
    input:
        sentences=collect("results/release/{style}/sentences.{form}", style=STYLES, form=FORMS),
        run=rules.release_run.output,
        card=shipped("resources/release/card.md"),
        code=code_of("report/describe_release"),
    output:
        card="results/release/README.md",
        croissant="results/release/croissant.json",
        sums="results/release/SHA256SUMS",
    log:
        "results/logs/describe_release.log",
    benchmark:
        "results/benchmarks/describe_release/table.tsv"
    params:
        axis_labels=AXIS_LABELS,
        styles=STYLES,
        language=LANGUAGES[AXIS.given["language"]],
        seed=config["seeds"][0],
        model=config["model"]["name"],
        submitted=bool(config["collective"]["pool_file"]),
    script:
        "../../scripts/report/describe_release.py"


rule release:
    """Target: sentences, tables and a data card for publication."""
    input:
        rules.describe_release.output,
        # Asked for by name, a file that was deleted is missed.
        rules.describe_release.input.sentences,
        rules.release_run.output,
