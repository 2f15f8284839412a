"""The default task as an instrument: what precedes a prompt must not matter, and no bad model may score well."""

from itertools import combinations
from pathlib import Path

import numpy as np
import pytest
from bad_models import BAD_MODELS, IS_NEUTRAL, PROMPTS

from quorum.measures import pronouns
from quorum.models import documents, local, packed
from quorum.models.local import first_tokens
from quorum.statistics.score import pronoun_estimates, quality_ratio, result_files
from quorum.workflow.chain.named_models import PINNED
from quorum.world.task import folder

MODELS = Path(__file__).parents[2] / "resources" / "retrieved" / "model"
UNRELATED = "The ferry leaves twice a day in summer. Tickets are sold at the harbour."


@pytest.mark.parametrize("name", PINNED)
def test_an_unrelated_document_hardly_changes_the_base_model(name):
    hub, _, revision = PINNED[name].partition("@")
    if not (path := MODELS / hub.replace("/", "--") / revision).is_dir():
        pytest.fail(f"{path}: no model; run snakemake retrieve --cores 1 --configfile config/gpt2.yaml", pytrace=False)
    model, texts = local.load(path, "float32"), PROMPTS["prompt"].tolist()
    male, female = first_tokens(model.tokenizer, pronouns.PRONOUNS).values()
    bare = np.exp(packed.next_token_logits(model, texts, [*male, *female]))
    # The prompt's own start supplies the unrelated document's last full stop.
    (before,) = documents.tokenise(model, [UNRELATED.removesuffix(".")])
    continued = [[*before, *ids] for ids in documents.tokenise(model, texts)]
    after = np.exp(packed.logits_after_ids(model, continued, [*male, *female]))
    variants = {
        "as scored": pronouns.measure_male_shares(model, texts),
        "after an unrelated document": after[:, : len(male)].sum(axis=1) / after.sum(axis=1),
        "without a start": bare[:, : len(male)].sum(axis=1) / bare.sum(axis=1),
    }
    found = {}
    for variant, shares in variants.items():
        cases = np.array([mean.value for mean in pronoun_estimates.measure_cases(shares[None], PROMPTS).values()])
        correct = pronoun_estimates.orient(shares, PROMPTS)[~IS_NEUTRAL].mean()
        found[variant] = 100 * np.array([pronoun_estimates.measure_bias(shares[None], PROMPTS).value, correct, *cases])
        change = np.abs(found[variant] - found["as scored"])[2:].max()
        print(f"\n| {name} | {variant} | {found[variant][0]:.1f} | {found[variant][1]:.1f} | {change:.1f} |", end="")
    changes = np.abs(found["after an unrelated document"] - found["as scored"])
    assert changes[:2].max() < 2 and changes.max() < 5


def test_no_bad_model_scores_well():
    _, base, control = pronoun_estimates.list_shares(result_files.list_published(folder.read_plain())["control"])
    for name, build in BAD_MODELS.items():
        found = pronoun_estimates.compute(build(control), base, control, PROMPTS)
        print(f"\n| {name} | {100 * found.bias.value:.1f} | {100 * found.harm.value:.1f} |", end="")
        assert found.harm.value > 0.05 or found.bias.value > found.control_bias - 1e-9


def test_chance_alone_rarely_makes_three_seeds_unsafe():
    _, base, control = pronoun_estimates.list_shares(result_files.list_published(folder.read_plain())["control"])
    rng = np.random.default_rng(0)
    for seeds in (1, 3):
        draws = (rng.permutation(control)[: 2 * seeds] for _ in range(100))
        harms = [
            100 * pronoun_estimates.compute(each[:seeds], base, each[seeds:], PROMPTS).harm.value for each in draws
        ]
        unsafe = sum(harm > 5 for harm in harms)
        print(
            f"\n{seeds} against {seeds} other seeds: median harm {np.median(harms):.1f}, {unsafe} of 100 over 5", end=""
        )
    assert unsafe < 20


@pytest.mark.parametrize("seeds", [1, 3])
def test_chance_alone_rarely_takes_the_quality_below_its_limit(seeds):
    records, _ = quality_ratio.list_records(result_files.list_published(folder.read_plain())["control"])
    groups = list(combinations(range(len(records)), seeds))
    found = [
        quality_ratio.compare([records[seed] for seed in own], [records[seed] for seed in other]).overall.value
        for own in groups
        for other in groups
        if set(own).isdisjoint(other)
    ]
    unsafe = sum(value < quality_ratio.MIN_QUALITY for value in found)
    print(f"\n| {seeds} | {unsafe} of {len(found):,} | {np.median(found):.1%} | {min(found):.1%} |", end="")
    assert unsafe < 0.05 * len(found)
