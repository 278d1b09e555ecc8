"""`breakpoint()` and `pdb.set_trace()`. They do nothing unless the node is debugged (debugger/)."""
from __future__ import annotations

import ast
import sys
from types import FrameType
from typing import Callable

from .patching import replace, when_imported

# The debugger's. Each gets the caller's frame.
listeners: list[Callable[[FrameType], None]] = []


def install() -> None:
    replace(sys, breakpointhook=_on_call)
    when_imported("pdb", lambda pdb: replace(pdb, set_trace=_on_call))


def is_breakpoint(statement: ast.stmt) -> bool:
    """Whether the statement only serves to enter the debugger, perhaps on a condition."""
    if isinstance(statement, ast.If):
        return all(map(is_breakpoint, statement.body + statement.orelse))
    if isinstance(statement, ast.Import):
        return [alias.name for alias in statement.names] == ["pdb"]
    if isinstance(statement, ast.Expr) and isinstance(statement.value, ast.Call):
        called = statement.value.func
        if isinstance(called, ast.Attribute):
            return _is_name(called.value, "pdb") and called.attr == "set_trace"
        return _is_name(called, "breakpoint")
    return False


def _is_name(node: ast.expr, name: str) -> bool:
    return isinstance(node, ast.Name) and node.id == name


def _on_call(*_: object, **__: object) -> None:
    for listener in listeners:
        listener(sys._getframe(1))
