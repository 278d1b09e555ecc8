"""Filters on the system calls of C code, which no replacement of a Python function reaches. Linux only."""
from __future__ import annotations

import ctypes
import os
import struct
import sys
from typing import NamedTuple

ALLOW, TRAP, ERRNO = 0x7FFF0000, 0x00030000, 0x00050000
EQUALS, HAS_BITS = 0x15, 0x45
_LOAD, _FINISH = 0x20, 0x06
# Offsets in `struct seccomp_data`.
_CALL_AT, _ARCHITECTURE_AT, _ARGUMENTS_AT = 0, 4, 16


class Processor(NamedTuple):
    audit_architecture: int
    # The offsets in `ucontext_t` of the registers for a call's first argument and for its result.
    # That of the second argument follows the first.
    argument_at: int
    result_at: int
    calls: dict[str, int]


class Rule(NamedTuple):
    call: str
    action: int
    # The index of an argument, EQUALS or HAS_BITS, and a value.
    condition: tuple[int, int, int] | None = None


_PROCESSORS = {
    "x86_64": Processor(
        0xC000003E, 104, 144,
        dict(
            socket=41, fsync=74, fdatasync=75, sync=162, syncfs=306, msync=26, openat=257, pwritev2=328,
            ftruncate=77, io_submit=209, io_uring_setup=425,
        ),
    ),
    "aarch64": Processor(
        0xC00000B7, 184, 184,
        dict(
            socket=198, fsync=82, fdatasync=83, sync=81, syncfs=267, msync=227, openat=56, pwritev2=287,
            ftruncate=46, io_submit=2, io_uring_setup=425,
        ),
    ),
}
processor = _PROCESSORS.get(os.uname().machine) if sys.platform == "linux" else None


def install(rules: list[Rule]) -> bool:
    """The first rule that matches a call decides. Returns False if this machine has no such filters."""
    if processor is None:
        return False
    # Each row: operation, rows to skip if it holds, rows to skip otherwise, operand.
    rows = [
        (_LOAD, 0, 0, _ARCHITECTURE_AT),
        (EQUALS, 1, 0, processor.audit_architecture),
        (_FINISH, 0, 0, ALLOW),
    ]
    for call, action, condition in rules:
        body = [(_FINISH, 0, 0, action)]
        if condition is not None:
            index, test, value = condition
            body = [(_LOAD, 0, 0, _ARGUMENTS_AT + 8 * index), (test, 0, 1, value), *body]
        rows += [(_LOAD, 0, 0, _CALL_AT), (EQUALS, 0, len(body), processor.calls[call]), *body]
    rows.append((_FINISH, 0, 0, ALLOW))
    code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *row) for row in rows))
    header = ctypes.create_string_buffer(struct.pack("HP", len(rows), ctypes.addressof(code)))
    prctl = ctypes.CDLL(None).prctl
    prctl.argtypes = [ctypes.c_int, *[ctypes.c_ulong] * 4]
    set_no_new_privileges, set_seccomp, filter_mode = 38, 22, 2
    prctl(set_no_new_privileges, 1, 0, 0, 0)
    return bool(prctl(set_seccomp, filter_mode, ctypes.addressof(header), 0, 0) == 0)
