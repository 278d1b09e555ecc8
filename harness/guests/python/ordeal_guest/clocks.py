"""`time` and `datetime`, on the simulator's clocks."""
from __future__ import annotations

import gc
import sys
import time
from typing import Any, Callable

from . import kernel
from .patching import replace, replace_existing

# How far readings may run ahead of the simulator. More could reorder the timestamps of different nodes.
LEAD_US_MAX = 100

# Linux's CLOCK_REALTIME_COARSE, which `time` does not name, and CLOCK_TAI.
OTHER_WALL_CLOCKS = (5, 11) if sys.platform == "linux" else ()
WALL_CLOCKS = {time.CLOCK_REALTIME, *OTHER_WALL_CLOCKS}

_replaced: list[object] = []


def monotonic_us() -> int:
    """No two readings are equal: programs divide by durations, and use times as versions."""
    if kernel.reading_us - kernel.now_us >= LEAD_US_MAX:
        kernel.nap()
    kernel.reading_us = reading = max(kernel.now_us, kernel.reading_us + 1)
    return reading


def wall_us() -> int:
    return monotonic_us() + kernel.wall_offset_us


def _sleep(seconds: float) -> None:
    if not seconds >= 0:
        raise ValueError("sleep length must be non-negative")
    if seconds == 0:
        kernel.give_way()
        kernel.polled()
    else:
        # A real sleep is late by the kernel's timer slack.
        kernel.sleep(seconds + (1 + kernel.dice.random()) * 50e-6)


def install() -> None:
    _replace_clock("time", wall_us)
    for name in "monotonic", "perf_counter", "process_time", "thread_time":
        _replace_clock(name, monotonic_us)

    def read(clock: int) -> int:
        return wall_us() if clock in WALL_CLOCKS else monotonic_us()

    replace_existing(
        time, clock_gettime=lambda clock: read(clock) / 1e6, clock_gettime_ns=lambda clock: read(clock) * 1000
    )
    _replace_calendar()
    replace(time, sleep=_sleep)
    _replace_datetime()


def _replace_clock(name: str, read_us: Callable[[], int]) -> None:
    replace(time, **{name: lambda: read_us() / 1e6, f"{name}_ns": lambda: read_us() * 1000})


def _replace_calendar() -> None:
    """These read the clock if they are given no time."""
    localtime, gmtime, ctime = time.localtime, time.gmtime, time.ctime
    asctime, strftime = time.asctime, time.strftime

    def or_now(seconds: float | None) -> float:
        return wall_us() / 1e6 if seconds is None else seconds

    replace(
        time,
        localtime=lambda seconds=None: localtime(or_now(seconds)),
        gmtime=lambda seconds=None: gmtime(or_now(seconds)),
        ctime=lambda seconds=None: ctime(or_now(seconds)),
        asctime=lambda fields=None: asctime(fields or time.localtime()),
        strftime=lambda form, fields=None: strftime(form, fields or time.localtime()),
    )


def _replace_datetime() -> None:
    from datetime import date, datetime, timezone

    def now(cls: type[datetime], tz: Any = None) -> datetime:
        return cls.fromtimestamp(wall_us() / 1e6, tz)

    _set_class_method(datetime, "now", now)
    _set_class_method(datetime, "utcnow", lambda cls: now(cls, timezone.utc).replace(tzinfo=None))
    _set_class_method(date, "today", lambda cls: cls.fromtimestamp(wall_us() / 1e6))
    getattr(sys, "_clear_internal_caches", sys._clear_type_cache)()


def _set_class_method(cls: type, name: str, function: Callable[..., object]) -> None:
    """Writes to the dictionary of a class in C. Libraries that test for the exact type reject a subclass."""
    (members,) = gc.get_referents(vars(cls))
    # The interpreter's caches may point to the old one without owning it.
    _replaced.append(members[name])
    members[name] = classmethod(function)
