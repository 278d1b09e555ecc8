"""An event loop for gevent that waits in the kernel. It keeps the order and the interface of libev's.

All greenlets of a hub share one strand, so a call that gevent has not patched stops them all, as for real.
"""
from __future__ import annotations

import collections
import math
import signal
import sys
import traceback
from typing import Any, Callable

from . import descriptors, kernel
from .refusals import refusing

READ, WRITE = 1, 2
# gevent looks at its timers and sockets when callbacks have run for a while. Here they take no time.
CALLBACKS_PER_NAP = 200

# The guest's own, since this module is imported before gevent can patch anything.
_set_handler = signal.signal


class _Callback:
    def __init__(self, callback: Any, args: Any) -> None:
        self.callback, self.args = callback, args

    def stop(self) -> None:
        self.callback = self.args = None

    close = stop
    pending = property(lambda self: self.callback is not None)

    def __bool__(self) -> bool:
        """Unlike `pending`, still true while it runs."""
        return self.args is not None


class _Watcher:
    """This class itself never fires."""

    callback: Any = None
    args: Any = None
    pending = False

    def __init__(self, loop: Loop, ref: bool = True, priority: int | None = None) -> None:
        self.loop, self.ref, self.priority = loop, ref, priority or 0

    active = property(lambda self: self in self.loop.watchers)

    def start(self, callback: Callable[..., object], *args: object) -> None:
        if not callable(callback):
            raise TypeError(f"callback must be callable, not {callback!r}")
        self.callback, self.args = callback, args
        self.loop.watchers[self] = None
        self.loop.wake()

    def stop(self) -> None:
        self.loop.watchers.pop(self, None)
        self.callback = self.args = None
        self.pending = False

    def close(self) -> None:
        self.stop()

    def __enter__(self) -> _Watcher:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def is_ready(self) -> bool:
        return False

    def collect(self) -> None:
        """It is ready, and will fire in this round unless it is stopped."""
        self.pending = True

    def fire(self) -> None:
        self.callback(*self.args)


class _Io(_Watcher):
    _passes_events = False

    def __init__(self, loop: Loop, fd: int, events: int, ref: bool, priority: int | None) -> None:
        if fd < 0:
            raise ValueError(f"fd must be non-negative: {fd!r}")
        super().__init__(loop, ref, priority)
        self.fd, self.events = fd, events
        self.is_closing = False
        self._found = 0

    def start(self, callback: Callable[..., object], *args: object, pass_events: bool = False) -> None:
        self._passes_events = pass_events
        super().start(callback, *args)

    def _state(self) -> int:
        channel = descriptors.table.get(self.fd)
        # A real file is always ready, and the use of a closed descriptor will report the error.
        if channel is None or channel.has_failed() or self.is_closing:
            return self.events
        return self.events & (READ * bool(channel.is_readable()) | WRITE * bool(channel.is_writable()))

    def is_ready(self) -> bool:
        return self._state() != 0

    def collect(self) -> None:
        self.pending, self._found, self.is_closing = True, self._state(), False

    def fire(self) -> None:
        try:
            self.callback(*([self._found] if self._passes_events else []), *self.args)
        except BaseException:
            # Or it would fail again in every round.
            self.stop()
            raise


class _Timer(_Watcher):
    due_us = 0

    def __init__(self, loop: Loop, after: float, repeat: float, ref: bool, priority: int | None) -> None:
        if repeat < 0:
            raise ValueError(f"repeat must be positive or zero: {repeat!r}")
        super().__init__(loop, ref, priority)
        self._after, self._repeat = after, repeat

    def start(self, callback: Callable[..., object], *args: object, update: bool | None = None) -> None:
        if update or (update is None and self.loop.is_in_callbacks):
            self.loop.update_now()
        if not self.active:
            self._schedule(self._after)
        super().start(callback, *args)

    again = refusing("restarting a timer of gevent's loop")

    def _schedule(self, seconds: float) -> None:
        self.due_us = self.loop.now_us + math.ceil(min(seconds, 1e9) * 1e6)

    def is_ready(self) -> bool:
        return self.due_us <= self.loop.now_us

    def collect(self) -> None:
        self.pending = True
        if self._repeat:
            self._schedule(self._repeat)
        else:
            del self.loop.watchers[self]


class _Async(_Watcher):
    _is_sent = False

    def send(self) -> None:
        self._is_sent = self.active
        self.loop.wake()

    def send_ignoring_arg(self, _: object) -> None:
        self.send()

    def is_ready(self) -> bool:
        return self._is_sent

    def collect(self) -> None:
        self.pending, self._is_sent = True, False


class _Signal(_Async):
    def __init__(self, loop: Loop, number: int, ref: bool, priority: int | None) -> None:
        super().__init__(loop, ref, priority)
        self._number = number

    def _siblings(self) -> list[_Signal]:
        return [one for one in self.loop.watchers if isinstance(one, _Signal) and one._number == self._number]

    def start(self, callback: Callable[..., object], *args: object) -> None:
        super().start(callback, *args)
        _set_handler(self._number, self._deliver)

    def _deliver(self, *_: object) -> None:
        for watcher in self._siblings():
            watcher.send()

    def stop(self) -> None:
        if self._siblings() == [self]:
            _set_handler(self._number, signal.SIG_DFL)
        super().stop()


class _Idle(_Watcher):
    """Fires in a round in which nothing else does."""


class _Check(_Watcher):
    """Fires at the end of every round, and causes only its first. gevent closes descriptors in these."""

    has_fired = False

    def collect(self) -> None:
        self.pending = self.has_fired = True


