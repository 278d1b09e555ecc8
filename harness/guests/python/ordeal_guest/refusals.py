"""What cannot be simulated. Using it ends the campaign, even if the program would catch an exception."""
from __future__ import annotations

import os
import signal
import sys
from typing import Any, Callable, NoReturn

from . import host, tracebacks
from .patching import replace, when_imported

# The interpreter raises these events in C, so they also catch what holds on to a replaced function.
_AUDITED = {
    "os.exec": "os.exec",
    "os.fork": "os.fork",
    "os.forkpty": "os.forkpty",
    "os.kill": "os.kill",
    "os.killpg": "os.killpg",
    "os.posix_spawn": "os.posix_spawn",
    "os.system": "os.system",
    "signal.pthread_kill": "signal.pthread_kill",
    "socket.__new__": "real sockets",
    "socket.getaddrinfo": "real name look-ups",
    "socket.gethostbyname": "real name look-ups",
    "subprocess.Popen": "subprocess",
    "syslog.syslog": "syslog",
}

# What other modules do for further events. One hook serves all, since the interpreter calls it very often.
watchers: dict[str, Callable[..., object]] = {}


def refuse(feature: str) -> NoReturn:
    """In the fork server this raises an OSError, which libraries expect when they probe the system."""
    host.end_life("unsupported", feature + tracebacks.current_place())


def refusing(feature: str) -> Callable[..., NoReturn]:
    def call(*_: object, **__: object) -> NoReturn:
        refuse(feature)

    return call


def guard(imitation: type, real: type) -> None:
    """Refuses each public member of `real` that `imitation` lacks. Other names are the program's mistakes."""
    for name in dir(real):
        if not name.startswith("_") and not hasattr(imitation, name):
            use = refusing(f"{real.__name__}.{name}")
            setattr(imitation, name, use if callable(getattr(real, name)) else _RefusedValue(use))


class _RefusedValue:
    """Unlike a property, it gives way to an attribute of the instance."""

    def __init__(self, use: Callable[[], NoReturn]) -> None:
        self._use = use

    def __get__(self, instance: object, owner: type | None = None) -> _RefusedValue:
        return self if instance is None else self._use()


def _audit(event: str, details: tuple[Any, ...]) -> None:
    if event in watchers:
        watchers[event](*details)
    # The server itself forks, with a function that the program cannot reach.
    if event in _AUDITED and (event != "os.fork" or host.is_connected()):
        refuse(_AUDITED[event])


def install() -> None:
    sys.addaudithook(_audit)
    replace(os, mkfifo=refusing("named pipes"))
    # `signal` wraps this one in Python, so closed_list.py passes it over.
    replace(signal, sigwait=refusing("signal.sigwait"))
    when_imported("_posixsubprocess", lambda module: replace(module, fork_exec=refusing("subprocess")))
    tls = refusing("TLS")
    when_imported("ssl", lambda ssl: replace(ssl.SSLContext, wrap_socket=tls, wrap_bio=tls))
    when_imported("multiprocessing.process", _refuse_processes)


def _refuse_processes(module: Any) -> None:
    replace(module.BaseProcess, start=refusing("multiprocessing"))
