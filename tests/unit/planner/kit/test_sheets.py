from pathlib import Path

from quorum.planner.kit import sheets


def test_the_sheets_of_all_rounds_are_listed_from_their_files_or_their_overview(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    assert sheets.list_sheets() == []
    for name in ("members/member_1", "members/member_2", "members/~$member_2", "round_10/members/member_10"):
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(f"{name}.xlsx").touch()
    for name, member in (("round_2", "member_3"), ("round_2 copy", "member_4")):
        Path(name).mkdir()
        Path(name, "assignments.csv").write_text(f"member,row\n{member},2\n{member},3\n")
    assert sheets.list_sheets() == ["member_1", "member_2", "member_3", "member_10"]