class Loop:
    MINPRI, MAXPRI = -2, 2
    approx_timer_resolution = 0.00001
    error_handler: Any = None

    def __init__(self, flags: object = None, default: bool | None = None) -> None:
        self.default = default is not False
        # The active ones, in the order of their starts.
        self.watchers: dict[_Watcher, None] = {}
        self.is_in_callbacks = False
        self._callbacks: collections.deque[_Callback] = collections.deque()
        self._waiters: list[kernel.Strand] = []
        self._has_changed = False
        self.update_now()

    def io(self, fd: int, events: int, ref: bool = True, priority: int | None = None) -> _Watcher:
        return _Io(self, fd, events, ref, priority)

    def timer(self, after: float, repeat: float = 0, ref: bool = True, priority: int | None = None) -> _Timer:
        return _Timer(self, after, repeat, ref, priority)

    def async_(self, ref: bool = True, priority: int | None = None) -> _Watcher:
        return _Async(self, ref, priority)

    def signal(self, signum: int, ref: bool = True, priority: int | None = None) -> _Watcher:
        return _Signal(self, signum, ref, priority)

    def idle(self, ref: bool = True, priority: int | None = None) -> _Watcher:
        return _Idle(self, ref, priority)

    def check(self, ref: bool = True, priority: int | None = None) -> _Watcher:
        return _Check(self, ref, priority)

    def fork(self, ref: bool = True, priority: int | None = None) -> _Watcher:
        return _Watcher(self, ref, priority)

    child = install_sigchld = reset_sigchld = refusing("child processes")
    prepare = refusing("gevent's prepare watchers")
    stat = refusing("gevent's stat watchers")
    destroy = reinit = break_ = ref = unref = refusing("taking control of gevent's loop")

    def run_callback(self, func: Callable[..., object], *args: object) -> _Callback:
        callback = _Callback(func, args)
        self._callbacks.append(callback)
        self.wake()
        return callback

    run_callback_threadsafe = run_callback

    def closing_fd(self, fd: int) -> bool:
        """Whether the descriptor has to stay open until its watchers have been told."""
        watching = [one for one in self.watchers if isinstance(one, _Io) and one.fd == fd]
        for watcher in watching:
            watcher.is_closing = True
        self.wake()
        return bool(watching)

    def now(self) -> float:
        return (self.now_us + kernel.wall_offset_us) / 1e6

    def update_now(self) -> None:
        self.now_us = max(kernel.now_us, kernel.reading_us)

    def wake(self) -> None:
        """Another thread or a signal handler may change what the loop waits for."""
        self._has_changed = True
        kernel.wake_all(self._waiters)

    def handle_error(self, context: object, kind: Any, value: Any, frames: Any) -> None:
        if self.error_handler is None:
            traceback.print_exception(kind, value, frames)
        else:
            self.error_handler.handle_error(context, kind, value, frames)

    def _format(self) -> str:
        return "simulated"

    def run(self) -> None:
        """Returns when nothing is left to wait for, which the hub reports as `LoopExit`."""
        while True:
            self._run_callbacks()
            if not self._callbacks and not any(watcher.ref for watcher in self.watchers):
                return
            try:
                self._wait()
            except BaseException:
                # From a signal handler. The hub raises it in the main greenlet.
                self.handle_error(None, *sys.exc_info())
            self._fire_ready()

    def _run_callbacks(self) -> None:
        self.is_in_callbacks = True
        for _ in range(CALLBACKS_PER_NAP):
            if not self._callbacks:
                break
            entry = self._callbacks.popleft()
            function, entry.callback = entry.callback, None
            try:
                if function is not None:
                    function(*entry.args)
            except BaseException:
                self.handle_error(entry, *sys.exc_info())
            entry.args = None
        self.is_in_callbacks = False

    def _is_any_ready(self) -> bool:
        return any(watcher.is_ready() for watcher in self.watchers)

    def _wait(self) -> None:
        self.update_now()
        if self._callbacks:
            return kernel.nap()
        if self._is_any_ready() or any(isinstance(watcher, _Idle) for watcher in self.watchers):
            return kernel.polled()
        if any(isinstance(watcher, _Check) and not watcher.has_fired for watcher in self.watchers):
            return
        lists = [descriptors.table[one.fd].waiters for one in self.watchers if isinstance(one, _Io)]
        due_us = min((one.due_us for one in self.watchers if isinstance(one, _Timer)), default=None)
        # As in `time.sleep`, a real timer is a little late.
        seconds = None if due_us is None else (due_us - self.now_us + 50 + 50 * kernel.dice.random()) / 1e6
        self._has_changed = False
        kernel.wait(lambda: self._has_changed or self._is_any_ready(), [self._waiters, *lists], seconds)

    def _fire_ready(self) -> None:
        self.update_now()
        ready = [one for one in self.watchers if one.is_ready()]
        ready = ready or [one for one in self.watchers if isinstance(one, _Idle)]
        ready.sort(key=lambda one: (-one.priority, one.due_us if isinstance(one, _Timer) else math.inf))
        ready += [one for one in self.watchers if isinstance(one, _Check)]
        for watcher in ready:
            watcher.collect()
        for watcher in ready:
            if not watcher.pending:
                continue
            watcher.pending = False
            try:
                watcher.fire()
            except BaseException:
                self.handle_error(watcher, *sys.exc_info())
            if not watcher.active:
                watcher.stop()
