"""`select`, `poll` and `epoll`. `selectors` and asyncio are built on them."""
from __future__ import annotations

import errno
import operator
import select
from select import POLLERR, POLLHUP, POLLIN, POLLNVAL, POLLOUT, POLLPRI
from typing import Any, Callable, Iterable

from . import descriptors, kernel
from .arguments import seconds_of
from .descriptors import error, number_of
from .patching import replace, replace_existing
from .refusals import guard, refuse

_EDGE_TRIGGERED, _ONE_SHOT, _PEER_CLOSED = 1 << 31, 1 << 30, 0x2000
# It checks unusual arguments.
_real_poll = select.poll


def _state_of(descriptor: int) -> int:
    channel = descriptors.table.get(descriptor)
    if channel is None:
        # A real file is always ready.
        return POLLNVAL if descriptors.is_virtual(descriptor) else POLLIN | POLLOUT
    state = (POLLIN if channel.is_readable() else 0) | (POLLOUT if channel.is_writable() else 0)
    state |= _PEER_CLOSED if channel.is_at_end else 0
    return state | (POLLERR | POLLHUP if channel.has_failed() else 0)


def _wait(holds: Callable[[], object], watched: Iterable[int], seconds: float | None) -> None:
    lists = [descriptors.table[one].waiters for one in watched if one in descriptors.table]
    # Counted even if something is ready: a loop that finds a socket writable every time spins too.
    if holds() or seconds == 0:
        kernel.polled()
    else:
        kernel.wait(holds, lists, seconds)


def _select(reads: Any, writes: Any, errors: Any, seconds: float | None = None) -> tuple[list[Any], ...]:
    seconds = None if seconds is None else seconds_of(seconds)
    if seconds is not None and seconds < 0:
        raise ValueError("timeout must be non-negative")
    groups = [[(file, number_of(file)) for file in files] for files in (reads, writes, errors)]
    watched = [descriptor for group in groups for _, descriptor in group]
    if any(descriptor < 0 for descriptor in watched):
        raise ValueError("file descriptor cannot be a negative integer (-1)")
    if any(_state_of(descriptor) == POLLNVAL for descriptor in watched):
        raise error(errno.EBADF)

    def found() -> tuple[list[Any], ...]:
        return tuple(
            [file for file, descriptor in group if _state_of(descriptor) & wanted]
            for group, wanted in zip(groups, (POLLIN, POLLOUT, POLLPRI))
        )

    _wait(lambda: any(found()), watched, seconds)
    return found()


def _timeout_of(given: Any, unit_ms: int) -> float | None:
    """In seconds. Versions differ in what they do if it overflows a C int of milliseconds."""
    ms = -1 if given is None else seconds_of(given) * unit_ms
    if abs(ms) >= 2**31:
        refuse("a timeout of more than 24 days")
    return None if ms < 0 else ms / 1000


class Poll:
    def __init__(self) -> None:
        self._masks: dict[int, int] = {}

    def register(self, fd: Any, eventmask: int = POLLIN | POLLPRI | POLLOUT) -> None:
        if type(eventmask) is not int or not 0 <= eventmask <= 0xFFFF:
            _real_poll().register(0, eventmask)
        self._masks[number_of(fd)] = eventmask

    def modify(self, fd: Any, eventmask: int) -> None:
        if number_of(fd) not in self._masks:
            raise error(errno.ENOENT)
        self._masks[number_of(fd)] = eventmask

    def unregister(self, fd: Any) -> None:
        del self._masks[number_of(fd)]

    def poll(self, timeout: float | None = None) -> list[tuple[int, int]]:
        _wait(self._found, self._masks, _timeout_of(timeout, 1))
        return self._found()

    def _found(self) -> list[tuple[int, int]]:
        always = POLLERR | POLLHUP | POLLNVAL
        states = ((one, _state_of(one) & (mask | always)) for one, mask in self._masks.items())
        return [(one, state) for one, state in states if state]


class Epoll:
    """Unlike `poll`, it forgets a closed descriptor, and notices what another thread registers."""

    def __init__(self, sizehint: int = -1, flags: int = 0) -> None:
        self._watched: dict[int, tuple[descriptors.Channel, int]] = {}
        self._own = descriptors.Channel()
        self._descriptor = descriptors.add(self._own)
        self._changes = 0
        self.closed = False

    def register(self, fd: Any, eventmask: int = POLLIN | POLLPRI | POLLOUT) -> None:
        if self._has(number_of(fd)):
            raise error(errno.EEXIST)
        self._watch(number_of(fd), eventmask)

    def modify(self, fd: Any, eventmask: int) -> None:
        self.unregister(fd)
        self._watch(number_of(fd), eventmask)

    def unregister(self, fd: Any) -> None:
        if not self._has(number_of(fd)):
            raise error(errno.ENOENT if number_of(fd) in descriptors.table else errno.EBADF)
        del self._watched[number_of(fd)]

    def poll(self, timeout: float | None = None, maxevents: int = -1) -> list[tuple[int, int]]:
        if self.closed:
            raise ValueError("I/O operation on closed epoll object")
        seconds = _timeout_of(timeout, 1000)
        if operator.index(maxevents) >= 2**31:
            raise OverflowError("signed integer is greater than maximum")
        if maxevents < 1 and maxevents != -1:
            raise ValueError(f"maxevents must be greater than 0, got {maxevents}")
        while True:
            changes, started_us = self._changes, kernel.now_us
            watched = [self._descriptor, *self._watched]
            _wait(lambda: self._changes != changes or self._found(), watched, seconds)
            found = self._found()
            if found or self._changes == changes:
                break
            seconds = seconds and max(0, seconds - (kernel.now_us - started_us) / 1e6)
        found = found[:maxevents] if maxevents > 0 else found
        for descriptor, _ in found:
            channel, mask = self._watched[descriptor]
            if mask & _ONE_SHOT:
                self._watched[descriptor] = channel, 0
        return found

    def fileno(self) -> int:
        return self._descriptor

    def close(self) -> None:
        if not self.closed:
            self.closed = True
            descriptors.close(self._descriptor)

    def __enter__(self) -> Epoll:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _has(self, descriptor: int) -> bool:
        entry = self._watched.get(descriptor)
        return entry is not None and entry[0] is descriptors.table.get(descriptor)

    def _watch(self, descriptor: int, mask: int) -> None:
        if mask & _EDGE_TRIGGERED:
            refuse("edge-triggered epoll")
        if not descriptors.is_virtual(descriptor):
            raise error(errno.EPERM)
        self._watched[descriptor] = descriptors.get(descriptor), mask | POLLERR | POLLHUP
        self._changes += 1
        kernel.wake_all(self._own.waiters)

    def _found(self) -> list[tuple[int, int]]:
        states = ((one, _state_of(one) & mask) for one, (_, mask) in self._watched.items())
        return [(one, state) for one, state in states if state and self._has(one)]


def install() -> None:
    if hasattr(select, "poll"):
        guard(Poll, type(select.poll()))
    if hasattr(select, "epoll"):
        guard(Epoll, select.epoll)
    replace(select, select=_select, poll=Poll)
    replace_existing(select, epoll=Epoll)
    # `selectors` then falls back to `poll`.
    for name in "kqueue", "devpoll":
        vars(select).pop(name, None)
