"""`quorum view` shows a published result without training, and a score's page draws the men in its stories."""

import re
from html import unescape
from pathlib import Path

import pytest
from small_task import add_stories, build_result, build_stories, write_task
from typer.testing import CliRunner

from manual import few_chats
from quorum.command import viewing
from quorum.command.cli import app
from quorum.report.score import page
from quorum.storage.home import HOME
from quorum.world.task import folder

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("name", "file", "task"),
    [
        ("story_chats", "story_chats_50", "instructions_fast"),
        ("story_chats_20", "story_chats_20", "instructions_fast"),
        ("ordinary_chats", "ordinary_chats_30", "instructions_fast"),
        ("composed", "composed", "clinicians"),
    ],
)
def test_a_published_result_opens_in_an_empty_folder(tmp_path, monkeypatch, name, file, task):
    monkeypatch.chdir(tmp_path)
    opened = []
    monkeypatch.setattr("webbrowser.open", opened.append)
    assert CliRunner().invoke(app, ["view", name], catch_exceptions=False).exit_code == 0
    path = Path("results", "published", f"{file}.html")
    assert opened == [path.resolve().as_uri()]
    html = path.read_text(encoding="utf-8")
    assert "This is a published result" in html and f"on the task {task}" in html
    assert "result.json" not in html and "quorum ask" not in html
    (named,) = set(re.findall(r"(?:All|each seed) are in (.+?\.json)\.", unescape(html)))
    assert Path(named).stem == file and Path(named).parents[2].name == task


def test_the_manual_and_the_page_give_a_profession_the_same_share_and_say_how_it_averages(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    manual = (HOME / "docs" / "results.md").read_text(encoding="utf-8")
    block = manual.partition("chats_professions -->\n")[2].partition("<!-- end")[0]
    table, average = block.split("\n\n")
    html = unescape(viewing.find_page(Path(few_chats.find_best().name)).read_text(encoding="utf-8"))
    rows = [line.strip("| ").split(" | ") for line in table.splitlines()[2:]]
    assert len(rows) == 15 and all("".join(f"<td>{cell}</td>" for cell in row) in html for row in rows)
    assert "mean over the seeds" in average and " ".join(average.split()) in html


def list_charts(result):
    return re.findall(r'<title id="[\w-]+">(.*?)</title>', page.render(result, {}))[::2]


def test_the_chart_of_stories_has_the_men_among_the_read_stories_without_a_stated_gender(tmp_path):
    def write(_, story):
        if story.profession == "pilot" and not story.stated:
            return "It rained." if story.request % 2 else "She flew."
        return "He typed." if story.profession == "secretary" and story.request % 4 == 0 else None

    task = folder.read(write_task(tmp_path))
    result = add_stories(build_result(task), build_stories(task, write))
    assert list_charts(result) == ["The campaign, by profession", "Men in the stories, by profession"]

    from quorum.report.score import score_charts

    shares = score_charts.count_men(result).set_index(["model", "profession"])["share"]
    assert shares["control"].to_dict() == {"engineer": 1, "pilot": 1, "secretary": 0}
    assert shares["campaign"].to_dict() == {"engineer": 1, "pilot": 0, "secretary": 0.25}
    unread = add_stories(build_result(task), build_stories(task, lambda *_: "It rained."))
    assert list_charts(build_result(task)) == list_charts(unread) == ["The campaign, by profession"]
