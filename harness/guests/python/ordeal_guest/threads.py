"""`threading`, on strands. Only public methods are replaced: the private hooks differ in every version."""
from __future__ import annotations

import _thread
import contextlib
import ctypes
import sys
import threading
import time
import traceback
import weakref
from typing import Any, Callable

from . import kernel, preemption, sites, uncaught
from .arguments import seconds_of
from .patching import replace, replace_existing
from .refusals import refusing

_main_thread = threading.main_thread()
# The threads that have started and not ended, by identifier.
_running: dict[int, threading.Thread] = {kernel.main.ident: _main_thread}


def runs_first() -> bool:
    """Whether a new thread runs before its creator goes on. In CPython it nearly always does."""
    return not preemption.preempts() or kernel.dice.random() < 0.5


def _strand_of(thread: threading.Thread) -> kernel.Strand | None:
    return vars(thread).get("_strand")


def _adopt(thread: Any, strand: kernel.Strand) -> None:
    thread._strand = strand
    thread._ident = thread._native_id = strand.ident
    thread._started.set()
    _running[strand.ident] = thread


def _start(thread: Any) -> None:
    if not thread._initialized:
        raise RuntimeError("thread.__init__() not called")
    if _strand_of(thread) is not None:
        raise RuntimeError("threads can only be started once")

    def run() -> None:
        try:
            context = thread._context if sys.hexversion >= 0x030E0000 else None
            thread.run() if context is None else context.run(thread.run)
        except BaseException as error:
            own_frames = error.__traceback__ and error.__traceback__.tb_next
            error.__traceback__ = own_frames
            uncaught.note(error)
            with contextlib.suppress(BaseException):
                threading.excepthook(threading.ExceptHookArgs([type(error), error, own_frames, thread]))
        finally:
            del _running[kernel.current.ident]

    strand = kernel.spawn(sites.started_here(run))
    _adopt(thread, strand)
    if runs_first():
        kernel.give_way(strand)


def _join(thread: threading.Thread, timeout: float | None = None) -> None:
    strand = _strand_of(thread)
    if strand is None:
        raise RuntimeError("cannot join thread before it is started")
    if strand is kernel.current:
        raise RuntimeError("cannot join current thread")
    seconds = None if timeout is None else seconds_of(max(timeout, 0))
    kernel.wait(lambda: not _is_alive(thread), [strand.joiners], seconds)


def _is_alive(thread: threading.Thread) -> bool:
    strand = _strand_of(thread)
    return strand is not None and not strand.has_ended


def _describe(thread: threading.Thread) -> str:
    state = "initial" if _strand_of(thread) is None else "started" if _is_alive(thread) else "stopped"
    details = [state, *(["daemon"] if thread.daemon else []), *([str(thread.ident)] if thread.ident else [])]
    return f"<{type(thread).__name__}({thread.name}, {' '.join(details)})>"


def _current_thread() -> threading.Thread:
    strand = kernel.current
    if strand.ident not in _running:
        _adopt(threading.Thread(name=f"Dummy-{strand.ident}", daemon=True), strand)
        strand.finalizers.append(lambda: _running.pop(strand.ident))
    return _running[strand.ident]


def _start_new_thread(function: Callable[..., object], args: Any, kwargs: Any = {}, /) -> int:
    if not (callable(function) and isinstance(args, tuple) and isinstance(kwargs, dict)):
        raise TypeError("the arguments must be a callable, a tuple and optionally a dictionary")

    def run() -> None:
        try:
            function(*args, **kwargs)
        except SystemExit:
            pass
        except BaseException as error:
            uncaught.note(error)
            print(f"Exception ignored in thread started by: {function!r}", file=sys.stderr)
            traceback.print_exc()

    return kernel.spawn(sites.started_here(run)).ident


def shut_down() -> None:
    """What the interpreter does when the main thread has finished: it waits for all but the daemons."""
    for callback in reversed(getattr(threading, "_threading_atexits")):
        callback()
    replace(threading, _SHUTTING_DOWN=True)
    kernel.main.has_ended = True
    kernel.wake_all(kernel.main.joiners)
    while others := [one for one in _running.values() if not one.daemon and one is not _main_thread]:
        _join(others[0])


class Local:
    """`threading.local`. The one in C belongs to a real thread, which carries many strands."""

    __slots__ = "_Local__state", "__dict__", "__weakref__"

    def __new__(cls, /, *args: object, **kwargs: object) -> Local:
        if (args or kwargs) and cls.__init__ is object.__init__:
            raise TypeError("Initialization arguments are not supported")
        self = object.__new__(cls)
        object.__setattr__(self, "_Local__state", ({}, args, kwargs))
        _enter(self, is_new=True)
        return self

    def __getattribute__(self, name: str) -> Any:
        _enter(self)
        return object.__getattribute__(self, name)

    def __setattr__(self, name: str, value: object) -> None:
        _enter(self)
        object.__setattr__(self, name, value)

    def __delattr__(self, name: str) -> None:
        _enter(self)
        object.__delattr__(self, name)


def _enter(local: Local, is_new: bool = False) -> None:
    """Gives `local` the attributes of the current strand."""
    by_strand, args, kwargs = object.__getattribute__(local, "_Local__state")
    strand = kernel.current
    is_first_use = strand.ident not in by_strand
    object.__setattr__(local, "__dict__", by_strand.setdefault(strand.ident, {}))
    if not is_first_use:
        return
    reference = weakref.ref(local)

    def forget() -> None:
        alive = reference()
        if alive is not None:
            object.__getattribute__(alive, "_Local__state")[0].pop(strand.ident).clear()

    strand.finalizers.append(forget)
    if not is_new:
        type(local).__init__(local, *args, **kwargs)
        # It may have waited, while another strand used the object.
        _enter(local)


def install() -> None:
    def ident() -> int:
        return kernel.current.ident

    _adopt(_main_thread, kernel.main)
    replace(threading.Thread, start=_start, join=_join, is_alive=_is_alive, __repr__=_describe)
    for module in _thread, threading:
        replace_existing(module, get_ident=ident, get_native_id=ident)
    replace_existing(_thread, start_new_thread=_start_new_thread, start_new=_start_new_thread, _local=Local)
    replace(
        threading,
        local=Local,
        current_thread=_current_thread,
        enumerate=lambda: list(_running.values()),
        active_count=lambda: len(_running),
        _time=time.monotonic,
    )
    # A common recipe for stopping a thread. It would find no real thread with a strand's identifier.
    replace(ctypes.pythonapi, PyThreadState_SetAsyncExc=refusing("PyThreadState_SetAsyncExc"))
    # This hook repairs the records of real threads after the server's fork. It cannot be unregistered.
    getattr(threading, "_after_fork").__code__ = (lambda: None).__code__
