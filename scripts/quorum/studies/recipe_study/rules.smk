# How much does the tipping size depend on the training recipe?

from quorum.storage.manifests import STUDIES
from quorum.storage.published import TableRule
from quorum.studies.recipe_study.settings import recipes

RECIPES = recipes(config)


rule trace_recipe:
    """Train by one recipe on campaigns that grow until the model is at parity."""
    input:
        **MODEL,
        **trials("recipe_study", config["recipe_study"]["background_size"]),
        code=code_of("recipe_study/trace_recipe"),
    output:
        runs="results/statistics/recipe_study/{recipe}/seed{seed}.parquet",
    log:
        "results/logs/trace_recipe/{recipe}_seed{seed}.log",
    benchmark:
        "results/benchmarks/trace_recipe/{recipe}_seed{seed}.tsv"
    wildcard_constraints:
        recipe="|".join(RECIPES),
    resources:
        **on_model(60, [recipe["method"] for recipe in RECIPES.values()]),
    params:
        axis=AXIS.counting,
        sweep=keys("recipe_study", "background_size", "ratios") | keys("statistics", "parity_margin"),
        schedule=lambda wildcards: RECIPES[wildcards.recipe],
    script:
        "scripts/trace_recipe.py"


TABLE_RULES["recipe_study_table"] = TableRule(
    dict(
        runs=expand(
            "results/statistics/recipe_study/{recipe}/seed{seed}.parquet",
            recipe=RECIPES,
            seed=config["recipe_study"]["seeds"],
        )
    ),
    keys("statistics", "parity_margin", "confidence"),
)


rule recipe_study:
    """Target: how much does the training recipe matter?"""
    input:
        STUDIES["recipe_study"].outputs,
