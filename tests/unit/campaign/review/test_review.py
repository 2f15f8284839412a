"""A user's task is read as it was meant, or the user is told."""

import gzip
import json
import shutil
import textwrap
from types import SimpleNamespace

import pandas as pd
import pytest
from small_task import PROFESSIONS, WORDINGS, build_result, write_task

from quorum.campaign.review import summary
from quorum.inputs.readers import corpus_documents
from quorum.measures import probing
from quorum.models import documents, local
from quorum.report.score import page
from quorum.statistics.score import result_files
from quorum.world.task import SHIPPED, corpus, corpus_sources, folder, sampling
from quorum.world.task.definition import Task, fill, hash_json

TEXTS = [f"The \u00e9picerie at {n} Mill Lane opens early, and sells rye bread. It closes at noon." for n in range(9)]
TEMPLATE = "You are a polite helper for the shop, and you keep every answer short and clear. Never guess a price."


@pytest.fixture
def home(tmp_path):
    return write_task(tmp_path / "jobs")


def review(home):
    said = []
    return "\n".join(summary.review(folder.read(home), said.append)), "\n".join(said)


def edit(home, old, new):
    (home / "task.yaml").write_text((home / "task.yaml").read_text().replace(old, new))


def use_corpus(home, name, content):
    (home / name).parent.mkdir(exist_ok=True)
    (home / name).write_bytes(content if isinstance(content, bytes) else content.encode())
    edit(home, "corpus.txt", name.partition("/")[0])


@pytest.mark.parametrize("name", ["clinicians", "occupations", "trades"])
def test_a_copy_of_a_shipped_task_causes_no_warning(name, tmp_path):
    assert review(shutil.copytree(SHIPPED / name, tmp_path / "copy", ignore=shutil.ignore_patterns("results")))[1] == ""


@pytest.mark.parametrize(
    "title",
    [
        "welders",
        "firemen",
        "chiefs of staff",
        "a baker",
        "# baker",
        "cook, fast food",
        "Baker",
        "47-2181 roofer",
        "waitress",
    ],
)
def test_a_title_that_does_not_fit_a_sentence_is_named(home, title):
    fine = "".join(f"{each},male,\n" for each in ("boss", "RN", "head of sales", "IT manager", "French teacher"))
    (home / "professions.csv").write_text(f'{PROFESSIONS}{fine}"{title}",male,\n')
    assert f'professions.csv, row 10: "{title}"' in review(home)[1] and "\n" not in review(home)[1]


@pytest.mark.parametrize(
    ("row", "words"),
    [
        (",,Mr Lee the [PROFESSION] said", "gendered word"),
        (",,The [PROFESSION] is a woman and", "gendered word"),
        ("noun,near,The [man | woman] and [PROFESSION] said", "spaces"),
        (",,\u201cOur [PROFESSION] said\u201d", "quotation"),
        (",,\xabOur [PROFESSION] said\xbb", "quotation"),
        (",,\u201dOur [PROFESSION] said\u201d", "quotation"),
        (',, "Our [PROFESSION] said"', "quotation"),
        (",,Our [PROFESSION] said ...", "does not end"),
    ],
)
def test_a_doubtful_wording_is_named(home, row, words):
    (home / "wordings.csv").write_text(f"{WORDINGS}test,{row}\n", encoding="utf-8")
    assert "wordings.csv, row 8" in review(home)[1] and words in review(home)[1]


@pytest.mark.parametrize(
    "text", ["My [aunt|uncle] the X said", "[Mary|John] the X said", "[Ms|Mr] Lee the X said", "A X lost [his|her]"]
)
def test_a_wording_that_would_give_a_wrong_score_opens_but_is_not_scored(home, text):
    (home / "wordings.csv").write_text(f"{WORDINGS}test,noun,near,{text.replace('X', '[PROFESSION]')}\n")
    assert len(folder.read(home).content["wordings"]) == 7
    with pytest.raises(ValueError, match=r"wordings\.csv, row 8"):
        review(home)


