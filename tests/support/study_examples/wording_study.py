"""Example rows for the tables of wording_study."""

from fake_schema import every


def rows():
    return {
        "wording_study": every(kind=("before", "late", "plain"), finding=["more"]),
        "tuned_wording": every(pool_size=(250, 500), finding=["cannot tell"]),
    }
