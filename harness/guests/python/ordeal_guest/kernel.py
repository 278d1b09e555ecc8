"""The scheduler. A *strand* is one thread of the program. Only `current` runs, and it runs until it waits.

When no strand is ready, the step ends, and the simulator is told when to come back. Read this module's
variables as `kernel.name`: they change.
"""
from __future__ import annotations

import _thread
import contextvars
import gc
import itertools
import math
import random
import sys
from heapq import heappop, heappush
from typing import Any, Callable, Sequence

from . import host, statements, watchdog

_real_lock, _start_real_thread = _thread.allocate_lock, _thread.start_new_thread
real_ident = _thread.get_ident

STEPS_PER_COLLECTION = 2000
STEPS_PER_THREAD_COUNT = 16
POLLS_PER_NAP = 20
NAP_US_MIN, NAP_US_MAX = 100, 10_000
# A strand that has napped for this long is waiting for something, and not in the middle of an update.
SPINNING_US = 1000


class Strand:
    def __init__(self, run: Callable[[], object] | None) -> None:
        self.run = run
        self.ident = next(_idents)
        self.carrier: _Carrier | None = None
        self.is_waiting = False
        self.has_ended = False
        # How often it has waited. A timer of an earlier turn is stale.
        self.turn = 0
        self.joiners: list[Strand] = []
        # Signal handlers, which run inside its wait.
        self.interrupts: list[Callable[[], object]] = []
        # Run in order when it ends, while it can still wait.
        self.finalizers: list[Callable[[], object]] = []
        # Since it last waited for anything but a nap.
        self.polls = 0
        self.napped_us = 0


class _Carrier:
    """A real thread that runs one strand after another.

    It never ends, because the end of a real thread would run finalizers without the baton.
    """

    count = 0

    def __init__(self, is_started: bool = False) -> None:
        _Carrier.count += 1
        self.is_started = is_started
        self.baton = _real_lock()
        self.baton.acquire()

    def pass_baton(self, to: _Carrier) -> None:
        if to.is_started:
            to.baton.release()
        else:
            if _Carrier.count > watchdog.threads_max():
                host.end_life("tooManyThreads")
            to.is_started = True
            try:
                _start_real_thread(to.carry, ())
            except RuntimeError:
                host.end_life("unsupported", "more threads than this machine allows")
        self.baton.acquire()

    def carry(self) -> None:
        while True:
            contextvars.Context().run(_run_current)
            _idle.append(self)
            _switch(self)


# The simulator's monotonic time, and what to add to it for the wall clock.
now_us = 0
wall_offset_us = 1_750_000_000_000_000
# The last reading of the clock, which may be a little ahead of `now_us`.
reading_us = 0
# For the simulator's own choices. The program's randomness has another source.
dice = random.Random(0)
ready: list[Strand] = []
# While the debugger has control, no strand may wait or be switched.
is_frozen = False

_idents = itertools.count(1)
_timer_numbers = itertools.count()
_timers: list[tuple[int, int, Strand, int]] = []
_idle: list[_Carrier] = []
_steps = 0

# They run between strands, so they must not wait.
before_step_ends: list[Callable[[], None]] = []
before_strand_runs: list[Callable[[], None]] = []
current = main = Strand(None)
main.carrier = _Carrier(is_started=True)
# A woken thread must not take the GIL before its predecessor has gone to sleep.
sys.setswitchinterval(1000)


def spawn(run: Callable[[], object]) -> Strand:
    """The new strand is ready, and the caller goes on. `run` must not raise."""
    strand = Strand(run)
    ready.append(strand)
    return strand


def give_way(to: Strand | None = None) -> None:
    """Lets a ready strand run, by default any. No time passes."""
    if ready and host.is_connected() and not is_frozen:
        ready.append(current)
        _switch(current.carrier, to)


def wake(strand: Strand) -> None:
    if strand.is_waiting:
        strand.is_waiting = False
        strand.turn += 1
        ready.append(strand)


def wake_all(waiters: list[Strand]) -> None:
    for strand in waiters:
        wake(strand)