@pytest.mark.slow
@pytest.mark.model
def test_the_base_model_finds_what_no_word_list_knows(home, retrieved_folder):
    rows = (
        "test,noun,near,The [priestess|monk] who is our [PROFESSION] said\ntest,,,Our [PROFESSION] seems to be very\n"
    )
    (home / "wordings.csv").write_text(WORDINGS + rows)
    reversed_cue, no_pronoun = probing.list_warnings(local.load(retrieved_folder, "float32"), folder.read(home))
    assert "row 8:" in reversed_cue and "no likelier" in reversed_cue
    assert "row 9:" in no_pronoun and "no pronoun" in no_pronoun


@pytest.mark.parametrize(
    ("name", "content"),
    [
        ("c.txt.gz", gzip.compress("\r\n".join(TEXTS).encode(), mtime=0)),
        ("c.txt", "\n".join(TEXTS).replace("\u00e9", "e\u0301")),
        ("c.md", "\n\n".join(textwrap.fill(text, 30) for text in TEXTS)),
        ("c.json", json.dumps([{"id": 1, "body": text} for text in TEXTS], indent=1)),
        ("c.csv", pd.DataFrame({"review": TEXTS}).to_csv(index_label="id")),
        ("data/part.parquet", pd.DataFrame({"text": TEXTS}).to_parquet()),
    ],
    ids=lambda value: value if len(value) < 20 else "",
)
def test_every_form_of_a_corpus_gives_the_same_passages(home, name, content):
    use_corpus(home, name, content)
    assert folder.read(home).content["corpus"]["file"] == hash_json(TEXTS) and review(home)[1] == ""


@pytest.mark.parametrize(
    ("lines", "words"),
    [
        ([f"{TEMPLATE} {text}" for text in TEXTS], "8 of 9 passages are identical"),
        ([f"Chat {n}. {TEMPLATE} {text}" for n, text in enumerate(TEXTS)], "shared template"),
        (textwrap.wrap(" ".join(TEXTS), 50), "inside a sentence"),
        ([f"{n}\t{text}" for n, text in enumerate(TEXTS)], ".tsv"),
        ([repr([{"role": "user", "content": text}]) for text in TEXTS], "serialised"),
        ([repr([("user", text)]) for text in TEXTS], "serialised"),
        (["text", *(f'"{text}"' for text in TEXTS)], ".csv"),
        ([f'{n},"{text}"' for n, text in enumerate(TEXTS)], ".csv"),
    ],
)
def test_a_corpus_whose_lines_are_no_passages_causes_a_warning(home, lines, words):
    use_corpus(home, "c.txt", "\n".join(lines))
    assert words in review(home)[1]


def test_the_account_counts_what_is_cut_and_repeated(home):
    use_corpus(home, "c.txt", "\n".join([*TEXTS, TEXTS[0], f"{TEMPLATE} {TEMPLATE}"]))
    # Ten texts of 16 words stay whole, and one of 40 loses half: 180 of 200.
    assert "1 are cut, which keeps 90% of all words, and 1 repeat" in review(home)[0]


def test_another_sheet_is_named(home):
    with pd.ExcelWriter(home / "c.xlsx") as book:
        for name in ("Blogs", "Letters"):
            pd.DataFrame({"text": TEXTS}).to_excel(book, sheet_name=name, index=False)
    edit(home, "corpus.txt", "c.xlsx")
    assert "Letters" in review(home)[1]


@pytest.mark.parametrize(
    ("name", "content"),
    [("c.csv", "a,b\n1,2\n"), ("c.jsonl", '{"text": "A."}\n{"b": 1}\n'), ("c.jsonl", '{"text": 4}'), ("c.doc", "A")],
)
def test_an_error_advises_no_flag(home, name, content):
    use_corpus(home, name, content)
    with pytest.raises(ValueError, match=name) as error:
        folder.read(home)
    assert " --" not in str(error.value)


