"""The file descriptors of sockets, pipes and the standard streams. Those of files stay real."""
from __future__ import annotations

import errno
import fcntl
import operator
import os
import stat
import sys
import termios
from typing import Any, Callable

from . import kernel
from .patching import replace, replace_existing
from .refusals import refuse, refusing

# Far above any real descriptor, so that C code cannot reach a real file with one.
FIRST = 100_000
SENT_BYTES_MAX = 1 << 24


def error(code: int) -> OSError:
    return OSError(code, os.strerror(code))


class Channel:
    """What a descriptor refers to. This class is the reading end of a byte stream."""

    file_type: int = stat.S_IFIFO

    def __init__(self) -> None:
        self.waiters: list[kernel.Strand] = []
        self.unread = bytearray()
        self.is_at_end = False
        self.is_blocking = True
        self.users = 0

    def is_readable(self) -> bool:
        return bool(self.unread) or self.is_at_end

    def is_writable(self) -> bool:
        return False

    def has_failed(self) -> bool:
        return False

    def feed(self, data: bytes) -> None:
        self.unread += data
        kernel.wake_all(self.waiters)

    def feed_end(self) -> None:
        self.is_at_end = True
        kernel.wake_all(self.waiters)

    def take(self, size: int) -> bytes:
        data = bytes(self.unread[:size])
        del self.unread[:size]
        return data

    def read(self, size: int) -> bytes:
        if not self.is_blocking and not self.is_readable():
            kernel.polled()
            raise error(errno.EAGAIN)
        kernel.wait(self.is_readable, [self.waiters])
        if not self.unread:
            # A loop that ignores the end of its input spins.
            kernel.polled()
        return self.take(size)

    def write(self, data: bytes) -> None:
        raise error(errno.EBADF)

    def release(self) -> None:
        self.users -= 1
        if self.users == 0:
            self.closed()

    def closed(self) -> None:
        """Its last descriptor has been closed."""


class _PipeWriter(Channel):
    def __init__(self, reader: Channel) -> None:
        super().__init__()
        self._reader = reader

    def is_writable(self) -> bool:
        return True

    def write(self, data: bytes) -> None:
        if self._reader.users == 0:
            raise error(errno.EPIPE)
        self._reader.feed(data)

    def closed(self) -> None:
        self._reader.feed_end()


table: dict[int, Channel] = {}


def add(channel: Channel, descriptor: int | None = None) -> int:
    if descriptor is None:
        descriptor = FIRST
        while descriptor in table:
            descriptor += 1
    table[descriptor] = channel
    channel.users += 1
    return descriptor


def get(descriptor: int) -> Channel:
    if descriptor not in table:
        raise error(errno.EBADF)
    return table[descriptor]


def close(descriptor: int) -> None:
    channel = get(descriptor)
    del table[descriptor]
    channel.release()


def is_virtual(descriptor: object) -> bool:
    return isinstance(descriptor, int) and (0 <= descriptor <= 2 or FIRST <= descriptor < 2**31)


def number_of(file: Any) -> int:
    if not isinstance(file, int) and not hasattr(file, "fileno"):
        raise TypeError("argument must be an int, or have a fileno() method.")
    number = file if isinstance(file, int) else int(file.fileno())
    if abs(number) >= 2**31:
        raise OverflowError("Python int too large to convert to C int")
    return number


def write(descriptor: int, data: Any) -> int:
    copy = data if type(data) is bytes else memoryview(data).tobytes()
    get(descriptor).write(copy)
    return len(copy)


def _read(descriptor: int, size: int) -> bytes:
    if operator.index(size) < 0:
        raise error(errno.EINVAL)
    if size > sys.maxsize:
        raise OverflowError("Python int too large to convert to C ssize_t")
    return get(descriptor).read(size)


def _pipe() -> tuple[int, int]:
    reader = Channel()
    return add(reader), add(_PipeWriter(reader))


def _pipe_with_flags(flags: int) -> tuple[int, int]:
    ends = _pipe()
    for end in ends:
        get(end).is_blocking = not flags & os.O_NONBLOCK
    return ends


def _send_file(out_fd: int, in_fd: int, offset: int | None, count: int) -> int:
    size = min(count, SENT_BYTES_MAX)
    data = os.read(in_fd, size) if offset is None else os.pread(in_fd, size, offset)
    return os.write(out_fd, data) if data else 0


def _control(descriptor: int, command: int, argument: int = 0) -> int:
    channel = get(descriptor)
    if command == fcntl.F_GETFL:
        return os.O_RDWR | (0 if channel.is_blocking else os.O_NONBLOCK)
    if command == fcntl.F_SETFL:
        channel.is_blocking = not argument & os.O_NONBLOCK
    elif command not in (fcntl.F_GETFD, fcntl.F_SETFD):
        refuse("fcntl on a socket or a pipe")
    return 0


def _control_device(descriptor: int, request: int, *_: object) -> None:
    # Libraries ask whether a standard stream is a terminal. Any other request would succeed for real.
    if get(descriptor).file_type == stat.S_IFSOCK or request in (termios.FIONREAD, termios.FIONBIO):
        refuse("ioctl on a socket or a pipe")
    raise error(errno.ENOTTY)


def _divert(module: object, name: str, virtual: Callable[..., object]) -> None:
    real = getattr(module, name)

    def call(file: Any, *args: object) -> object:
        descriptor = file.fileno() if hasattr(file, "fileno") else file
        return virtual(descriptor, *args) if is_virtual(descriptor) else real(file, *args)

    replace(module, **{name: call})


def install() -> None:
    real_dup2 = os.dup2

    def dup2(source: int, target: int, inheritable: bool = True) -> int:
        if is_virtual(source) or is_virtual(target):
            refuse("os.dup2 on a socket or a standard stream")
        return real_dup2(source, target, inheritable)

    _divert(os, "read", _read)
    _divert(os, "write", write)
    _divert(os, "writev", lambda descriptor, buffers: write(descriptor, b"".join(buffers)))
    _divert(os, "close", close)
    _divert(os, "dup", lambda descriptor: add(get(descriptor)))
    _divert(os, "fstat", lambda descriptor: os.stat_result((get(descriptor).file_type | 0o600, *[0] * 9)))
    _divert(os, "get_blocking", lambda descriptor: get(descriptor).is_blocking)
    _divert(os, "set_blocking", lambda descriptor, flag: setattr(get(descriptor), "is_blocking", bool(flag)))
    _divert(os, "get_inheritable", lambda descriptor: False)
    _divert(os, "set_inheritable", lambda descriptor, flag: None)
    _divert(fcntl, "fcntl", _control)
    _divert(fcntl, "ioctl", _control_device)
    for name in "readv", "readinto":
        if hasattr(os, name):
            _divert(os, name, refusing(f"os.{name} on a socket or a pipe"))
    replace_existing(os, pipe=_pipe, pipe2=_pipe_with_flags, dup2=dup2, sendfile=_send_file)
