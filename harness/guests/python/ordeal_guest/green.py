"""gevent. The library and its greenlets are real; only its event loop is replaced (`green_loop.py`)."""
from __future__ import annotations

import importlib
import threading
import weakref
from typing import Any

from . import kernel, preemption, threads
from .ordering import stable_hash
from .patching import replace, when_imported
from .refusals import refuse, refusing

# The loops and the resolver that are written in C.
NATIVE_PARTS = "gevent.libev", "gevent.libuv", "gevent.resolver.cares"

# gevent builds on the real `threading`. This module is imported before `threads.py` and `locks.py` change it.
_REAL_FUNCTIONS = {
    name: vars(threading)[name] for name in ("RLock", "current_thread", "enumerate", "active_count")
}
_REAL_METHODS = {name: vars(threading.Thread)[name] for name in ("start", "join", "is_alive", "__repr__")}

# Their instances are kept in sets.
_HASHED = {
    "gevent.greenlet": "Greenlet",
    "gevent._abstract_linkable": "AbstractLinkable",
    "gevent._socketcommon": "SocketMixin",
    "gevent.queue": "Queue",
}


def _use_own_loop(module: Any) -> None:
    module.config.loop = importlib.import_module(f"{__package__}.green_loop").Loop


def _subscribe(events: Any) -> None:
    events.subscribers.append(_before_patch)


def _before_patch(event: Any) -> None:
    if type(event).__name__ == "GeventWillPatchModuleEvent" and event.module_name == "_thread":
        _hand_over_threads()


def _hand_over_threads() -> None:
    """From now on a thread is a greenlet, which runs until it waits."""
    if threading.current_thread is _REAL_FUNCTIONS["current_thread"]:
        return
    if threading.active_count() > 1 or kernel.current is not kernel.main:
        refuse("gevent's patching of threads after one has started")
    preemption.stop()
    vars(threading).update(_REAL_FUNCTIONS)
    replace(threading.Thread, **_REAL_METHODS)
    # The main thread's identifier and hash have changed since it was entered in these.
    main = threading.main_thread()
    replace(threading, _active={kernel.main.ident: main}, _dangling=weakref.WeakSet([main]))
    replace(threads, shut_down=lambda: getattr(threading, "_shutdown")())


def _hash_in_order(module: Any) -> None:
    replace(getattr(module, _HASHED[module.__name__]), __hash__=stable_hash)


def _identify(greenlet: object) -> int:
    """In the place of its address, and above the identifiers of strands."""
    return (1 << 32) + stable_hash(greenlet)


def install() -> None:
    # Keeps the classes in Python. Their compiled twins are hashed by address, and cannot be changed.
    when_imported("gevent._util", lambda module: replace(module, import_c_accel=lambda *_: None))
    for name in _HASHED:
        when_imported(name, _hash_in_order)
    when_imported("gevent.thread", lambda module: replace(module, id=_identify))
    when_imported("gevent._config", _use_own_loop)
    when_imported("gevent.events", _subscribe)
    when_imported("gevent.ssl", lambda module: replace(module.SSLSocket, __init__=refusing("TLS")))
    when_imported("gevent.subprocess", lambda module: replace(module.Popen, __init__=refusing("subprocess")))
