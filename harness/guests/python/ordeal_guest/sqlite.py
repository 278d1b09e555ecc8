"""`sqlite3` in virtual time. Its C code would use the real clock, waits and random numbers."""
from __future__ import annotations

import contextlib
import datetime
import functools
import os
import re
import sys
from typing import Any, Callable, Iterator

from . import kernel, syncs
from .patching import replace

RETRY_SECONDS = 0.002
# Values of `PRAGMA synchronous`.
_NORMAL, _FULL = 1, 2
_BUSY_TIMEOUT = re.compile(r"\s*pragma\s+busy_timeout\s*[=(]\s*(\d+)", re.IGNORECASE)
_NOW = {"current_timestamp": "%Y-%m-%d %H:%M:%S", "current_date": "%Y-%m-%d", "current_time": "%H:%M:%S"}
# The functions that take a time, and its position. It defaults to "now".
_TIME_AT = {"date": 0, "time": 0, "datetime": 0, "julianday": 0, "unixepoch": 0, "strftime": 1}
_PARAMETERS = (
    *("database", "timeout", "detect_types", "isolation_level", "check_same_thread"),
    *("factory", "cached_statements", "uri"),
)


def patch(sqlite3: Any) -> None:
    """The classes are replaced, so that a program's subclasses and their calls of `super` wait too."""
    real_connect = sqlite3.connect
    cursor_type = _waiting_cursor(sqlite3.Cursor)
    connection_type = _waiting_connection(sqlite3.Connection, cursor_type)

    def connect(*args: Any, **options: Any) -> Any:
        return real_connect(**{"factory": connection_type, **dict(zip(_PARAMETERS, args)), **options})

    for module in sqlite3, sqlite3.dbapi2:
        replace(module, connect=connect, Connection=connection_type, Cursor=cursor_type)


def _attempt(connection: Any, call: Callable[[], Any]) -> Any:
    """Repeats a call while another connection holds the lock, as SQLite's busy handler would."""
    sqlite3 = sys.modules["sqlite3"]
    # SQLite compares real threads, and one real thread carries many of the program's.
    if connection._owner not in (None, kernel.current.ident):
        raise sqlite3.ProgrammingError(
            "SQLite objects created in a thread can only be used in that same thread. The object was created "
            f"in thread id {connection._owner} and this is thread id {kernel.current.ident}."
        )
    end_us = kernel.now_us + connection._wait_seconds * 1e6
    while True:
        try:
            result = call()
            if syncs.are_followed and not syncs.are_trapped:
                _sync_by_pragmas(connection)
            return result
        except sqlite3.OperationalError as error:
            if str(error) != "database is locked" or kernel.now_us >= end_us:
                raise
        kernel.sleep(RETRY_SECONDS)


def _sync_by_pragmas(connection: Any) -> None:
    """Where SQLite's syncs cannot be seen, its settings tell whether every commit is durable."""
    sqlite3 = sys.modules["sqlite3"]
    cursor = sqlite3.Cursor.__base__(connection)
    # The program's `text_factory` may return bytes.
    for _, schema, path in cursor.execute("PRAGMA database_list").fetchall():
        if not path:
            continue
        path = os.fsdecode(path)
        syncs.keep_synced([path, f"{path}-wal", f"{path}-journal"])
        # Another connection may hold the lock; the next statement looks again.
        with contextlib.suppress(sqlite3.DatabaseError):
            [(level,)] = cursor.execute(f'PRAGMA "{os.fsdecode(schema)}".synchronous').fetchall()
            if level < (_FULL if os.path.exists(f"{path}-wal") else _NORMAL):
                syncs.cannot_follow("SQLite below synchronous=FULL, except on Linux")


def _statements_of(script: str) -> Iterator[str]:
    statement = ""
    for part in re.split("(?<=;)", script):
        statement += part
        if sys.modules["sqlite3"].complete_statement(statement):
            yield statement
            statement = ""
    yield statement


@contextlib.contextmanager
def _without_implicit_transactions(connection: Any) -> Iterator[None]:
    level = connection.isolation_level
    # If `autocommit` is set, the level is ignored, and changing it would commit.
    if not isinstance(getattr(connection, "autocommit", None), bool):
        connection.isolation_level = None
    try:
        yield
    finally:
        if level is not None:
            connection.isolation_level = level


