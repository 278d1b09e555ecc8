"""Signals, and the identity of the process. As in CPython, a handler runs in the main thread."""
from __future__ import annotations

import _thread
import contextlib
import errno
import operator
import os
import signal
import sys
from typing import Any

from . import host, kernel
from .arguments import seconds_of
from .patching import replace, replace_existing
from .refusals import refuse

CPU_COUNT = 4
_IGNORED_BY_DEFAULT = {signal.SIGCHLD, signal.SIGCONT, signal.SIGURG, signal.SIGWINCH}
_DEFAULT_OR_IGNORED = signal.SIG_DFL, signal.SIG_IGN

_handlers: dict[int, Any] = {signal.SIGINT: signal.default_int_handler, signal.SIGPIPE: signal.SIG_IGN}
# `signal` converts the arguments, and then calls this module.
_signal = sys.modules["_signal"]
_real_getsignal = _signal.getsignal
_handled = 0
_wakeup_descriptor = -1
_pid = 1


def _handler_of(number: int) -> Any:
    # It checks the argument.
    _real_getsignal(number)
    return _handlers.get(number, signal.SIG_DFL)


def _require_main_thread(name: str) -> None:
    if kernel.current is not kernel.main:
        raise ValueError(f"{name} only works in main thread of the main interpreter")


def _set_handler(number: int, handler: Any) -> Any:
    _require_main_thread("signal")
    if number in (signal.SIGKILL, signal.SIGSTOP):
        raise OSError(22, "Invalid argument")
    before = _handler_of(number)
    if not callable(handler) and not (isinstance(handler, int) and handler in _DEFAULT_OR_IGNORED):
        raise TypeError("signal handler must be signal.SIG_IGN, signal.SIG_DFL, or a callable object")
    _handlers[number] = handler
    return before


def _set_wakeup_descriptor(descriptor: int, *, warn_on_full_buffer: bool = True) -> int:
    global _wakeup_descriptor
    _require_main_thread("set_wakeup_fd")
    before, _wakeup_descriptor = _wakeup_descriptor, descriptor
    return before


def _deliver(number: int) -> None:
    handler = _handler_of(number)
    if not callable(handler):
        if handler == signal.SIG_DFL and number not in _IGNORED_BY_DEFAULT:
            host.end_life("exit", f"was ended by {signal.Signals(number).name}")
        return

    def run() -> None:
        global _handled
        _handled += 1
        handler(int(number), sys._getframe())

    if _wakeup_descriptor >= 0:
        with contextlib.suppress(OSError):
            os.write(_wakeup_descriptor, bytes([number]))
    kernel.main.interrupts.append(run)
    kernel.wake(kernel.main)


def _raise(number: int) -> None:
    _deliver(number)
    while kernel.current.interrupts:
        kernel.current.interrupts.pop(0)()


def _kill(pid: int, number: int) -> None:
    # The test of a pid file. Only the node and its parent are alive.
    if number == 0 and pid > 0:
        if pid not in (_pid, os.getppid()):
            raise ProcessLookupError(errno.ESRCH, os.strerror(errno.ESRCH))
        return
    if pid != _pid or number in (signal.SIGSTOP, signal.SIGTSTP):
        refuse("os.kill")
    _raise(number)


def _pause() -> None:
    before = _handled
    kernel.wait(lambda: _handled > before)


class _Alarm:
    """The timer behind SIGALRM."""

    def __init__(self) -> None:
        self._due_us: int | None = None
        self._interval = 0.0
        self._setting = 0

    def get(self, which: int = signal.ITIMER_REAL) -> tuple[float, float]:
        if operator.index(which) != signal.ITIMER_REAL:
            refuse("timers of CPU time")
        return (0.0 if self._due_us is None else (self._due_us - kernel.now_us) / 1e6), self._interval

    def set(self, which: int, seconds: float, interval: float = 0.0) -> tuple[float, float]:
        before = self.get(which)
        seconds, interval = seconds_of(seconds), seconds_of(interval)
        if min(seconds, interval) < 0:
            raise signal.ItimerError(errno.EINVAL, os.strerror(errno.EINVAL))
        self._setting = setting = self._setting + 1
        self._due_us = kernel.now_us + round(seconds * 1e6) if seconds else None
        self._interval = interval

        def ring() -> None:
            kernel.sleep(seconds)
            if self._setting == setting:
                self.set(which, interval, interval)
                _deliver(signal.SIGALRM)

        if seconds:
            kernel.spawn(ring)
        return before

    def set_whole(self, seconds: int) -> int:
        if abs(operator.index(seconds)) >= 2**31:
            raise OverflowError("Python int too large to convert to C int")
        return round(self.set(signal.ITIMER_REAL, seconds % 2**32)[0])


def install() -> None:
    alarm = _Alarm()
    host.handlers["terminate"] = lambda: _deliver(signal.SIGTERM)
    replace(_signal, signal=_set_handler, getsignal=_handler_of)
    replace(
        signal,
        set_wakeup_fd=_set_wakeup_descriptor,
        siginterrupt=lambda number, flag: None,
        raise_signal=_raise,
        pause=_pause,
        alarm=alarm.set_whole,
        setitimer=alarm.set,
        getitimer=alarm.get,
    )
    replace(_thread, interrupt_main=lambda number=signal.SIGINT: _raise(number))
    replace_existing(
        os,
        kill=_kill,
        getpid=lambda: _pid,
        getppid=lambda: 1,
        cpu_count=lambda: CPU_COUNT,
        process_cpu_count=lambda: CPU_COUNT,
        sched_getaffinity=lambda pid: set(range(CPU_COUNT)),
        _exit=lambda code: host.end_life("exit", f"exited with code {code & 255}"),
    )


def start(pid: int) -> None:
    global _pid
    _pid = pid
