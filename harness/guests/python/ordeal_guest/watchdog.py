"""Ends a life that computes or blocks for too long, writes too much, or whose C code opens a real socket.

Each case is a signal. Its handler, which is in C and so works in any state, prints the stacks of all threads
and lets the process die. ../death.ts reads the signal and the stacks.
"""
from __future__ import annotations

import errno
import faulthandler
import math
import os
import resource
from signal import ITIMER_PROF, ITIMER_REAL, SIGALRM, SIGPROF, SIGSYS, SIGUSR1, setitimer
from signal import SIG_DFL, SIGXFSZ, signal
from time import monotonic, process_time

from . import seccomp
from .settings import Limits

IMPORT_WALL_SECONDS = 300
# Setting the CPU timer costs more than a short step, so it is set at most this often, with as much to spare.
REARM_SECONDS = 0.05
# Tracing slows a program down, so the step of a debugged life may compute this many times as long.
DEBUGGED_CPU_FACTOR = 20
_AF_UNIX = 1

_stat = os.stat
_limits: Limits
_step = 0
_rearm_at = 0.0
_is_debugged = False
# In a debugged life, the CPU time at which the step passes the usual limit.
_busy_at = math.inf
# Its one item is the number of the current step, or 0. The guardian reads it, to limit the wall time.
_shown_step: memoryview


def install(limits: Limits) -> None:
    global _limits
    _limits = limits
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    _limit_files(limits["fileBytes"])
    faulthandler.enable(2)
    for number in SIGALRM, SIGPROF, SIGSYS, SIGUSR1, SIGXFSZ:
        faulthandler.register(number, 2, all_threads=True, chain=True)
    setitimer(ITIMER_REAL, IMPORT_WALL_SECONDS)
    _forbid_sockets()


def end_imports() -> None:
    setitimer(ITIMER_REAL, 0)


def start_life(shown_step: memoryview) -> None:
    global _shown_step
    _shown_step = shown_step


def arm() -> None:
    global _step, _rearm_at
    _step += 1
    if _is_debugged:
        restart_step()
        return
    _shown_step[0] = _step
    if _step == 1:
        setitimer(ITIMER_PROF, _limits["startCpuSeconds"])
    elif monotonic() >= _rearm_at:
        _rearm_at = monotonic() + REARM_SECONDS
        setitimer(ITIMER_PROF, _limits["stepCpuSeconds"] + REARM_SECONDS)


def disarm() -> None:
    _shown_step[0] = 0


def show_step(step: int) -> int:
    """Tells the guardian which step is running, or 0 for none. Returns what it was told before."""
    before, _shown_step[0] = _shown_step[0], step
    return before


def allow_cpu_seconds(seconds: float) -> None:
    """Raises the limit on each step of this life, including the first, which is running."""
    _limits["stepCpuSeconds"] = seconds
    setitimer(ITIMER_PROF, _limits["startCpuSeconds"] + seconds)


def allow_debugger() -> None:
    """From now on, a step may block for any time."""
    global _is_debugged
    _is_debugged = True
    disarm()
    restart_step()


def restart_step() -> None:
    """In a debugged life, forgets the CPU time that the step has used."""
    global _busy_at
    _busy_at = process_time() + _cpu_seconds_max()
    setitimer(ITIMER_PROF, DEBUGGED_CPU_FACTOR * _cpu_seconds_max())


def exceeded_seconds() -> float | None:
    """The usual limit, if the step of a debugged life has passed it."""
    return _cpu_seconds_max() if process_time() > _busy_at else None


def _cpu_seconds_max() -> float:
    return _limits["startCpuSeconds"] if _step == 1 else _limits["stepCpuSeconds"]


def threads_max() -> int:
    return _limits["threads"]


def count_threads() -> int:
    """The real threads of this process; 0 without /proc."""
    try:
        return _stat("/proc/self/task").st_nlink - 2
    except OSError:
        return 0


def _limit_files(bytes_max: int) -> None:
    """Python ignores the signal, and the program would be blamed for the error that follows."""
    current, _ = resource.getrlimit(resource.RLIMIT_FSIZE)
    if current == resource.RLIM_INFINITY or current >= bytes_max:
        resource.setrlimit(resource.RLIMIT_FSIZE, (bytes_max, bytes_max))
        signal(SIGXFSZ, SIG_DFL)


def _forbid_sockets() -> None:
    """Unix sockets merely fail, because the C library tries one to find a user."""
    unix = seccomp.Rule("socket", seccomp.ERRNO | errno.EACCES, (0, seccomp.EQUALS, _AF_UNIX))
    seccomp.install([unix, seccomp.Rule("socket", seccomp.TRAP)])