def _waiting_cursor(base: Any) -> Any:
    def execute(cursor: Any, sql: str, parameters: Any = ()) -> Any:
        if found := _BUSY_TIMEOUT.match(sql):
            cursor.connection._wait_seconds = int(found[1]) / 1000
            sql = f"SELECT {found[1]} AS timeout"
        return _attempt(cursor.connection, lambda: base.execute(cursor, sql, parameters))

    def executemany(cursor: Any, sql: str, parameters: Any) -> Any:
        rows = list(parameters)
        return _attempt(cursor.connection, lambda: base.executemany(cursor, sql, rows))

    def executescript(cursor: Any, script: str) -> Any:
        """Only the statement that finds a lock may be repeated: those before it have had their effect."""
        connection = cursor.connection
        # Like any script, an empty one commits the open transaction.
        _attempt(connection, lambda: base.executescript(cursor, ""))
        with _without_implicit_transactions(connection):
            for statement in _statements_of(script):
                base.fetchall(execute(cursor, statement))
        return cursor

    members = {"execute": execute, "executemany": executemany, "executescript": executescript}
    return type(base.__name__, (base,), {**members, "__module__": base.__module__})


def _waiting_connection(base: Any, cursor_type: Any) -> Any:
    @functools.lru_cache(maxsize=None)
    def plain() -> Any:
        return base(":memory:", check_same_thread=False)

    def initialize(connection: Any, *args: Any, **options: Any) -> None:
        options.update(zip(_PARAMETERS, args))
        base.__init__(connection, **{**options, "timeout": 0, "check_same_thread": False})
        connection._wait_seconds = options.get("timeout", 5.0)
        connection._owner = kernel.current.ident if options.get("check_same_thread", True) else None
        _add_functions(connection, plain)
        if syncs.are_followed:
            return
        with contextlib.suppress(connection.DatabaseError):
            # A kill leaves the real files intact, so waiting for the real disk would only cost time.
            cursor_type.__base__(connection).execute("PRAGMA synchronous = OFF")

    def cursor(connection: Any, factory: Any = cursor_type) -> Any:
        return base.cursor(connection, factory)

    def commit(connection: Any) -> None:
        _attempt(connection, lambda: base.commit(connection))

    def leave(connection: Any, kind: Any, *error: Any) -> Any:
        try:
            if kind is None:
                commit(connection)
        except BaseException:
            connection.rollback()
            raise
        return base.__exit__(connection, kind, *error)

    def on_new_cursor(name: str) -> Callable[..., Any]:
        return lambda connection, *args: getattr(cursor(connection), name)(*args)

    members: dict[str, Any] = {"cursor": cursor, "commit": commit, "__exit__": leave}
    members.update((name, on_new_cursor(name)) for name in ("execute", "executemany", "executescript"))
    return type(base.__name__, (base,), {**members, "__init__": initialize, "__module__": base.__module__})


def _add_functions(connection: Any, plain: Callable[[], Any]) -> None:
    """`plain` returns a connection that still has SQLite's own functions."""

    def at_virtual_time(name: str, *args: Any) -> Any:
        given = args if len(args) > _TIME_AT[name] else (*args, "now")
        values = [_now("%Y-%m-%d %H:%M:%S.%f") if str(arg).lower() == "now" else arg for arg in given]
        return plain().execute(f"SELECT {name}({', '.join('?' * len(values))})", values).fetchone()[0]

    for name in _TIME_AT:
        connection.create_function(name, -1, functools.partial(at_virtual_time, name), deterministic=True)
    for name, form in _NOW.items():
        connection.create_function(name, 0, functools.partial(_now, form))
    connection.create_function("random", 0, lambda: int.from_bytes(os.urandom(8), "big", signed=True))
    connection.create_function("randomblob", 1, lambda size: os.urandom(max(1, int(size))))


def _now(form: str) -> str:
    """Reads the clock without waiting, which is not possible inside a query."""
    seconds = (kernel.now_us + kernel.wall_offset_us) / 1e6
    return datetime.datetime.fromtimestamp(seconds, datetime.timezone.utc).strftime(form)
