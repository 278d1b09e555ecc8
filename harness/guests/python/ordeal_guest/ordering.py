"""Hashes that do not depend on addresses, so that sets of objects are in the same order in every run."""
from __future__ import annotations

import ast
import builtins
import itertools
import threading
import weakref
from typing import Any, Callable, Iterable

from .patching import replace, when_imported

_DECORATOR = "__ordeal_class__"

_numbers = itertools.count(1)
# By address: the hash, and what keeps the entry from outliving its object. Programs serialise `vars(self)`,
# so the hash cannot be an attribute.
_hashes: dict[int, tuple[int, object]] = {}


def stable_hash(value: object) -> int:
    """Numbers objects in the order of their first use."""
    address = id(value)
    entry = _hashes.get(address)
    if entry is None:
        try:
            keeper: object = weakref.ref(value, lambda _: _hashes.pop(address, None))
        except TypeError:
            keeper = value
        entry = _hashes[address] = next(_numbers), keeper
    return entry[0]


def instrument(tree: ast.Module) -> None:
    """Decorates the program's classes. Ours runs last, because `dataclass` keeps any hash that it finds."""
    for node in ast.walk(tree):
        if isinstance(node, ast.ClassDef):
            place = node.decorator_list[0] if node.decorator_list else node
            node.decorator_list.insert(0, ast.copy_location(ast.Name(_DECORATOR, ast.Load()), place))


def _with_stable_hash(cls: object) -> object:
    # A protocol would require the hash of everything that is tested against it.
    if isinstance(cls, type) and not issubclass(cls, type) and not vars(cls).get("_is_protocol"):
        hashes = (vars(base).get("__hash__", stable_hash) for base in cls.__mro__)
        real = next(one for one in hashes if one is not stable_hash)
        # In `class Key(Mixin, str)`, the hash that `Mixin` was given must not hide that of `str`.
        wanted = stable_hash if real is object.__hash__ else real
        if getattr(cls, "__hash__") is not wanted:
            type.__setattr__(cls, "__hash__", wanted)
    return cls


def install() -> None:
    setattr(builtins, _DECORATOR, _with_stable_hash)
    for cls in threading.Thread, threading.Event, threading.Condition:
        _with_stable_hash(cls)
    when_imported("queue", lambda queue: replace(queue.Queue, __hash__=stable_hash))
    when_imported("concurrent.futures._base", _patch_futures)
    when_imported("asyncio", _patch_asyncio)


def _patch_futures(module: Any) -> None:
    replace(module.Future, __hash__=stable_hash)
    # `wait` and `as_completed` lock their futures in the order of `id`.
    replace(module, id=stable_hash)


def _patch_asyncio(asyncio: Any) -> None:
    def subclass_of(base: type) -> type:
        return type(base.__name__, (base,), {"__hash__": stable_hash, "__module__": base.__module__})

    def scheduling_in_order(real: Callable[..., object]) -> Callable[..., object]:
        """The real function puts coroutines in a set before it schedules them."""

        def call(fs: Iterable[object], **options: object) -> object:
            if asyncio.isfuture(fs) or asyncio.iscoroutine(fs):
                return real(fs, **options)
            return real([asyncio.ensure_future(one) for one in dict.fromkeys(fs)], **options)

        return call

    future = subclass_of(asyncio.Future)
    replace(asyncio.tasks, Task=subclass_of(asyncio.Task))
    replace(asyncio.BaseEventLoop, create_future=lambda loop: future(loop=loop))
    replace(asyncio, as_completed=scheduling_in_order(asyncio.as_completed))
    for cls in asyncio.StreamWriter, asyncio.Queue, asyncio.Event, asyncio.selector_events._SelectorTransport:
        _with_stable_hash(cls)
