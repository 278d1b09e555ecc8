"""Locks that wait in virtual time. The standard library builds events, conditions and queues from them."""
from __future__ import annotations

import _thread
import functools
import threading
from typing import Any, Callable

from . import kernel
from .arguments import check_lock_call, seconds_of
from .patching import replace, replace_existing, when_imported
from .refusals import guard

# Called whenever a lock has become free. It must not wait.
on_release: Callable[[], None] | None = None


class _Ticket:
    def __init__(self) -> None:
        self.strand = kernel.current
        self.is_served = False


class Permits:
    """A semaphore that serves in order. Otherwise a loop that releases and acquires would starve the rest."""

    def __init__(self, free: int = 1) -> None:
        self._free = free
        self._queue: list[_Ticket] = []

    def _take(self, seconds: float | None) -> bool:
        if self._free > 0:
            self._free -= 1
            return True
        ticket = _Ticket()
        self._queue.append(ticket)
        try:
            return kernel.wait(lambda: ticket.is_served, (), seconds)
        except BaseException:
            if ticket.is_served:
                self._give()
            raise
        finally:
            if not ticket.is_served:
                self._queue.remove(ticket)

    def _give(self) -> None:
        if on_release is not None:
            on_release()
        if self._queue:
            ticket = self._queue.pop(0)
            ticket.is_served = True
            kernel.wake(ticket.strand)
        else:
            self._free += 1

    def release(self) -> None:
        raise NotImplementedError

    def __exit__(self, *_: object) -> None:
        self.release()


def _seconds_of(blocking: bool, timeout: float) -> float | None:
    if blocking is True and type(timeout) is int and timeout == -1:
        return None
    check_lock_call(blocking, timeout)
    return 0 if not blocking else None if timeout == -1 else seconds_of(timeout)


class _Mutex(Permits):
    _real_name: str

    def locked(self) -> bool:
        return not self._free

    def __reduce__(self) -> Any:
        raise TypeError(f"cannot pickle '{self._real_name}' object")

    def __repr__(self) -> str:
        return f"<{'unlocked' if self._free else 'locked'} {self._real_name} object>"


class Lock(_Mutex):
    _real_name = "_thread.lock"

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        if self._free and blocking is True and timeout == -1:
            self._free = 0
            return True
        return self._take(_seconds_of(blocking, timeout))

    def release(self) -> None:
        if self._free:
            raise RuntimeError("release unlocked lock")
        self._give()

    __enter__ = acquire

    def _at_fork_reinit(self) -> None:
        Permits.__init__(self)


class RLock(_Mutex):
    """The methods with an underscore are those that `threading.Condition` calls."""

    _real_name = "_thread.RLock"
    _owner: kernel.Strand | None = None
    _depth = 0

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        seconds = _seconds_of(blocking, timeout)
        if self._owner is not kernel.current:
            if not self._take(seconds):
                return False
            self._owner = kernel.current
        self._depth += 1
        return True

    def release(self) -> None:
        if self._owner is not kernel.current:
            raise RuntimeError("cannot release un-acquired lock")
        self._depth -= 1
        if self._depth == 0:
            self._owner = None
            self._give()

    __enter__ = acquire

    def _is_owned(self) -> bool:
        return self._owner is kernel.current

    def _recursion_count(self) -> int:
        return self._depth if self._is_owned() else 0

    def _release_save(self) -> int:
        depth, self._depth = self._depth, 1
        self.release()
        return depth

    def _acquire_restore(self, depth: int) -> None:
        self.acquire()
        self._depth = depth

    def _at_fork_reinit(self) -> None:
        Permits.__init__(self)
        self._owner, self._depth = None, 0


class SemLock(Permits):
    """The basis of the locks and queues of `multiprocessing`, which programs also use between threads."""

    SEM_VALUE_MAX = 2**31 - 1
    _RECURSIVE = 0
    name = None
    handle = 0

    def __init__(self, kind: int, value: int, maxvalue: int, name: str, unlink: bool) -> None:
        super().__init__(value)
        self.kind, self.maxvalue = kind, maxvalue
        self._owner: kernel.Strand | None = None
        self._depth = 0

    def acquire(self, block: bool = True, timeout: float | None = None) -> bool:
        if not (self.kind == self._RECURSIVE and self._is_mine()) and not self._take(timeout if block else 0):
            return False
        self._owner = kernel.current
        self._depth += 1
        return True

    def release(self) -> None:
        if self.kind == self._RECURSIVE and not self._is_mine():
            raise AssertionError("attempt to release recursive lock not owned by thread")
        if self._free >= self.maxvalue:
            raise ValueError("semaphore or lock released too many times")
        self._depth -= 1
        if self.kind != self._RECURSIVE or self._depth == 0:
            self._give()

    __enter__ = acquire

    def _is_mine(self) -> bool:
        return self._depth > 0 and self._owner is kernel.current

    def _count(self) -> int:
        return self._depth

    def _get_value(self) -> int:
        return self._free

    def _is_zero(self) -> bool:
        return self._free == 0


def _replace_simple_queue(queue: Any) -> None:
    """With its twin in Python, which checks less."""
    real_get = queue._PySimpleQueue.get

    def get(self: object, block: bool = True, timeout: float | None = None) -> Any:
        return real_get(self, block, None if timeout is None or not block else seconds_of(timeout))

    replace(queue._PySimpleQueue, get=get)
    replace(queue, SimpleQueue=queue._PySimpleQueue)


def _replace_semaphores(module: Any) -> None:
    guard(SemLock, module.SemLock)
    replace(module, SemLock=SemLock)


def install() -> None:
    guard(Lock, type(threading.Lock()))
    guard(RLock, type(threading.RLock()))
    # The import system finds its locks in `_thread`, so a module may wait while it is being imported.
    replace_existing(_thread, allocate_lock=Lock, allocate=Lock, LockType=Lock, lock=Lock, RLock=RLock)
    replace(threading, Lock=Lock, _allocate_lock=Lock, RLock=RLock, _CRLock=RLock)
    replace_existing(functools, RLock=RLock)
    when_imported("queue", _replace_simple_queue)
    when_imported("_multiprocessing", _replace_semaphores)
