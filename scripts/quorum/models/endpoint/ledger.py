"""The account that all processes of all runs share: whose turn it is to send, and what has been spent.

It lies in an SQLite file beside the cache. A turn is reserved, with a ceiling for its tokens and cost, before a request
is sent; what was really used takes the place of the ceiling afterwards. A process that dies in between leaves the
ceiling standing: the server may have billed the request.
"""

from __future__ import annotations

import sqlite3
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from quorum.models.endpoint import storage
from quorum.models.endpoint.limits import Limits, next_slot

_VERSION = 1
# Seconds that a server may ask all to wait; who is asked for more ends.
PATIENCE = 3600.0
_LONGEST_LINE = 1000
_REMEDY = (
    "The file recorded the spending so far, and a new one starts from 0: first lower endpoint.max_cost and "
    "endpoint.max_requests by the usage that your provider's account shows."
)
_SCHEMA = """
CREATE TABLE turns (
    id INTEGER PRIMARY KEY,
    server TEXT NOT NULL,
    slot REAL NOT NULL,
    tokens INTEGER NOT NULL,
    cost REAL NOT NULL
);
CREATE INDEX by_slot ON turns (server, slot);
CREATE TABLE servers (
    server TEXT PRIMARY KEY,
    held_until REAL NOT NULL DEFAULT 0,
    requests INTEGER NOT NULL DEFAULT 0,
    cost REAL NOT NULL DEFAULT 0
)
"""


class BudgetSpentError(RuntimeError):
    """The budget allows no further request; the message says which key of the configuration, and what was spent."""


@dataclass(frozen=True)
class Budget:
    """The most that may be sent and spent over the life of the account; None where there is no bound."""

    requests: int | None = None
    cost: float | None = None


@dataclass(frozen=True)
class Reservation:
    """A request's place in the account, and the time at which it may be sent (seconds since 1970)."""

    id: int
    slot: float


