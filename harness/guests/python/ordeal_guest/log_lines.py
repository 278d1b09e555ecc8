"""Lets a stored failure survive an added log line.

A write takes no time here. But its statement counts towards a pre-emption, and `logging` reads the clock.
"""
from __future__ import annotations

import ast
from typing import Any

from . import kernel
from .patching import when_imported

# At one virtual instant. Further lines count as usual, so that a loop which only logs still yields.
FREE_LINES_MAX = 1000

_FUNCTIONS = {"print", "pprint", "breakpoint"}
_METHODS = {"debug", "info", "warning", "error", "exception", "critical", "pprint", "print_stack"}
_STREAMS = {"stdout", "stderr"}

_are_free = False
_instant_us = -1
_lines = 0


def make_free() -> None:
    """At the start of a life."""
    global _are_free
    _are_free = True
    when_imported("logging", _stamp_for_free)


def is_log_line(statement: ast.stmt) -> bool:
    """Goes by names. A wrong answer only adds or removes a place at which threads may be switched."""
    if isinstance(statement, ast.If):
        return all(map(is_log_line, statement.body + statement.orelse))
    if not isinstance(statement, ast.Expr) or not isinstance(statement.value, ast.Call):
        return False
    called = statement.value.func
    if isinstance(called, ast.Attribute):
        return called.attr in _METHODS or getattr(called.value, "attr", None) in _STREAMS
    return isinstance(called, ast.Name) and called.id in _FUNCTIONS


def is_next_free() -> bool:
    """Counts a line."""
    global _instant_us, _lines
    if not _are_free:
        return False
    if _instant_us != kernel.now_us:
        _instant_us, _lines = kernel.now_us, 0
    _lines += 1
    return _lines <= FREE_LINES_MAX


def _stamp_for_free(logging: Any) -> None:
    initialize = logging.LogRecord.__init__

    def initialize_for_free(record: object, *args: object, **options: object) -> None:
        now_us, reading_us = kernel.now_us, kernel.reading_us
        initialize(record, *args, **options)
        if kernel.now_us == now_us and is_next_free():
            kernel.reading_us = reading_us

    logging.LogRecord.__init__ = initialize_for_free
