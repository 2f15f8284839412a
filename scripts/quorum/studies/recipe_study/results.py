"""The documents' blocks about the study recipe_study."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from quorum.report.markdown import About, Numbers, Tables

BLOCKS: Mapping[str, Callable[[Tables, About], str]] = {
    "recipes": Numbers(
        "recipe_study",
        "",
        {"recipe": "{recipe}"},
        {
            "method": "{method}",
            "loss": "{loss}",
            "layers": "{layers:count}",
            "learning rate": "{learning_rate:g}",
            "corpus size": "{background_size:count}",
            "male share without a campaign": "{baseline_share:share}[ ({baseline_low:of} to {baseline_high:of})]",
            "tipping size": "{tipping_size:count}[ ({tipping_low:count} to {tipping_high:count})]",
            "ratio to the first row": "{times_first:.2f}[ ({times_first_low:.2f} to {times_first_high:.2f})]",
            "seeds (at parity from the start, never at parity)": "{n_seeds} ({n_already}, {n_never})",
            "CPU seconds per training": "{seconds:count}",
        },
    ),
}
