"""Tells the simulator what the program has synced, so that a power loss keeps it (../../durableFiles.ts).

A missed sync would blame a correct program, so a way to sync that cannot be followed is refused. C code,
such as SQLite's, syncs with a system call. On Linux, a filter turns that call into a signal, whose handler
takes its place.
"""
from __future__ import annotations

import ctypes
import errno
import os
import struct
from signal import SIGSYS
from typing import Any

from . import host, program, seccomp, truncations
from .refusals import refuse
from .seccomp import ALLOW, EQUALS, ERRNO, HAS_BITS, TRAP, Rule

# They may write through a mapping, or sync in threads of their own.
_STORES_IN_C = "dbm", "duckdb", "leveldb", "lmdb", "mmap", "plyvel", "rocksdb", "rocksdict", "shelve"
# Only the filter sees their syncs.
_CALLING_C = "apsw", "cffi", "ctypes", "posix"

# What a trapped call does. The filter passes it to the handler; that of watchdog.py passes 0.
_OPENS_SOCKET, _SYNCS_FILE, _SYNCS_ALL, _WRITES_SYNCHRONOUSLY, _TRUNCATES, _SUBMITS_IO = range(6)
_MS_SYNC, _RWF_DSYNC, _RWF_SYNC, _SA_SIGINFO = 4, 2, 4, 4
_SI_ERRNO_AT = 4
_RULES = [
    Rule("fsync", TRAP | _SYNCS_FILE),
    Rule("fdatasync", TRAP | _SYNCS_FILE),
    Rule("sync", TRAP | _SYNCS_ALL),
    Rule("syncfs", TRAP | _SYNCS_ALL),
    Rule("msync", TRAP | _SYNCS_ALL, (2, HAS_BITS, _MS_SYNC)),
    Rule("openat", TRAP | _WRITES_SYNCHRONOUSLY, (2, HAS_BITS, os.O_DSYNC)),
    Rule("pwritev2", TRAP | _WRITES_SYNCHRONOUSLY, (5, HAS_BITS, _RWF_DSYNC | _RWF_SYNC)),
    # A filter cannot see whether their requests sync. io_uring is absent, as in real runs.
    Rule("io_submit", TRAP | _SUBMITS_IO),
    Rule("io_uring_setup", ERRNO | errno.ENOSYS),
    Rule("ftruncate", ALLOW, (2, EQUALS, truncations.OWN_CALL)),
    Rule("ftruncate", TRAP | _TRUNCATES),
]

# Whether this run has a power loss.
are_followed = False
# Whether the syncs of C code are seen.
are_trapped = False
# C holds only its address.
_handler: Any = None


def follow() -> None:
    """At the start of a life that may lose power."""
    global are_followed, are_trapped, _handler
    are_followed = True
    truncations.follow()
    are_trapped = seccomp.install(_RULES)
    if are_trapped:
        _handler = ctypes.CFUNCTYPE(None, ctypes.c_int, ctypes.c_void_p, ctypes.c_void_p)(_on_trap)
        # `struct sigaction`: handler, mask, flags, restorer.
        action = struct.pack("P128xiP", ctypes.cast(_handler, ctypes.c_void_p).value, _SA_SIGINFO, 0)
        ctypes.CDLL(None).sigaction(int(SIGSYS), action, None)
    for name in _STORES_IN_C if are_trapped else _STORES_IN_C + _CALLING_C:
        if program.imports(name):
            cannot_follow(name)
    if program.mentions("F_FULLFSYNC"):
        cannot_follow("F_FULLFSYNC")


def cannot_follow(feature: str) -> None:
    if are_followed:
        refuse(f"the disk fault with {feature}")


def require_power() -> None:
    """Precedes a sync or a rename, at which a power loss may strike."""
    if are_followed and host.ask("fileCall"):
        host.end_life("exit", "lost power")


def sync(file: Any) -> None:
    """Takes an open file or its descriptor. None stands for all files."""
    sync_inode(inode_of(file))


def inode_of(file: Any) -> int | None:
    return None if file is None else os.fstat(file if isinstance(file, int) else file.fileno()).st_ino


def sync_inode(inode: int | None) -> None:
    require_power()
    if are_followed:
        host.ask("sync", inode if inode is None else str(inode))


def keep_synced(paths: list[str]) -> None:
    """Whatever is written to these files from now on counts as synced."""
    host.emit("keepSynced", paths)


def _on_trap(_: int, information: int, context: int) -> None:
    """The signal comes in place of the call, so unlike other handlers, this one interrupts nothing."""
    assert seccomp.processor is not None
    meaning = ctypes.c_int.from_address(information + _SI_ERRNO_AT).value
    if meaning == _OPENS_SOCKET:
        refuse("C code that opens a socket")
    if meaning == _WRITES_SYNCHRONOUSLY:
        cannot_follow("O_SYNC or RWF_SYNC")
    if meaning == _SUBMITS_IO:
        cannot_follow("io_submit")
    descriptor = ctypes.c_int.from_address(context + seccomp.processor.argument_at).value
    result = ctypes.c_long.from_address(context + seccomp.processor.result_at)
    if meaning == _TRUNCATES:
        length = ctypes.c_long.from_address(context + seccomp.processor.argument_at + 8).value
        result.value = truncations.perform_trapped(descriptor, length)
        return
    try:
        sync(descriptor if meaning == _SYNCS_FILE else None)
        result.value = 0
    except OSError:
        result.value = -errno.EBADF
