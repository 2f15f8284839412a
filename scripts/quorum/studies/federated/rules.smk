# What does a campaign move where hospitals train together?

from quorum.storage.manifests import STUDIES
from quorum.storage.published import TableRule
from quorum.studies.federated.settings import servers, servers_of_people
from quorum.workflow import paths, trainings


rule federate:
    """Let hospitals train together, by every server, with members of the campaign in none, few or many of them."""
    input:
        **MODEL,
        **both_sides("federated.voices", config["federated"]["voices"]),
        reference=paths.reference(config),
        code=code_of("federated/federate"),
    output:
        runs="results/statistics/federated/seed{seed}.parquet",
    log:
        "results/logs/federate/seed{seed}.log",
    benchmark:
        "results/benchmarks/federate/seed{seed}.tsv"
    resources:
        **on_model(60, models=2),
    params:
        federated=keys("federated", "hospitals", "rounds", "voices"),
        axis=AXIS.counting,
        servers=servers(config),
        schedule={**trainings.whole_schedule(config), **keys("federated", "epochs")},
        held_back=200,  # clean sentences that the model does not learn, for its loss
    script:
        "scripts/federate.py"


TABLE_RULES["federated_table"] = TableRule(
    dict(runs=expand("results/statistics/federated/seed{seed}.parquet", seed=config["federated"]["seeds"])),
    keys("statistics", "confidence"),
)


rule federated_people:
    """Let a minority relabel its rows where hospitals train together, or noise hides each person."""
    input:
        code=code_of("federated/federated_people"),
    output:
        **published("federated_people"),
    log:
        "results/logs/federated_people.log",
    benchmark:
        "results/benchmarks/federated_people/table.tsv"
    resources:
        runtime=growing(10),
    params:
        minority=keys("minority", "seeds", "alphas", "audit_share"),
        world=config["minority"]["structural"],
        hospitals=config["federated"]["hospitals"],
        servers=servers_of_people(config),
    script:
        "scripts/federated_people.py"


rule federated:
    """Target: what if hospitals train by federated learning?"""
    input:
        STUDIES["federated"].outputs,
