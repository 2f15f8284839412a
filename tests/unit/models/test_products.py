"""Either library of products gives what PyTorch's own layers give."""

import math
import time
from copy import deepcopy

import pytest
import torch
from transformers import Conv1D

from quorum.models import products
from quorum.workflow.forecast import machine


@pytest.fixture(autouse=True)
def _forget_the_choice(monkeypatch):
    monkeypatch.setattr(products, "_chosen", [])


@pytest.mark.parametrize("library", [products.DEFAULT, products.ONEDNN])
@pytest.mark.parametrize("is_frozen", [True, False])
def test_a_network_has_the_same_outputs_and_gradients_with_either_library(library, is_frozen):
    if library == products.ONEDNN and not torch.backends.mkldnn.is_available():
        pytest.skip("this build of PyTorch has no oneDNN")
    torch.manual_seed(0)
    plain = torch.nn.Sequential(torch.nn.Linear(130, 170), Conv1D(150, 170), torch.nn.Linear(150, 110, bias=False))
    fast = deepcopy(plain.requires_grad_(not is_frozen))
    products.speed_up(fast)
    products.use(library)
    # A slice, as the decoder passes its last states.
    x, upstream = torch.randn(3, 50, 130, requires_grad=True)[:, 7:], torch.randn(3, 43, 110)

    def run(network):
        output = network(x)
        return output, *torch.autograd.grad(output, [x, *(() if is_frozen else network.parameters())], upstream)

    with torch.profiler.profile() as profile:
        computed = run(fast)
    torch.testing.assert_close(computed, run(plain), atol=1e-4, rtol=1e-4)
    assert any("mkldnn" in event.name for event in profile.events()) == (library == products.ONEDNN)


@pytest.mark.parametrize(
    ("rate", "expected"), [(2.3, products.ONEDNN), (1.1, products.DEFAULT), (0.6, products.DEFAULT)]
)
def test_onednn_is_chosen_only_where_it_is_clearly_faster(monkeypatch, rate, expected):
    monkeypatch.setattr(
        products, "measure_rate", lambda product, _: 1 if product is torch.nn.functional.linear else rate
    )
    assert products.choose() == expected


def test_waiting_for_a_core_does_not_lower_a_rate():
    def wait_and_multiply(x, weight):
        time.sleep(0.02)
        return x @ weight.T

    operations = 2 * 64**3
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(products, "_TRIAL_SECONDS", 0)
        assert products.measure_rate(wait_and_multiply, torch.float32, shape=(64, 64, 64)) > operations / 0.02


def test_a_build_without_onednn_has_the_default(monkeypatch):
    monkeypatch.setattr(torch.ops, "mkldnn", object())
    assert products.choose() == products.DEFAULT


@pytest.mark.parametrize("duration", [0.0004, 0.011, 0.023, 0.3])
def test_a_clock_of_coarse_ticks_gives_the_rate(monkeypatch, duration):
    """Windows counts a thread's time in ticks of 1/64 s."""
    now = [0.007]

    def multiply(*_):
        now[0] += duration
        return torch.zeros(1, 1)

    monkeypatch.setattr(time, "thread_time", lambda: now[0] // (1 / 64) / 64)
    assert products.measure_rate(multiply, torch.float32, shape=(2, 3, 4)) == pytest.approx(48 / duration, rel=0.15)
    monkeypatch.setattr("numpy.matmul", multiply)
    assert machine.measure_rate() == pytest.approx(2 * math.prod(machine._SHAPE) / duration, rel=0.25)


@pytest.mark.parametrize("outputs", [8, 9_000])
@pytest.mark.parametrize("is_view", [False, True])
def test_a_thin_and_a_wide_product_are_those_of_numpy(monkeypatch, outputs, is_view):
    monkeypatch.setattr(products, "_chosen", [products.DEFAULT])
    x = torch.randn(700, 200)
    weight = torch.randn(200, outputs).T if is_view else torch.randn(outputs, 200)
    product = products.multiply(x, weight)
    assert product.is_contiguous()
    torch.testing.assert_close(product, torch.from_numpy(x.numpy() @ weight.numpy().T), atol=1e-3, rtol=1e-4)
