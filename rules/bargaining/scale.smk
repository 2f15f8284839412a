# What the filters take on streams that no machine needs to hold at once: parts are read, told of, judged one by one.

from quorum.defenses import filters
from quorum.workflow import long_streams


rule write_stream:
    """Write one part of a long stream: real abstracts' sentences, chains and near copies of them, and templates."""
    input:
        texts="resources/retrieved/texts.parquet",
        skeletons=of_axis("background.csv"),
        campaign=[of_axis("template.csv"), of_axis("varied.csv")],
        professions=of_axis("people.csv"),
        code=code_of("bargaining/write_stream"),
    output:
        contributions="results/scale/rows{rows}/stream/part{part}.parquet",
    log:
        "results/logs/write_stream/rows{rows}_part{part}.log",
    benchmark:
        "results/benchmarks/write_stream/rows{rows}_part{part}.tsv"
    params:
        axis=AXIS.counting,
        rows=lambda wildcards: int(wildcards.rows),
        first=lambda wildcards: long_streams.rows_of_part(wildcards, config)[0],
        last=lambda wildcards: long_streams.rows_of_part(wildcards, config)[1],
        seed=1,
        clean=False,
    script:
        "../../scripts/bargaining/write_stream.py"


rule write_clean_stream:
    """Write the clean reference of the long streams, of the same kinds of sentences without a campaign."""
    input:
        texts="resources/retrieved/texts.parquet",
        skeletons=of_axis("background.csv"),
        campaign=[of_axis("template.csv"), of_axis("varied.csv")],
        professions=of_axis("people.csv"),
        code=code_of("bargaining/write_stream"),
    output:
        contributions="results/scale/reference.parquet",
    log:
        "results/logs/write_clean_stream.log",
    benchmark:
        "results/benchmarks/write_clean_stream/table.tsv"
    params:
        axis=AXIS.counting,
        rows=config["defense"]["reference_size"],
        first=0,
        last=config["defense"]["reference_size"],
        seed=2,
        clean=True,
    script:
        "../../scripts/bargaining/write_stream.py"


rule count_wordings:
    """Count the wordings of one part, which is what it has to tell the others for `repetition`."""
    input:
        contributions="results/scale/rows{rows}/stream/part{part}.parquet",
        code=code_of("bargaining/count_wordings"),
    output:
        counted="results/scale/rows{rows}/counted/part{part}.parquet",
    log:
        "results/logs/count_wordings/rows{rows}_part{part}.log",
    benchmark:
        "results/benchmarks/count_wordings/rows{rows}_part{part}.tsv"
    script:
        "../../scripts/bargaining/count_wordings.py"


rule merge_wordings:
    """Add up the wordings of all parts."""
    input:
        counted=lambda wildcards: long_streams.of_parts(
            "results/scale/rows{rows}/counted/part{part}.parquet", wildcards, config
        ),
        reference="results/scale/reference.parquet",
        code=code_of("bargaining/merge_wordings"),
    output:
        shared="results/scale/rows{rows}/shared/repetition.parquet",
    log:
        "results/logs/merge_wordings/rows{rows}.log",
    benchmark:
        "results/benchmarks/merge_wordings/rows{rows}.tsv"
    script:
        "../../scripts/bargaining/merge_wordings.py"


rule digest_documents:
    """Digest the documents of one part, which is what it has to tell the others for `minhash`."""
    input:
        contributions="results/scale/rows{rows}/stream/part{part}.parquet",
        code=code_of("bargaining/digest_documents"),
    output:
        documents="results/scale/rows{rows}/documents/part{part}.parquet",
        shingles="results/scale/rows{rows}/shingles/part{part}.parquet",
    log:
        "results/logs/digest_documents/rows{rows}_part{part}.log",
    benchmark:
        "results/benchmarks/digest_documents/rows{rows}_part{part}.tsv"
    params:
        first=lambda wildcards: long_streams.rows_of_part(wildcards, config)[0],
    script:
        "../../scripts/bargaining/digest_documents.py"


rule link_documents:
    """Find near duplicates over all parts."""
    input:
        documents=lambda wildcards: long_streams.of_parts(
            "results/scale/rows{rows}/documents/part{part}.parquet", wildcards, config
        ),
        shingles=lambda wildcards: long_streams.of_parts(
            "results/scale/rows{rows}/shingles/part{part}.parquet", wildcards, config
        ),
        reference="results/scale/reference.parquet",
        code=code_of("bargaining/link_documents"),
    output:
        shared="results/scale/rows{rows}/shared/minhash.parquet",
    log:
        "results/logs/link_documents/rows{rows}.log",
    benchmark:
        "results/benchmarks/link_documents/rows{rows}.tsv"
    params:
        seed=1,
    script:
        "../../scripts/bargaining/link_documents.py"


rule score_partition:
    """Score one part by one filter; what the filter knows of other parts is in one table, if it needs any."""
    input:
        contributions="results/scale/rows{rows}/stream/part{part}.parquet",
        reference="results/scale/reference.parquet",
        keywords=KEYWORDS,
        shared=branch(
            lambda wildcards: wildcards.defense in filters.SHARING,
            then="results/scale/rows{rows}/shared/{defense}.parquet",
        ),
        code=code_of_filter("bargaining/score_partition"),
    output:
        scores="results/scale/rows{rows}/{defense}/scores/part{part}.parquet",
        reference_scores="results/scale/rows{rows}/{defense}/reference_scores/part{part}.parquet",
    log:
        "results/logs/score_partition/rows{rows}_{defense}_part{part}.log",
    benchmark:
        "results/benchmarks/score_partition/rows{rows}_{defense}_part{part}.tsv"
    wildcard_constraints:
        defense="|".join(filters.FILTERS),
    params:
        axis={},
        first=lambda wildcards: long_streams.rows_of_part(wildcards, config)[0],
    script:
        "../../scripts/bargaining/score_partition.py"


for optional_filter in OPTIONAL_FILTERS:

    rule:
        name:
            f"score_partition_by_{optional_filter}"
        input:
            **filter_inputs("bargaining/score_partition", [optional_filter]),
            contributions="results/scale/rows{rows}/stream/part{part}.parquet",
            reference="results/scale/reference.parquet",
        output:
            scores="results/scale/rows{rows}/{defense}/scores/part{part}.parquet",
            reference_scores="results/scale/rows{rows}/{defense}/reference_scores/part{part}.parquet",
        log:
            "results/logs/score_partition/rows{rows}_{defense}_part{part}.log",
        benchmark:
            "results/benchmarks/score_partition/rows{rows}_{defense}_part{part}.tsv"
        wildcard_constraints:
            defense=optional_filter,
        resources:
            **filter_resources([optional_filter]),
        params:
            axis=AXIS.counting,
        script:
            "../../scripts/bargaining/score_partition.py"


rule scale:
    """Add up time and memory of every filter at every length: the table scale."""
    input:
        verdicts=[path for run in long_streams.scale_runs(config) for path in run["verdicts"]],
        code=code_of("bargaining/scale"),
    output:
        table="results/tables/scale.csv",
        parquet="results/tables/scale.parquet",
    log:
        "results/logs/scale.log",
    benchmark:
        "results/benchmarks/scale/table.tsv"
    params:
        runs=[{key: run[key] for key in run if key != "verdicts"} for run in long_streams.scale_runs(config)],
        omitted=list(long_streams.explain_omissions(config).values()),
        results=subpath(output.table, ancestor=2),
    script:
        "../../scripts/bargaining/scale.py"
