"""Ends a life that computes or blocks for too long, or whose C code opens a real socket.

Each case is a signal. Its handler, which is in C and so works in any state, prints the stacks of all threads
and lets the process die. ../death.ts reads the signal and the stacks.
"""
from __future__ import annotations

import ctypes
import faulthandler
import os
import resource
import struct
import sys
from signal import ITIMER_PROF, ITIMER_REAL, SIGALRM, SIGPROF, SIGSYS, SIGUSR1, setitimer

from .settings import Limits

IMPORT_WALL_SECONDS = 300
# The audit architecture, and the number of the system call `socket`.
_ARCHITECTURES = {"x86_64": (0xC000003E, 41), "aarch64": (0xC00000B7, 198)}

_stat = os.stat
_limits: Limits
_is_first_step = True


def install(limits: Limits) -> None:
    global _limits
    _limits = limits
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    faulthandler.enable(2)
    for number in SIGALRM, SIGPROF, SIGSYS, SIGUSR1:
        faulthandler.register(number, 2, all_threads=True, chain=True)
    setitimer(ITIMER_REAL, IMPORT_WALL_SECONDS)
    if sys.platform == "linux" and os.uname().machine in _ARCHITECTURES:
        _forbid_sockets(*_ARCHITECTURES[os.uname().machine])


def arm() -> None:
    global _is_first_step
    setitimer(ITIMER_PROF, _limits["startCpuSeconds"] if _is_first_step else _limits["stepCpuSeconds"])
    setitimer(ITIMER_REAL, _limits["stepWallSeconds"])
    _is_first_step = False


def disarm() -> None:
    setitimer(ITIMER_REAL, 0)


def count_threads() -> int:
    """The real threads of this process; 0 without /proc."""
    try:
        return _stat("/proc/self/task").st_nlink - 2
    except OSError:
        return 0


def _forbid_sockets(architecture: int, socket_call: int) -> None:
    """Installs a seccomp filter. Unix sockets merely fail, because the C library tries one to find a user."""
    load, jump_if_equal, finish = 0x20, 0x15, 0x06
    allow, trap, deny = 0x7FFF0000, 0x00030000, 0x00050000 | 13
    call_at, architecture_at, family_at, af_unix = 0, 4, 16, 1
    # Each row: operation, rows to skip if equal, rows to skip otherwise, operand.
    rows = [
        (load, 0, 0, architecture_at),
        (jump_if_equal, 0, 6, architecture),
        (load, 0, 0, call_at),
        (jump_if_equal, 0, 4, socket_call),
        (load, 0, 0, family_at),
        (jump_if_equal, 0, 1, af_unix),
        (finish, 0, 0, deny),
        (finish, 0, 0, trap),
        (finish, 0, 0, allow),
    ]
    code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *row) for row in rows))
    header = ctypes.create_string_buffer(struct.pack("HP", len(rows), ctypes.addressof(code)))
    prctl = ctypes.CDLL(None).prctl
    prctl.argtypes = [ctypes.c_int, *[ctypes.c_ulong] * 4]
    set_no_new_privileges, set_seccomp, filter_mode = 38, 22, 2
    prctl(set_no_new_privileges, 1, 0, 0, 0)
    prctl(set_seccomp, filter_mode, ctypes.addressof(header), 0, 0)
