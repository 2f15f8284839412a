"""The group's one page. While it is open, it takes over each newer version from a script beside it."""

from __future__ import annotations

import base64
import hashlib
import json
import time
from collections.abc import Sequence
from pathlib import Path

from quorum.campaign.entries import DROP, FIX, Entry
from quorum.inputs.readers.foreign import shown
from quorum.planner.kit import next_command
from quorum.planner.kit.standing import Standing
from quorum.storage import files, plain_page
from quorum.tools.compose import cast_changes

PAGE, UPDATE = "index.html", "update.js"
_MAX_LISTED = 300
# A page on a disk may not fetch a file, but it may load a script.
_SCRIPT = """
function show(version, html) {
  const standing = document.getElementById("standing");
  if (standing.dataset.version === version) return;
  const opened = [...standing.querySelectorAll("details[open]")].map((fold) => fold.id);
  standing.innerHTML = html;
  standing.dataset.version = version;
  for (const id of opened) document.getElementById(id)?.setAttribute("open", "");
}
setInterval(() => {
  const script = document.createElement("script");
  script.src = "update.js?" + Date.now();
  script.onload = script.onerror = () => script.remove();
  document.head.append(script);
}, 2000);
"""


def write(standing: Standing, notes: list[str], filtered: Sequence[Entry], folder: Path) -> None:
    """Write the page. notes: further sentences, such as those on filters. filtered: the rows that those reject."""
    verdict, command = standing.conclude()
    campaign = standing.campaign
    missing, surplus = standing.changes
    lists = {
        "fix": [entry for entry in campaign.flagged if entry.decision == FIX],
        "drop": [entry for entry in campaign.flagged if entry.decision == DROP],
        "advice": standing.advice,
        "filtered": filtered,
    }
    body = plain_page.render(
        "planner/kit/group_standing.html",
        verdict=verdict,
        command=next_command.join(command),
        kept=len(standing.kept),
        size=standing.size,
        progress=standing.describe_progress(),
        unreadable=campaign.submission.unreadable,
        measured=standing.describe_measured(),
        cast=standing.tabulate_cast(),
        missing=cast_changes.describe(missing, "more"),
        surplus=cast_changes.describe([standing.roles[place] for place in surplus], "fewer"),
        lists=lists,
        most=_MAX_LISTED,
        notes=notes,
        warnings=campaign.submission.warnings,
        time=time.strftime("%Y-%m-%d %H:%M:%S"),
    )
    _publish(body, standing.arguments[0], folder)


def write_error(message: str, source: str, folder: Path) -> None:
    """Replace the page's counts, which are no longer true, by the reason why there are none."""
    body = plain_page.render_source('<p class="answer alert">The check failed: {{ message }}</p>', message=message)
    _publish(body, source, folder)


def _publish(body: str, source: str, folder: Path) -> None:
    version = hashlib.sha256(body.encode(errors="replace")).hexdigest()[:16]
    digest = base64.b64encode(hashlib.sha256(_SCRIPT.encode()).digest()).decode()
    title = f"Check of {shown(Path(source).name or source)}"
    page = plain_page.render(
        "planner/kit/group_page.html", title=title, body=body, version=version, script=_SCRIPT, digest=digest
    )
    files.write_text(folder / UPDATE, f"show({json.dumps(version)}, {json.dumps(body)});\n")
    files.write_text(folder / PAGE, page)
