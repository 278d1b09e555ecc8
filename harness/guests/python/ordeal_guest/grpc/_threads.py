"""The lock, timers and threads that stand in for those of gRPC's C core."""
from __future__ import annotations

import _thread
import heapq
import itertools
import logging
import threading
import time
from collections import deque
from collections.abc import Callable

from .. import uncaught

# Guards all state of this package. One is enough, because a simulated write never blocks.
LOCK = threading.RLock()


def spawn(run: Callable[[], object]) -> None:
    # Like the threads of the C core, these are unknown to `threading`, and nothing waits for them.
    _thread.start_new_thread(run, ())


class Timer:
    """Runs an action with LOCK held. Create it with LOCK held."""

    def __init__(self, seconds: float, action: Callable[[], object]) -> None:
        self.action: Callable[[], object] | None = action
        _timers.add(time.monotonic() + seconds, self)

    def cancel(self) -> None:
        self.action = None


class _Timers:
    def __init__(self) -> None:
        self._heap: list[tuple[float, int, Timer]] = []
        self._order = itertools.count()
        self._changed = threading.Condition(LOCK)
        self._has_thread = False

    def add(self, due: float, timer: Timer) -> None:
        heapq.heappush(self._heap, (due, next(self._order), timer))
        if not self._has_thread:
            self._has_thread = True
            spawn(self._run)
        elif self._heap[0][2] is timer:
            self._changed.notify()

    def _run(self) -> None:
        with LOCK:
            while True:
                self._changed.wait(self._fire())

    def _fire(self) -> float | None:
        """Runs the timers that are due, and returns the time until the next."""
        while self._heap:
            due, _, timer = self._heap[0]
            left = due - time.monotonic()
            if timer.action is not None and left > 0:
                return min(left, threading.TIMEOUT_MAX)
            heapq.heappop(self._heap)
            if timer.action is not None:
                timer.action()
        return None


_timers = _Timers()


class Callbacks:
    """Runs a program's callbacks in order. They may block, so they get a thread that reads no socket."""

    def __init__(self) -> None:
        self._queue: deque[Callable[[], object]] = deque()

    def add(self, callback: Callable[[], object]) -> None:
        """Call it with LOCK held."""
        self._queue.append(callback)
        if len(self._queue) == 1:
            spawn(self._run)

    def _run(self) -> None:
        while True:
            try:
                self._queue[0]()
            except Exception as error:
                uncaught.note(error)
                logging.getLogger("grpc").exception("Exception in callback")
            with LOCK:
                self._queue.popleft()
                if not self._queue:
                    return
