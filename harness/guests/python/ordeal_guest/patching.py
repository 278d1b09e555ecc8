"""Replaces parts of modules, now or as soon as they are imported."""
from __future__ import annotations

import gc
import importlib.abc
import importlib.machinery
import sys
import types
from typing import Any, Callable, Sequence

Patch = Callable[[Any], None]

_pending: dict[str, list[Patch]] = {}
_replaced: list[object] = []


def replace(owner: object, **members: Any) -> None:
    """Sets attributes of a module or a class.

    A function in a module does not become a method when a class stores it, as `selectors` and `logging` do.
    The functions in C that it replaces do not either.
    """
    for name, member in members.items():
        is_function = isinstance(owner, types.ModuleType) and isinstance(member, types.FunctionType)
        setattr(owner, name, member.__call__ if is_function else member)


def replace_existing(owner: object, **members: Any) -> None:
    """Skips what this version of Python or this platform lacks."""
    replace(owner, **{name: member for name, member in members.items() if hasattr(owner, name)})


def set_member(cls: type, name: str, member: object) -> None:
    """Writes to the dictionary of a class in C. Libraries that test for the exact type reject a subclass."""
    (members,) = gc.get_referents(vars(cls))
    # The interpreter's caches may point to the old one without owning it.
    _replaced.append(members[name])
    members[name] = member
    getattr(sys, "_clear_internal_caches", sys._clear_type_cache)()


def when_imported(name: str, patch: Patch) -> None:
    """Calls `patch` with the module, before its importer sees it."""
    if name in sys.modules:
        patch(sys.modules[name])
        return
    _pending.setdefault(name, []).append(patch)
    if _finder not in sys.meta_path:
        sys.meta_path.insert(0, _finder)


class _PatchingLoader(importlib.abc.Loader):
    def __init__(self, real: Any) -> None:
        self._real = real

    def create_module(self, spec: importlib.machinery.ModuleSpec) -> Any:
        return self._real.create_module(spec)

    def exec_module(self, module: Any) -> None:
        module.__loader__ = module.__spec__.loader = self._real
        self._real.exec_module(module)
        for patch in _pending[module.__spec__.name]:
            patch(module)

    def __getattr__(self, name: str) -> Any:
        return getattr(self._real, name)


class _PatchingFinder(importlib.abc.MetaPathFinder):
    def find_spec(
        self, name: str, path: Sequence[str] | None, target: types.ModuleType | None = None
    ) -> importlib.machinery.ModuleSpec | None:
        if name not in _pending:
            return None
        for finder in sys.meta_path:
            spec = None if finder is self else finder.find_spec(name, path, target)
            if spec is not None:
                # A file of the program may merely have the name of a library.
                if spec.loader is not None and not is_own_file(spec.origin or ""):
                    spec.loader = _PatchingLoader(spec.loader)
                return spec
        return None


_finder = _PatchingFinder()

# The program's folder and, in a life, the node's copy of it. Each ends with a slash.
own_folders: list[str] = []


def is_own_file(path: str) -> bool:
    """Whether a file is part of the program, and not of a library that is installed in its folder."""
    return path.startswith(tuple(own_folders)) and "-packages/" not in path and not path.startswith(_OTHERS)


_OTHERS = (__file__.rpartition("/")[0], types.__file__.rpartition("/")[0])
