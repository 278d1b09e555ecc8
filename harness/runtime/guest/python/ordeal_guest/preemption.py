"""Lets other threads run while one spins in the program's own code."""
from __future__ import annotations

import ast
import builtins

from . import kernel

LAPS_PER_NAP = 100_000
_LAP = "__ordeal_lap__"

_laps = 0


def install() -> None:
    """In the fork server, before any library is imported."""
    setattr(builtins, _LAP, _lap)


def instrument(tree: ast.Module, path: str) -> None:
    """Changes one of the program's files before it is compiled."""
    for node in ast.walk(tree):
        if isinstance(node, ast.While):
            call = ast.Expr(ast.Call(ast.Name(_LAP, ast.Load()), [], []))
            node.body.insert(0, ast.copy_location(call, node))


def start() -> None:
    """At the start of a life. `kernel.dice` has been seeded."""
    global _laps
    _laps = 0


def _lap() -> None:
    global _laps
    _laps += 1
    if _laps % LAPS_PER_NAP == 0:
        kernel.nap()