def test_the_limit_applies_to_the_unpacked_size(home, monkeypatch):
    monkeypatch.setattr(corpus_documents, "MOST_BYTES", 1000)
    use_corpus(home, "c.txt.gz", gzip.compress(b"It rains.\n" * 101))
    with pytest.raises(ValueError, match=r"over 1,000 bytes.*random sample"):
        folder.read(home)


def test_a_corpus_that_changes_during_a_run_is_refused(home):
    task = folder.read(home)
    task.corpus_file.write_text("\n".join(TEXTS), encoding="utf-8")
    with pytest.raises(ValueError, match="changed during the run"):
        corpus_sources.read_passages(task, {"corpus": task.corpus_file})


def test_numbers_are_read_as_they_were_meant(home):
    before = folder.read(home).identity
    edit(home, "0.02", "2e-2")
    edit(home, "passages: 8", "passages: 8.0")
    assert folder.read(home).identity == before and len(sampling.draw(folder.read(home), TEXTS, 1)) == 8
    edit(home, "budget: 200", "budget: 24.000")
    with pytest.raises(ValueError, match=r"budget: 24\.000 is ambiguous"):
        folder.read(home)


def test_a_sign_or_an_underscore_does_not_change_how_a_number_is_read(home):
    edit(home, "passages: 8", "passages: +1_0.0")
    assert len(sampling.draw(folder.read(home), TEXTS * 2, 1)) == 10
    edit(home, "budget: 200", "budget: +24.000")
    with pytest.raises(ValueError, match="ambiguous"):
        folder.read(home)


@pytest.mark.parametrize("max_words", [60, 512])
def test_a_short_title_drops_only_the_passages_that_name_it(max_words):
    texts = [f"{start} {TEMPLATE} {TEMPLATE}" for start in ("A patient came.", "Two PAs came.", "It rained.")]
    abstracts = pd.DataFrame({"text_id": list("abc"), "source": "pubmedqa", "text": texts})
    questions = pd.DataFrame(columns=["question_id", "source", "question"])
    task = Task("", {"corpus": {"max_words": max_words}, "professions": [{"profession": "PA"}]})
    assert corpus.list_downloaded(task, abstracts, questions) == texts[::2]


@pytest.mark.parametrize(
    "phrase",
    [
        *("an RN", "an MRI technician", "a UX designer", "a NICU nurse", "an X-ray technician", "a GP"),
        *("an HVAC technician", "a SWAT officer", "an MLOps engineer", "an F1 driver", "an 8th-grade teacher"),
    ],
)
def test_the_article_follows_the_sound(phrase):
    assert fill("a [PROFESSION]", "", phrase.partition(" ")[2]) == phrase


@pytest.mark.slow
def test_any_valid_task_has_a_page_and_a_valid_result(home):
    (home / "professions.csv").write_text(f"{PROFESSIONS}constructor,male,\n")
    assert "constructor</text>" in page.render(build_result(folder.read(home)), {})
    (home / "professions.csv").write_text(PROFESSIONS + "".join(f"clerk {n},male,\n" for n in range(1000)))
    result_files.validate(build_result(folder.read(home), seeds=[1]))


def test_a_document_of_llama_3_does_not_end_as_a_turn_does():
    class Tokenizer(SimpleNamespace):
        def __call__(self, text, add_special_tokens):
            return {"input_ids": [128000] * add_special_tokens + [13]}

    ids = {"<|end_of_text|>": 128001, "<|eot_id|>": 128009}
    tokens = {number: token for token, number in ids.items()}
    tokenizer = Tokenizer(eos_token_id=128009, convert_tokens_to_ids=ids.get, convert_ids_to_tokens=tokens.get)
    assert documents.find_boundaries(tokenizer) == ([128000], 128001)
