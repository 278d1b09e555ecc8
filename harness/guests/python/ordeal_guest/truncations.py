"""Tells the simulator when a file has shrunk, which a power loss does not undo (../../durableFiles.ts).

The size is read after the call, since one that asks for a truncation may fail, or go to an `opener`.
"""
from __future__ import annotations

import builtins
import ctypes
import io
import os
import stat
from typing import Any

from . import host, seccomp
from .patching import replace

# A third argument of `ftruncate`, which Linux ignores. The filter of syncs.py lets such a call pass.
OWN_CALL = 0x4F524445


def follow() -> None:
    """At the start of a life that may lose power."""
    open_file, open_descriptor, truncate_file = builtins.open, os.open, os.truncate

    def open_and_report(file: Any, mode: str = "r", *rest: Any, **options: Any) -> Any:
        opened = open_file(file, mode, *rest, **options)
        if "w" in mode and not isinstance(file, int):
            _report(opened.fileno())
        return opened

    def open_descriptor_and_report(path: Any, flags: int, *rest: Any, **options: Any) -> int:
        descriptor = open_descriptor(path, flags, *rest, **options)
        if flags & os.O_TRUNC:
            _report(descriptor)
        return descriptor

    def truncate_and_report(path: Any, length: int) -> None:
        truncate_file(path, length)
        _report(path)

    replace(builtins, open=open_and_report)
    replace(io, open=builtins.open)
    replace(os, open=open_descriptor_and_report, truncate=truncate_and_report)


def perform_trapped(descriptor: int, length: int) -> int:
    """Takes the place of an `ftruncate` in C, such as that of a file object. Returns the call's result."""
    assert seccomp.processor is not None
    arguments = seccomp.processor.calls["ftruncate"], descriptor, length, OWN_CALL
    if ctypes.CDLL(None, use_errno=True).syscall(*map(ctypes.c_long, arguments)) < 0:
        return -ctypes.get_errno()
    _report(descriptor)
    return 0


def _report(file: Any) -> None:
    status = os.stat(file)
    if stat.S_ISREG(status.st_mode):
        host.emit("resized", str(status.st_ino), status.st_size)
