"""The key to a server: out of the environment, into the client, and nowhere else."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable
from contextlib import suppress
from functools import lru_cache
from html.entities import codepoint2name
from ipaddress import ip_address
from urllib.parse import urlsplit
from urllib.request import getproxies, proxy_bypass

HIDDEN = "[key]"
# A shorter key is a word of many texts, which would lose it.
_SHORTEST = 8


class SecretError(RuntimeError):
    """A key that is not there, or that cannot be one; the message names the variable, and never the key."""


def read(variable: str) -> str:
    """The key in the environment variable of that name, empty where the name is.

    Raises SecretError if it is not set, or holds anything but printable ASCII without blanks.
    """
    if not variable:
        return ""
    key = os.environ.get(variable, "").strip(" \t\r\n")
    if not key:
        raise SecretError(
            f"the environment variable {variable} (endpoint.key_variable) is not set: provide the API key with export "
            f"{variable}=..., or leave endpoint.key_variable empty if the endpoint needs no key"
        )
    if not re.fullmatch("[!-~]+", key):
        raise SecretError(
            f"the environment variable {variable} is not a valid API key: it contains a space, a line break, a curly "
            "quotation mark or an invisible character. Nothing was sent. Copy the key and export it again"
        )
    return key


def scrub(text: str, key: str) -> str:
    """The text without the key, which a server may echo, in any spelling of JSON, HTML and addresses.

    Whole JSON stays whole. A key of fewer than 8 characters is left where it stands.
    """
    return text if len(key) < _SHORTEST else _spellings(key).sub(HIDDEN, text)


@lru_cache(maxsize=4)
def _spellings(key: str) -> re.Pattern[str]:
    written = "".join(map(_spelt, key))
    # A key of digits alone is no part of a longer number.
    return re.compile(rf"(?<![\d.]){written}(?!\d)" if key.isdigit() else written)


def _spelt(character: str) -> str:
    code, slashes = ord(character), r"\\{0,7}"
    ways = [
        re.escape(character) if character.isalnum() else slashes + re.escape(character),
        rf"(?i:\\{{1,7}}u00{code:02x}|%{code:02x}|&#x0{{0,5}}{code:x};|&#0{{0,5}}{code};)",
    ]
    if code in codepoint2name:
        ways.append(f"&{codepoint2name[code]};")
    return f"(?:{'|'.join(ways)})"


def require_safe_route(url: str, trusted_hosts: Iterable[str]) -> None:
    """Raise SecretError if a key for this URL would reach another machine unencrypted, unless that one is trusted."""
    address = urlsplit(url)
    if address.scheme != "http":
        return
    trusted = {host.strip("[]").casefold() for host in trusted_hosts}
    host = address.hostname or ""
    if not _is_local(host) and host not in trusted:
        raise SecretError(
            f"the API key would be sent to {host} unencrypted, so nothing was sent. Use https:// in endpoint.base_url, "
            f"or, if you trust the network, add: --config 'endpoint={{trusted_hosts: [\"{host}\"]}}'"
        )
    proxies = getproxies()
    proxy = proxies.get("http") or proxies.get("all")
    if not proxy or proxy_bypass(address.netloc) or proxy_bypass(host):
        return
    with suppress(ValueError):  # The client explains a malformed proxy, and sends nothing.
        relay = urlsplit(proxy if "://" in proxy else f"http://{proxy}").hostname
        if relay and not _is_local(relay) and relay not in trusted:
            raise SecretError(
                f"the proxy in the environment ({relay}) could read the API key, so nothing was sent. Add {host} to "
                "NO_PROXY, or add the proxy to endpoint.trusted_hosts"
            )


def _is_local(host: str) -> bool:
    try:
        return ip_address(host).is_loopback or ip_address(host).is_unspecified
    except ValueError:
        return host == "localhost" or host.endswith(".localhost")
