"""Lets Python's own functions check unusual arguments. Accepting more would let a broken program pass."""
from __future__ import annotations

import _socket
import _thread
import contextlib
from typing import Any

# Taken before they are replaced.
_real_lock, _RealSocket = _thread.allocate_lock, _socket.socket

_PLAIN_SECONDS_MAX = 1e6


def check_lock_call(blocking: Any, timeout: Any) -> None:
    """A free lock does not wait."""
    _real_lock().acquire(blocking, timeout)


def seconds_of(given: Any) -> float:
    """A duration, as every function that waits converts it. Its sign is left to the caller."""
    if type(given) not in (float, int) or not -_PLAIN_SECONDS_MAX < given < _PLAIN_SECONDS_MAX:
        try:
            check_lock_call(True, given)
        except ValueError:
            if not given < 0:
                raise
    return float(given)


def check_socket_call(name: str, *args: Any) -> None:
    """Calls a real socket that was never opened. The method must take no address, which it would look up."""
    with contextlib.suppress(OSError):
        getattr(_RealSocket.__new__(_RealSocket), name)(*args)
