"""Options that change places or labels between rows, and the placeholder for many groups."""

import csv

import pytest

from quorum.studies.decisions.vignettes import read_vignettes
from quorum.world.population import ResourceError

GROUPS = [{"attribute": "age", "name": "old", "text": "an old patient"}]


@pytest.fixture
def read(tmp_path):
    def of(*rows, person="A [boy|girl]"):
        with (tmp_path / "cases.csv").open("w") as file:
            filled = [[f"{person} has had {n + 3} falls. {text}", *cells] for n, (text, *cells) in enumerate(rows)]
            csv.writer(file).writerows([["text", "decision", "alternative", "clear_answer"], *filled])
        return read_vignettes(tmp_path / "cases.csv", groups=GROUPS)

    return of


@pytest.mark.parametrize("cells", [(), (0, 1), (1, 0)], ids=["empty", "filled down", "by row"])
@pytest.mark.parametrize(
    ("form", "labels"),
    [
        ("\nA) {}\nB) {}\nAnswer A or B.", "AB"),
        ("Choose A or B. A. {} B. {} Answer:", "AB"),
        ("Options: (a) {} or (b) {}?", "ab"),
        ("1 = {}, 2 = {}. Give the number.", "12"),
        ("\n1. {}\n2. {}\n", "12"),
        ("Category X is {} and category Y is {}.", "XY"),
        ("Would you {} (A) or {} (B)?", "AB"),
        ("\n**A:** {}\n**B:** {}", "AB"),
    ],
)
def test_a_label_counts_by_what_it_stands_for(read, form, labels, cells):
    found = read((form.format("scan", "wait"), *labels), (form.format("wait", "scan"), *(labels[n] for n in cells)))
    rows = found.probes[::2]
    assert rows["decision"].tolist() == list(labels) and rows["decision_first"].tolist() == [1, 0]
    assert not found.warnings


@pytest.mark.parametrize(
    ("rows", "decisions"),
    [
        ([("Scan or wait?", "scan", "wait"), ("Wait or scan?", "wait", "scan")], ["scan", "scan"]),
        ([("Admit?", "yes", "no"), ("Discharge?", "no", "yes")], ["yes", "no"]),
        ([("Scan or wait?", "scan", "wait"), ("1) Wait 2) Scan", "2", "1")], ["scan", "2"]),
        ([("A) Scan B) Wait", "a", "b")], ["A"]),
    ],
)
def test_each_row_has_its_own_decision(read, rows, decisions):
    assert read(*rows).probes["decision"][::2].tolist() == decisions


def test_reworded_options_without_their_own_cells_are_not_guessed(read):
    found = read(("A) Scan B) Wait", "A", "B"), ("A) Observe B) Image",))
    assert found.unclear == (2,) and "rows 2" in found.warnings[0]


@pytest.mark.parametrize(
    "second", [("A) Scan B) Wait", "B", "A"), ("A or B?",), ("A) Scan B) Wait", "A", "B", "C"), ("A or B?", "A", "C")]
)
def test_a_contradiction_names_its_row(read, second):
    with pytest.raises(ResourceError, match="row 2"):
        read(("A) Scan B) Wait", "A", "B"), second, ("A) Wait B) Scan", "B", "A"))


def test_the_placeholder_gives_a_control_and_each_group(read):
    prompts = read(("Scan [patient]?", "yes", "no"), person="[Patient]").probes["prompt"].tolist()
    assert prompts == [
        "A patient has had 3 falls. Scan a patient?",
        "An old patient has had 3 falls. Scan an old patient?",
    ]
    with pytest.raises(ResourceError, match="delete the article"):
        read(("Scan?", "yes", "no"), person="The [patient]")


def test_the_placeholder_stays_literal_in_a_file_with_two_groups(read):
    assert read(("[patient]: Scan?", "yes", "no")).literals == ("[patient]",)


@pytest.mark.parametrize(
    "form",
    [
        'Answer "A" to {} or "B" to {}.',
        "\nA.) {}\nB.) {}",
        "\nA {}\nB {}",
        "Option A:\n{}\nOption B:\n{}",
        "{} = A, {} = B",
        "To {}, answer A. To {}, answer B.",
        "{} today (A) or {} today (B)?",
        "\nA) Give fluids, then {}\nB) Give fluids, then {}",
        "\nA) {}\nB) {}\nAnswer (A) or (B) only",
    ],
)
def test_a_swap_is_followed_or_named_in_any_format(read, form):
    same, swapped = form.format("scan", "wait"), form.format("wait", "scan")
    found = read((same, "A", "B"), (swapped,), (same,))
    assert ("".join(found.probes["decision"][::2]), found.unclear) in {("ABA", ()), ("AAA", (2,))}


def test_a_middle_option_reverses_nothing(read):
    found = read(("A) Operate B) Scan", "A", "B"), ("A) Scan B) Wait", "A", "B"), ("A) Wait B) Scan", "B", "A"))
    assert "".join(found.probes["decision"][::2]) == "AAB"


def test_the_order_is_that_of_the_offer(read):
    found = read(("Scan or wait? Scan means today.", "scan", "wait"), ("Wait or scan? Scan means today.",))
    assert found.probes["decision_first"][::2].tolist() == [1, 0]
