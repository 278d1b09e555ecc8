"""`time` and `datetime`, on the simulator's clocks."""
from __future__ import annotations

import os
import sys
import time
from typing import Any, Callable

from . import kernel
from .arguments import seconds_of
from .patching import replace, replace_existing, set_member

# How far readings may run ahead of the simulator. More could reorder the timestamps of different nodes.
LEAD_US_MAX = 100

# Linux's CLOCK_REALTIME_COARSE, which `time` does not name, and CLOCK_TAI.
OTHER_WALL_CLOCKS = (5, 11) if sys.platform == "linux" else ()
WALL_CLOCKS = {time.CLOCK_REALTIME, *OTHER_WALL_CLOCKS}


def monotonic_us() -> int:
    """No two readings are equal: programs divide by durations, and use times as versions."""
    if kernel.reading_us - kernel.now_us >= LEAD_US_MAX:
        kernel.nap()
    kernel.reading_us = reading = max(kernel.now_us, kernel.reading_us + 1)
    return reading


def wall_us() -> int:
    return monotonic_us() + kernel.wall_offset_us


def _sleep(given: float, /) -> None:
    seconds = seconds_of(given)
    if seconds < 0:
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

    real_read = time.clock_gettime_ns

    def read(clock: int) -> int:
        # It raises for what is no clock.
        real_read(clock)
        return wall_us() if clock in WALL_CLOCKS else monotonic_us()

    replace_existing(
        time, clock_gettime=lambda clock: read(clock) / 1e6, clock_gettime_ns=lambda clock: read(clock) * 1000
    )
    _replace_calendar()
    replace(time, sleep=_sleep)
    replace_existing(os, sched_yield=lambda: _sleep(0))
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
        asctime=lambda *fields: asctime(*fields or [time.localtime()]),
        strftime=lambda form, *fields: strftime(form, *fields or [time.localtime()]),
    )


def _replace_datetime() -> None:
    from datetime import date, datetime, timezone

    def now(cls: type[datetime], tz: Any = None) -> datetime:
        return cls.fromtimestamp(wall_us() / 1e6, tz)

    def today(cls: type[date]) -> date:
        return cls.fromtimestamp(wall_us() / 1e6)

    set_member(datetime, "now", classmethod(now))
    set_member(datetime, "utcnow", classmethod(lambda cls: now(cls, timezone.utc).replace(tzinfo=None)))
    set_member(date, "today", classmethod(today))
