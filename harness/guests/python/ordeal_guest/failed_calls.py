"""In a run that is recorded, names the lines that catch a failed call, and those of a crash."""
from __future__ import annotations

import ast
import builtins
import contextlib
import re
import sys
import traceback
from types import CodeType, FrameType
from typing import Any

from . import host, sites
from .patching import replace

_CAUGHT = "__ordeal_caught__"
# Matches the classes of sockets, of HTTP and RPC libraries, and those that programs name after them.
_FAILURES = re.compile(
    r"connect|timeout|rpc|gaierror|incompleteread|^(http|httpx|urllib3?|requests|aiohttp)\.", re.IGNORECASE
)


def install() -> None:
    vars(builtins)[_CAUGHT] = _on_except


def start() -> None:
    real = contextlib.suppress.__exit__

    def on_exit(manager: Any, kind: Any, error: Any, frames: Any) -> bool:
        is_suppressed = real(manager, kind, error, frames)
        if is_suppressed:
            _note_caught(sys._getframe(1), error)
        return is_suppressed

    replace(contextlib.suppress, __exit__=on_exit)


def instrument(written: list[ast.stmt]) -> None:
    for statement in written:
        for handler in getattr(statement, "handlers", []):
            call = ast.Expr(ast.Call(ast.Name(_CAUGHT, ast.Load()), [], []))
            handler.body.insert(0, ast.copy_location(call, handler))


def note_crash(error: BaseException) -> None:
    if sites.is_on:
        host.emit("note", ["crashed", type(error).__name__, sites.frames_of(_raised_at(error))])


def is_failed_call(error: BaseException) -> bool:
    return any(map(_is_failure, (error, error.__cause__, error.__context__)))


def _on_except() -> None:
    if sites.is_on:
        _note_caught(sys._getframe(1), sys.exc_info()[1])


def _note_caught(frame: FrameType, error: BaseException | None) -> None:
    handler = sites.frames_of([(frame.f_code, frame.f_lineno)])
    if error is None or not handler or not is_failed_call(error):
        return
    places = _raised_at(error)
    # A server that times out in `accept` has called nobody.
    if not any(code.co_name == "_accept" for code, _ in places):
        frames = handler + sites.frames_of(places) + sites.calls()
        host.emit("note", ["caught", type(error).__name__, list(dict.fromkeys(frames))])


def _is_failure(error: BaseException | None) -> bool:
    return any(_FAILURES.search(f"{cls.__module__}.{cls.__name__}") for cls in type(error).__mro__)


def _raised_at(error: BaseException) -> list[tuple[CodeType, int]]:
    return [(frame.f_code, line) for frame, line in traceback.walk_tb(error.__traceback__)][::-1]
