"""Tells the simulator which of the program's statements have run. Each sets a byte of its own."""
from __future__ import annotations

import ast
import builtins
import sys
from types import FrameType
from typing import Callable, Iterator, NamedTuple

from . import host

# Watching is slow, and must not make a long step look endless.
WATCHED_PER_STEP = 20_000

_MARKS = "__ordeal_ran__"
_NOT_RUN, _RUN = b"01"


class _File(NamedTuple):
    path: str
    lines: list[int]
    marks: slice


_files: list[_File] = []
_marks = bytearray()
_reported = b""


class _Watcher:
    """Takes the place of the marks in a run that is recorded."""

    def __init__(self, on_statement: Callable[[FrameType], None]) -> None:
        self._on_statement = on_statement
        self.gaps = 0
        self.resume()

    def resume(self) -> None:
        self._left = WATCHED_PER_STEP
        vars(builtins)[_MARKS] = self

    def __setitem__(self, index: int, mark: int) -> None:
        _marks[index] = mark
        self._on_statement(sys._getframe(1))
        self._left -= 1
        if self._left == 0:
            self.gaps += 1
            vars(builtins)[_MARKS] = _marks


_watcher: _Watcher | None = None


def install() -> None:
    vars(builtins)[_MARKS] = _marks


def watch(on_statement: Callable[[FrameType], None]) -> None:
    global _watcher
    _watcher = _Watcher(on_statement)


def gaps() -> int:
    """How often the rest of a step has gone unwatched."""
    return 0 if _watcher is None else _watcher.gaps


def is_generated(path: str) -> bool:
    return path.endswith(("_pb2.py", "_pb2_grpc.py"))


def written_in(tree: ast.Module) -> list[ast.stmt]:
    """In the order of the source. Call it before anything is added to the tree."""
    found = [one for block in _blocks_of(tree) for one in block if is_executable(one)]
    return sorted(found, key=lambda one: one.lineno)


def shared_assignments_in(tree: ast.Module) -> list[ast.stmt]:
    """Those to anything but local variables. Call it before anything is added to the tree."""
    found = [one for block in _blocks_of(tree) for one in block]
    shared = {name for one in found if isinstance(one, (ast.Global, ast.Nonlocal)) for name in one.names}

    def is_shared(target: ast.expr) -> bool:
        if isinstance(target, (ast.Tuple, ast.List)):
            return any(map(is_shared, target.elts))
        return not isinstance(target, ast.Name) or target.id in shared

    return [one for one in found if any(map(is_shared, _targets_of(one)))]


def _targets_of(statement: ast.stmt) -> list[ast.expr]:
    if isinstance(statement, (ast.AugAssign, ast.AnnAssign)):
        return [statement.target]
    return statement.targets if isinstance(statement, ast.Assign) else []


def instrument(tree: ast.Module, path: str, written: list[ast.stmt]) -> None:
    """Comes after `preemption.instrument`, which would count the marks as statements."""
    if is_generated(path) or not written:
        return
    first = len(_marks)
    indexes = {statement: first + at for at, statement in enumerate(written)}
    _marks.extend([_NOT_RUN] * len(written))
    _files.append(_File(path, [one.lineno for one in written], slice(first, len(_marks))))
    for block in list(_blocks_of(tree)):
        block[:] = [each for one in block for each in _with_mark(one, indexes.get(one))]


def report() -> None:
    """At the end of every step, because a life is killed without notice."""
    global _reported
    if _watcher is not None:
        _watcher.resume()
    # The simulator ignores what a life says before the program starts.
    if _marks == _reported or _RUN not in _marks:
        return
    for path, lines, part in _files:
        if not _reported[part]:
            host.emit("note", ["statements", path, lines])
        if _marks[part] != _reported[part]:
            host.emit("note", ["ran", path, _marks[part].decode()])
    _reported = bytes(_marks)


def _blocks_of(node: ast.AST) -> Iterator[list[ast.stmt]]:
    for field in "body", "orelse", "finalbody", "handlers", "cases":
        children = getattr(node, field, [])
        if children and isinstance(children[0], ast.stmt):
            yield children
        for child in children:
            yield from _blocks_of(child)


def is_executable(statement: ast.stmt) -> bool:
    """Docstrings and imports from `__future__` also have to stay first."""
    if isinstance(statement, ast.Expr):
        return not isinstance(statement.value, ast.Constant)
    if isinstance(statement, ast.ImportFrom):
        return statement.module != "__future__"
    return not isinstance(statement, (ast.Global, ast.Nonlocal))


def _with_mark(statement: ast.stmt, index: int | None) -> list[ast.stmt]:
    if index is None:
        return [statement]
    target = ast.Subscript(ast.Name(_MARKS, ast.Load()), ast.Constant(index), ast.Store())
    return [ast.copy_location(ast.Assign([target], ast.Constant(_RUN)), statement), statement]
