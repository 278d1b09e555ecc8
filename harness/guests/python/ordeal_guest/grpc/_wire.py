"""How metadata, deadlines, statuses and messages are written in HTTP/2 ("gRPC over HTTP2")."""
from __future__ import annotations

import base64
import logging
import math
import re
from collections.abc import Iterable
from typing import Any, NamedTuple
from urllib.parse import quote, unquote

from ._hpack import Header
from ._types import Codec, StatusCode

_CODES = {str(code.value[0]): code for code in StatusCode}
_SECONDS = {"H": 3600, "M": 60, "S": 1, "m": 1e-3, "u": 1e-6, "n": 1e-9}
_RESERVED = frozenset(
    "content-type te grpc-timeout grpc-status grpc-message grpc-encoding grpc-accept-encoding".split()
)
_KEY = re.compile(r"[0-9a-z_.-]+")
_VALUE = re.compile(r"[ -~]*")
_UNESCAPED = "".join(chr(code) for code in range(32, 127) if chr(code) != "%")
_PREFIX_BYTES = 5


class _Metadatum(NamedTuple):
    key: str
    value: str | bytes


Metadata = tuple[_Metadatum, ...]


class Failure(Exception):
    """Ends a call with a status that the library chose."""

    def __init__(self, code: StatusCode, details: str) -> None:
        self.code = code
        self.details = details


def headers_of(metadata: Iterable[Any] | None) -> list[Header]:
    """Raises what grpcio raises for invalid metadata."""
    headers = []
    for key, value in metadata or ():
        name = text_of(key)
        if name.endswith("-bin") and not isinstance(value, bytes):
            raise TypeError(f'Binary metadata key="{name}" expected bytes, got {type(value)}')
        text = base64.b64encode(value).decode() if name.endswith("-bin") else text_of(value)
        if not _KEY.fullmatch(name) or not _VALUE.fullmatch(text):
            raise ValueError(f"metadata was invalid: {metadata}")
        headers.append((name, text))
    return headers


def metadata_of(headers: Iterable[Header]) -> Metadata:
    return tuple([
        _Metadatum(name, base64.b64decode(value + "==") if name.endswith("-bin") else value)
        for name, value in headers
        if name not in _RESERVED and not name.startswith(":")
    ])


def text_of(value: object) -> str:
    if isinstance(value, bytes):
        return value.decode(errors="replace")
    if not isinstance(value, str):
        raise TypeError(f"Expected str, not {type(value)}")
    return value


def timeout_header(seconds: float) -> Header:
    """The value may have eight digits."""
    fits = seconds < 99_999
    return "grpc-timeout", f"{math.ceil(seconds * 1000)}m" if fits else f"{int(min(seconds, 99_999_999))}S"


def timeout_of(value: str) -> float:
    return int(value[:-1]) * _SECONDS[value[-1]]


def status_headers(code: object, details: str) -> list[Header]:
    """Whatever is not a StatusCode is sent as UNKNOWN, as by grpcio."""
    status = ("grpc-status", str((code if isinstance(code, StatusCode) else StatusCode.UNKNOWN).value[0]))
    return [status, ("grpc-message", quote(details, _UNESCAPED, errors="replace"))] if details else [status]


def status_of(headers: Iterable[Header]) -> tuple[StatusCode, str]:
    values = dict(headers)
    code = _CODES.get(values.get("grpc-status", ""), StatusCode.UNKNOWN)
    return code, unquote(values.get("grpc-message", ""))


def framed(message: bytes, limit: float) -> bytes:
    """Raises Failure."""
    if len(message) > limit:
        details = f"Sent message larger than max ({len(message)} vs. {limit})"
        raise Failure(StatusCode.RESOURCE_EXHAUSTED, details)
    return len(message).to_bytes(_PREFIX_BYTES, "big") + message


def unframed(body: bytes, limit: float) -> bytes:
    """The only message of a body. Raises Failure."""
    size = len(body) - _PREFIX_BYTES
    if int.from_bytes(body[:_PREFIX_BYTES], "big") != size:
        raise Failure(StatusCode.INTERNAL, "Expected exactly one uncompressed message")
    if size > limit:
        raise Failure(StatusCode.RESOURCE_EXHAUSTED, f"Received message larger than max ({size} vs. {limit})")
    return body[_PREFIX_BYTES:]


def converted(message: Any, codec: Codec, details: str) -> Any:
    """Serializes or deserializes a message. Raises Failure."""
    try:
        result = message if codec is None else codec(message)
    except Exception:
        logging.getLogger("grpc._common").exception(details)
        result = None
    if result is None:
        raise Failure(StatusCode.INTERNAL, details)
    return result
