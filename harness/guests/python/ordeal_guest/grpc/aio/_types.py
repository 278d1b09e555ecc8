"""The errors and metadata of the asyncio interface, and the way into an event loop."""
from __future__ import annotations

import asyncio
import contextlib
from collections.abc import Callable, Iterable, Iterator
from typing import Any

from .._types import RpcError, StatusCode


def post(loop: asyncio.AbstractEventLoop, action: Callable[[], object]) -> None:
    """From any thread. Nothing waits in a loop that has closed."""
    with contextlib.suppress(RuntimeError):
        loop.call_soon_threadsafe(action)


class BaseError(Exception):
    """The base of the errors that are not statuses."""


class UsageError(BaseError):
    """The interface was used wrongly."""


class AbortError(BaseError):
    """What `abort` raises."""


class InternalError(BaseError):
    """Only grpcio's C core raises it."""


class Metadata:
    """A key may have several values."""

    def __init__(self, *pairs: tuple[str, Any]) -> None:
        self._values: dict[str, list[Any]] = {}
        for key, value in pairs:
            self.add(key, value)

    @classmethod
    def from_tuple(cls, raw_metadata: Iterable[tuple[str, Any]] | None) -> Metadata:
        return cls(*raw_metadata or ())

    def add(self, key: str, value: Any) -> None:
        self._values.setdefault(key, []).append(value)

    def get(self, key: str, default: Any = None) -> Any:
        return self[key] if key in self else default

    def get_all(self, key: str) -> list[Any]:
        return self._values.get(key, [])

    def set_all(self, key: str, values: list[Any]) -> None:
        self._values[key] = values

    def delete_all(self, key: str) -> None:
        del self._values[key]

    def keys(self) -> Iterable[str]:
        return self._values.keys()

    def values(self) -> Iterable[list[Any]]:
        return self._values.values()

    def items(self) -> Iterable[tuple[str, list[Any]]]:
        return self._values.items()

    def __getitem__(self, key: str) -> Any:
        return self._values[key][0]

    def __setitem__(self, key: str, value: Any) -> None:
        self._values[key] = [value, *self.get_all(key)[1:]]

    def __delitem__(self, key: str) -> None:
        del self._values[key][0]
        if not self._values[key]:
            del self._values[key]

    def __contains__(self, key: object) -> bool:
        return key in self._values

    def __iter__(self) -> Iterator[tuple[str, Any]]:
        return ((key, value) for key, values in self._values.items() for value in values)

    def __len__(self) -> int:
        return sum(map(len, self._values.values()))

    def __eq__(self, other: object) -> bool:
        return isinstance(other, (Metadata, tuple)) and tuple(self) == tuple(other)

    def __add__(self, other: Iterable[tuple[str, Any]]) -> Metadata:
        return Metadata(*self, *other)

    def __repr__(self) -> str:
        return f"Metadata({tuple(self)!r})"


class AioRpcError(RpcError):
    def __init__(
        self,
        code: StatusCode,
        initial_metadata: Metadata | None = None,
        trailing_metadata: Metadata | None = None,
        details: str | None = None,
        debug_error_string: str | None = None,
    ) -> None:
        super().__init__()
        self._code, self._details, self._debug = code, details, debug_error_string
        self._initial, self._trailing = initial_metadata, trailing_metadata

    def code(self) -> StatusCode:
        return self._code

    def details(self) -> str | None:
        return self._details

    def initial_metadata(self) -> Metadata | None:
        return self._initial

    def trailing_metadata(self) -> Metadata | None:
        return self._trailing

    def debug_error_string(self) -> str | None:
        return self._debug

    def __repr__(self) -> str:
        return (
            f"<AioRpcError of RPC that terminated with:\n\tstatus = {self._code}\n"
            f'\tdetails = "{self._details}"\n\tdebug_error_string = "{self._debug}"\n>'
        )

    __str__ = __repr__