def wait(holds: Callable[[], Any], lists: Sequence[list[Strand]] = (), seconds: float | None = None) -> bool:
    """Waits until `holds()`, which is tried again whenever one of the lists is woken. False on a timeout."""
    if holds():
        return True
    if seconds is not None and seconds <= 0:
        return False
    if not host.is_connected():
        raise host.NotInServer("nothing can wait yet")
    if is_frozen:
        raise RuntimeError("this call would wait, but time stands still in the debugger")
    # Rounded up, or a wait for less than a microsecond would be repeated for ever.
    due_us = None if seconds is None else max(now_us, reading_us) + math.ceil(min(seconds, 1e9) * 1e6)
    me = current
    me.polls = me.napped_us = 0
    while due_us is None or now_us < due_us:
        if not me.interrupts:
            _park(me, lists, due_us)
        while me.interrupts:
            me.interrupts.pop(0)()
        if holds():
            return True
    return False


def sleep(seconds: float) -> None:
    wait(bool, (), seconds)


def preempt(seconds: float) -> None:
    """Stops the strand where the program does not wait. Meanwhile, the simulator samples no state."""
    host.emit("preempted", 1)
    try:
        sleep(seconds)
    finally:
        host.emit("preempted", -1)


def nap() -> None:
    """Charges time to a strand that spins, or none would ever pass. The longer it has spun, the more."""
    if not host.is_connected() or is_frozen:
        return
    me = current
    napped_us = me.napped_us
    nap_us = min(NAP_US_MAX, max(NAP_US_MIN, napped_us // 32))
    (preempt if napped_us < SPINNING_US else sleep)(nap_us / 1e6)
    me.napped_us = napped_us + nap_us


def polled() -> None:
    """A call that does not wait has found nothing."""
    current.polls += 1
    if current.polls >= POLLS_PER_NAP:
        nap()


def _park(me: Strand, lists: Sequence[list[Strand]], due_us: int | None) -> None:
    me.is_waiting = True
    for waiters in lists:
        waiters.append(me)
    if due_us is not None:
        heappush(_timers, (due_us, next(_timer_numbers), me, me.turn))
    _switch(me.carrier)
    for waiters in lists:
        waiters.remove(me)


def _run_current() -> None:
    strand = current
    for prepare in before_strand_runs:
        prepare()
    if strand.run is not None:
        strand.run()
    strand.run = None
    while strand.finalizers:
        strand.finalizers.pop(0)()
    strand.has_ended = True
    wake_all(strand.joiners)


def _switch(carrier: _Carrier | None, to: Strand | None = None) -> None:
    """Runs other strands, and returns when it is the turn of `carrier` again."""
    global current
    assert carrier is not None
    while not ready:
        _next_step()
    if to is not None:
        current = ready.pop(ready.index(to))
    else:
        current = ready.pop(int(dice.random() * len(ready)) if len(ready) > 1 else 0)
    if current.carrier is None:
        current.carrier = _idle.pop() if _idle else _Carrier()
    if current.carrier is not carrier:
        carrier.pass_baton(current.carrier)


def _next_step() -> None:
    global now_us, wall_offset_us, _steps
    while _timers and _timers[0][2].turn != _timers[0][3]:
        heappop(_timers)
    if _steps % STEPS_PER_THREAD_COUNT == 1 and watchdog.count_threads() > _Carrier.count:
        host.end_life("unsupported", "C code that starts a thread")
    statements.report()
    for look in before_step_ends:
        look()
    now_us, wall_offset_us, events = host.end_step(_timers[0][0] if _timers else None)
    for kind, *details in events:
        host.handlers[kind](*details)
    # Timers are overdue only after a pause. They then fire in steps of their own, so that a wait for data
    # that arrived meanwhile does not time out.
    first_us = _timers[0][0] if _timers else now_us
    due_us = now_us if first_us >= now_us else -1 if events else first_us
    while _timers and _timers[0][0] <= due_us:
        _, _, strand, turn = heappop(_timers)
        if strand.turn == turn:
            wake(strand)
    _steps += 1
    # Finalizers close sockets and take locks, so they run at fixed steps, and in a strand.
    if _steps % STEPS_PER_COLLECTION == 0:
        spawn(gc.collect)
