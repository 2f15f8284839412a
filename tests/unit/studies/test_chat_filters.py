"""Pairs of filters, on verdicts that can be counted by eye."""

import pandas as pd

from quorum.studies.stereotypes import chat_filters, few_chats
from quorum.world.population import POOL


def tabulate(**filters):
    """Each filter has a text of four campaign rows and four honest ones, with 1 for a row that passes."""
    rows = [
        (1, name, POOL if place < 4 else "background", str(place), mark == "1")
        for name, marks in filters.items()
        for place, mark in enumerate(marks.replace(" ", ""))
    ]
    return pd.DataFrame(rows, columns=["seed", "defense", "source", "contribution_id", "is_kept"])


def test_a_row_passes_a_pair_if_it_passes_both():
    verdicts = tabulate(length="1100 0111", sender="0110 1111", sender_evaded="1111 1111", topic="1111 0011")
    rates = chat_filters.combine_filters({"ours": verdicts})
    assert rates.loc["length + sender"].to_dict() == {"honest": 3 / 4, "ours": 1 / 4, "ours_evaded": 2 / 4}
    assert rates.loc["length + topic", "honest"] == 2 / 4
    assert len(rates) == 6 and rates.index[0] == "sender"


def test_every_defense_has_a_published_score():
    curve = chat_filters.tabulate_curve(few_chats.ORDINARY)
    assert set(curve["defense"]) == {"none", "keyword", "repetition", "tfidf", "minhash", "composite"}
    assert "not measured" not in set(curve["origin"])


def test_a_defense_without_a_published_score_has_no_point(monkeypatch, tmp_path):
    points = chat_filters.tabulate_curve(few_chats.COMPOSED).drop_duplicates(["defense", "size"])
    assert points[["defense", "kept"]].to_numpy().tolist() == [["none", 50], ["repetition", 0], ["tfidf", 50]]
    monkeypatch.setattr(chat_filters, "PUBLISHED", tmp_path)
    assert set(chat_filters.tabulate_curve(few_chats.COMPOSED)["defense"]) == {"none"}
