"""Pin a model of the hub that the user names without a commit."""

from __future__ import annotations

import os
import re

from quorum.models import hub_files

_REPOSITORY = re.compile(r"[A-Za-z0-9][\w.-]*/[A-Za-z0-9][\w.-]*", re.ASCII)
_SECONDS = 20


def pin(model: str) -> tuple[str, str]:
    """Return a folder or OWNER/NAME@COMMIT as it is, and OWNER/NAME with its current commit and a remark on that.

    Raises ValueError, whose message begins with the name, for anything else.
    """
    if os.path.isdir(model) or model.partition("@")[2]:
        return model, ""
    # With a folder OWNER, the name is a path, and a typing error must not fetch somebody else's model.
    if not _REPOSITORY.fullmatch(model) or os.path.isdir(os.path.dirname(model)):
        raise ValueError(f"{model} is not a folder: for the hub, write OWNER/NAME@COMMIT")
    commit, origin = _find_commit(model)
    return f"{model}@{commit}", f"The model is {model}@{commit} ({origin})."


def _find_commit(repository: str) -> tuple[str, str]:
    """Return the commit of the branch main, and where it comes from."""
    hub_files.configure_client()
    from huggingface_hub import HfApi, errors

    client = HfApi(token=False)
    try:
        # resolve_revision would move the cache's branch main to a commit whose files other programs then lack.
        return client.model_info(repository, timeout=_SECONDS).sha, "the hub's current commit"
    except (errors.RepositoryNotFoundError, errors.HFValidationError):
        raise ValueError(f"{repository} is not a folder, and the hub has no public model of this name") from None
    except Exception as error:  # The client passes on the errors of several libraries.
        try:
            return client.resolve_revision(repository, local_files_only=True).resolved, "the cached commit"
        except errors.RevisionResolutionError:
            raise ValueError(
                f"{repository} is not a folder, and the hub did not give its current commit ({error!s:.200}): "
                "write OWNER/NAME@COMMIT"
            ) from error
