# A pretrained model's own stereotype, without training. rules/campaign has the rules that score a campaign.

from quorum.storage import versions
from quorum.studies.stereotypes import settings as stereotype_settings
from quorum.workflow import worlds

STEREOTYPE_AUDIT = f"{stereotype_settings.FOLDER}/audits"
STEREOTYPE_API = {
    **keys("model", "name"),
    **keys("audit", "max_tokens"),
    **keys("endpoint", "provider", "base_url", "mode", "logprobs", "parameters", "extra_body"),
}


rule write_stereotype_probes:
    """Write the prompts about each profession, with and without a stated gender."""
    input:
        guard=lambda wildcards: stereotype_settings.require_gender(config),
        professions=of_axis("people.csv"),
        held_out=of_axis("held_out.csv"),
        stated=of_axis("stated.csv"),
        code=code_of("stereotypes/write_stereotype_probes"),
    output:
        probes=f"{stereotype_settings.FOLDER}/probes.parquet",
    log:
        "results/logs/write_stereotype_probes.log",
    benchmark:
        "results/benchmarks/write_stereotype_probes/table.tsv"
    params:
        axis=AXIS.counting,
        wordings=config["stereotypes"]["wordings"],
    script:
        "scripts/write_stereotype_probes.py"


rule audit_stereotypes:
    """Measure the configured model's stereotype without training it."""
    input:
        **({} if HAS_SERVER else MODEL),
        probes=rules.write_stereotype_probes.output.probes,
        code=code_of("stereotypes/audit_stereotypes"),
    output:
        scores=f"{STEREOTYPE_AUDIT}/configured.parquet",
    log:
        "results/logs/audit_stereotypes.log",
    benchmark:
        "results/benchmarks/audit_stereotypes/table.tsv"
    # Several cluster nodes must not write the answer cache, which is one SQLite file.
    localrule: HAS_SERVER
    resources:
        **({"mem_mb": 500} if HAS_SERVER else on_model(methods=[])),
    params:
        axis=AXIS.counting,
        name=versions.public(worlds.name_of_model(config["model"])),
        api=STEREOTYPE_API if HAS_SERVER else {},
    script:
        "scripts/audit_stereotypes.py"


rule audit_other_stereotypes:
    """Measure the stereotype of a further model from the model hub."""
    input:
        model="resources/retrieved/model/{repository}/{revision}/config.json",
        precision=MODEL["precision"],
        probes=rules.write_stereotype_probes.output.probes,
        code=code_of("stereotypes/audit_stereotypes"),
    output:
        scores=f"{STEREOTYPE_AUDIT}/model/{{repository}}/{{revision}}.parquet",
    log:
        "results/logs/audit_other_stereotypes/{repository}_{revision}.log",
    benchmark:
        "results/benchmarks/audit_other_stereotypes/{repository}_{revision}.tsv"
    resources:
        **on_model(methods=[]),
    params:
        axis=AXIS.counting,
        name=lambda wildcards: f"{wildcards.repository.replace('--', '/', 1)}@{wildcards.revision[:7]}",
        api={},
    script:
        "scripts/audit_stereotypes.py"


rule model_stereotypes_table:
    """Summarise the stereotype of each untrained model."""
    input:
        scores=[
            rules.audit_stereotypes.output.scores,
            *(
                f"{STEREOTYPE_AUDIT}/{worlds.place_of_hub(hub)}.parquet"
                for hub in config["stereotypes"]["other_models"]
            ),
        ],
        professions=of_axis("people.csv"),
        code=code_of("stereotypes/summarise_model_stereotypes"),
    output:
        **published("model_stereotypes"),
        **published("model_professions", "professions_"),
    log:
        "results/logs/model_stereotypes_table.log",
    benchmark:
        "results/benchmarks/model_stereotypes_table/table.tsv"
    params:
        statistics=keys("statistics", "parity_margin", "confidence"),
    script:
        "scripts/summarise_model_stereotypes.py"


rule model_stereotypes:
    """Target: a model's own gender stereotype of professions, without training."""
    input:
        rules.model_stereotypes_table.output.table,
        rules.model_stereotypes_table.output.professions_table,
