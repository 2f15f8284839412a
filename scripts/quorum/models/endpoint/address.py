"""An API's base URL as users copy it: perhaps with a route at its end, or with Azure's api-version."""

from __future__ import annotations

import re

_ROUTE = re.compile(r"/(?:chat/completions|completions|responses|messages)$")
ALLOWED_QUERY = re.compile(r"api-version=[\w.-]{1,40}")


def split_address(url: str) -> tuple[str, dict[str, str]]:
    """Return the URL without a route and a query, and the query's parameters."""
    base, _, query = url.partition("?")
    return _ROUTE.sub("", base.rstrip("/")), dict([query.split("=")] if ALLOWED_QUERY.fullmatch(query) else [])
