"""The standard streams, unbuffered as in a real run, and file objects on other virtual descriptors."""
from __future__ import annotations

import builtins
import codecs
import io
import sys
from typing import Any, Callable

from . import descriptors, host, sites
from .locks import RLock
from .patching import replace
from .refusals import guard

_PATHS = {"/dev/stdin": 0, "/dev/stdout": 1, "/dev/stderr": 2}


class _Output(descriptors.Channel):
    def __init__(self, name: str) -> None:
        super().__init__()
        self._name = name
        self._decode = codecs.getincrementaldecoder("utf-8")("replace").decode

    def is_writable(self) -> bool:
        return True

    def write(self, data: bytes) -> None:
        sites.note_output(self._name)
        host.output(self._name, self._decode(data))


class _RawFile(io.RawIOBase):
    """`io.FileIO` for a virtual descriptor."""

    def __init__(self, descriptor: int, mode: str, closes: bool) -> None:
        self.name: int | str = descriptor
        self.mode = mode
        self._descriptor, self.closefd = descriptor, closes

    def fileno(self) -> int:
        return self._descriptor

    def readable(self) -> bool:
        return self.mode == "rb"

    def writable(self) -> bool:
        return self.mode == "wb"

    def readinto(self, buffer: Any) -> int | None:
        try:
            data = descriptors.get(self._descriptor).read(len(buffer))
        except BlockingIOError:
            return None
        buffer[:len(data)] = data
        return len(data)

    def write(self, data: Any) -> int:
        return descriptors.write(self._descriptor, data)

    def close(self) -> None:
        if self.closefd and not self.closed and self._descriptor in descriptors.table:
            descriptors.close(self._descriptor)
        super().close()


def with_virtual_lock(base: type) -> Any:
    """A buffered reader holds a real lock while it waits, so a second reader must wait for a virtual one."""

    def initialize(self: Any, *args: object, **options: object) -> None:
        self._turn = RLock()
        getattr(base, "__init__")(self, *args, **options)

    def locked(real: Callable[..., object]) -> Callable[..., object]:
        def method(self: Any, *args: object) -> object:
            with self._turn:
                return real(self, *args)

        return method

    names = "read", "read1", "readinto", "readinto1", "readline", "peek", "close"
    methods = {name: locked(getattr(base, name)) for name in names}
    return type(base.__name__, (base,), {"__init__": initialize, "__module__": base.__module__, **methods})


BufferedReader = with_virtual_lock(io.BufferedReader)


def _open_virtual(
    descriptor: int,
    mode: str = "r",
    buffering: int = -1,
    encoding: str | None = None,
    errors: str | None = None,
    newline: str | None = None,
    closefd: bool = True,
    opener: object = None,
) -> Any:
    raw = _RawFile(descriptor, "rb" if "r" in mode else "wb", closefd)
    if buffering == 0:
        return raw
    buffer = BufferedReader(raw) if raw.readable() else io.BufferedWriter(raw)
    if "b" in mode:
        return buffer
    return io.TextIOWrapper(buffer, encoding, errors, newline, line_buffering=buffering == 1)


def _install_open() -> None:
    real = io.open

    def open_any(file: Any, *args: Any, **options: Any) -> Any:
        if isinstance(file, str) and file in _PATHS:
            file = descriptors.add(descriptors.get(_PATHS[file]))
        if descriptors.is_virtual(file):
            return _open_virtual(file, *args, **options)
        return real(file, *args, **options)

    for module in io, builtins:
        replace(module, open=open_any)


def install() -> None:
    guard(_RawFile, io.FileIO)
    stdin = descriptors.Channel()
    host.handlers["input"] = lambda text: stdin.feed(text.encode("latin-1"))
    host.handlers["inputEnd"] = stdin.feed_end
    for descriptor, name in enumerate(["stdin", "stdout", "stderr"]):
        descriptors.add(stdin if descriptor == 0 else _Output(name), descriptor)
        raw: Any = _RawFile(descriptor, "rb" if descriptor == 0 else "wb", closes=False)
        raw.name = f"<{name}>"
        errors = "backslashreplace" if name == "stderr" else "surrogateescape"
        buffer = BufferedReader(raw) if descriptor == 0 else raw
        stream = io.TextIOWrapper(buffer, "utf-8", errors, "\n", write_through=True)
        setattr(stream, "mode", raw.mode[0])
        replace(sys, **{name: stream, f"__{name}__": stream})
    _install_open()
