"""Rejects the parts of grpcio that are not simulated, when they are used."""
from __future__ import annotations

from collections.abc import Callable
from typing import NoReturn

from ..refusals import refuse


def placeholders(module: str, rejected: str, inert: str = "") -> Callable[[str], type]:
    """
    A module's `__getattr__`. Each name is a class, so that programs can import it, derive from it and use it
    in annotations. Calling a rejected name ends the simulation.
    """
    classes: dict[str, type] = {}

    def get(name: str) -> type:
        def create(*_: object, **__: object) -> NoReturn:
            refuse(f"{module}.{name}")

        if name not in rejected.split() + inert.split():
            raise AttributeError(f"module {module!r} has no attribute {name!r}")
        return classes.setdefault(name, type(name, (), {} if name in inert.split() else {"__new__": create}))

    return get