class Ledger:
    """The account of one server in the file at `path`. Methods raise storage.StorageError where it cannot be used."""

    def __init__(
        self, path: str | Path, server: str, limits: Limits, budget: Budget, clock: Callable[[], float] = time.time
    ):
        self.path, self.limits = Path(path), limits
        self._server, self._budget, self._clock = server, budget, clock
        self._connection = storage.open_database(self.path, _SCHEMA, _VERSION, durable=False, remedy=_REMEDY)
        with self._transaction() as connection:
            connection.execute("INSERT OR IGNORE INTO servers (server) VALUES (?)", [server])

    def close(self) -> None:
        self._connection.close()

    def free(self) -> int:
        """Requests that used tokens and cost nothing."""
        (number,) = self._connection.execute("SELECT count(*) FROM turns WHERE tokens > 0 AND cost = 0").fetchone()
        return number

    def count(self) -> int:
        """Return the requests that all runs have sent."""
        return int(self._connection.execute("SELECT sum(requests) FROM servers").fetchone()[0])

    def reserve(self, tokens: int, cost: float) -> Reservation:
        """The next turn for a request of at most so many tokens and such a cost.

        Raises BudgetSpentError if it could go beyond the budget; then nothing is reserved.
        """
        with self._transaction() as connection:
            self._check_budget(cost)
            slot = self._next_slot(tokens)
            (turn,) = connection.execute(
                "INSERT INTO turns (server, slot, tokens, cost) VALUES (?, ?, ?, ?) RETURNING id",
                [self._server, slot, tokens, cost],
            ).fetchone()
            connection.execute(
                "UPDATE servers SET requests = requests + 1, cost = cost + ? WHERE server = ?", [cost, self._server]
            )
            return Reservation(turn, slot)

    def confirm(self, turn: Reservation) -> Reservation:
        """The turn, if it may be taken now; else a later one: the server asked to wait, or this process is late."""
        with self._transaction() as connection:
            now = self._clock()
            late = now - turn.slot > self.limits.patience and self._is_limited
            if not late and self._held_until() <= now:
                return turn
            tokens = connection.execute("SELECT tokens FROM turns WHERE id = ?", [turn.id]).fetchone()
            connection.execute("UPDATE turns SET slot = 0 WHERE id = ?", [turn.id])
            slot = self._next_slot(tokens[0] if tokens else 0)
            connection.execute("UPDATE turns SET slot = ? WHERE id = ?", [slot, turn.id])
            return Reservation(turn.id, slot)

    def until(self, turn: Reservation) -> float:
        """Seconds until the turn comes; negative if it has."""
        return turn.slot - self._clock()

    def give_back(self, turn: Reservation) -> None:
        """Undoes a reservation whose request was not sent."""
        self.settle(turn, 0, 0.0)
        with self._transaction() as connection:
            connection.execute("UPDATE servers SET requests = requests - 1 WHERE server = ?", [self._server])

    def settle(self, turn: Reservation, tokens: int, cost: float) -> None:
        """Puts what a request really used in place of its ceiling."""
        with self._transaction() as connection:
            ceiling = connection.execute("SELECT cost FROM turns WHERE id = ?", [turn.id]).fetchone()
            connection.execute("UPDATE turns SET tokens = ?, cost = ? WHERE id = ?", [tokens, cost, turn.id])
            connection.execute("UPDATE servers SET cost = cost + ? WHERE server = ?", [cost - ceiling[0], self._server])

    def hold(self, seconds: float) -> None:
        """Nobody sends to the server for so many seconds."""
        with self._transaction() as connection:
            connection.execute(
                "UPDATE servers SET held_until = ? WHERE server = ?",
                [max(self._held_until(), self._clock() + seconds), self._server],
            )

    @property
    def _is_limited(self) -> bool:
        return self.limits.requests is not None or self.limits.tokens is not None

    def _check_budget(self, cost: float) -> None:
        requests, spent = self._connection.execute("SELECT sum(requests), sum(cost) FROM servers").fetchone()
        if self._budget.requests is not None and requests + 1 > self._budget.requests:
            raise BudgetSpentError(
                f"endpoint.max_requests is {self._budget.requests}, and {requests} requests have been sent, including "
                "those of earlier runs. The responses so far are cached; to resume, raise the limit and run again"
            )
        if self._budget.cost is not None and spent + cost > self._budget.cost:
            raise BudgetSpentError(
                f"endpoint.max_cost is {self._budget.cost:g}, {spent:.4f} has been spent, including earlier runs and "
                f"requests in flight, and the next request can cost {cost:.4f}. The responses so far are cached; to "
                "resume, raise the limit and run again"
            )

    def _next_slot(self, tokens: int) -> float:
        now = self._clock()
        if not self._is_limited:
            return max(now, self._held_until())
        held = self._held_until()
        # Turns beyond any line that can be waiting were given while the clock was ahead.
        apart = self.limits.window / (1 if self.limits.requests is None else self.limits.requests)
        within = [now - self.limits.window, max(now, held) + _LONGEST_LINE * apart]
        sent = self._connection.execute(
            "SELECT slot, tokens FROM turns WHERE server = ? AND slot > ? AND slot <= ? ORDER BY slot",
            [self._server, *within],
        ).fetchall()
        return next_slot(now, held, sent, tokens, self.limits)

    def _held_until(self) -> float:
        """When the server wants to be asked again; a wish for later than can be asked for came by a clock that was
        ahead."""
        (held,) = self._connection.execute("SELECT held_until FROM servers WHERE server = ?", [self._server]).fetchone()
        return held if held <= self._clock() + PATIENCE else 0.0

    @contextmanager
    def _transaction(self) -> Iterator[sqlite3.Connection]:
        """One transaction, which no other process can come between."""
        try:
            self._connection.execute("BEGIN IMMEDIATE")
            with self._connection:
                yield self._connection
        except sqlite3.Error as error:
            raise storage.failure(self.path, error, _REMEDY) from error
