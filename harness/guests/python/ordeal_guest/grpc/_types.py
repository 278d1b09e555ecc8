"""The enumerations, errors and base classes that programs name."""
from __future__ import annotations

import enum
from collections.abc import Callable, Mapping
from typing import Any, NamedTuple, Optional

Codec = Optional[Callable[[Any], Any]]


class StatusCode(enum.Enum):
    OK = (0, "ok")
    CANCELLED = (1, "cancelled")
    UNKNOWN = (2, "unknown")
    INVALID_ARGUMENT = (3, "invalid argument")
    DEADLINE_EXCEEDED = (4, "deadline exceeded")
    NOT_FOUND = (5, "not found")
    ALREADY_EXISTS = (6, "already exists")
    PERMISSION_DENIED = (7, "permission denied")
    RESOURCE_EXHAUSTED = (8, "resource exhausted")
    FAILED_PRECONDITION = (9, "failed precondition")
    ABORTED = (10, "aborted")
    OUT_OF_RANGE = (11, "out of range")
    UNIMPLEMENTED = (12, "unimplemented")
    INTERNAL = (13, "internal")
    UNAVAILABLE = (14, "unavailable")
    DATA_LOSS = (15, "data loss")
    UNAUTHENTICATED = (16, "unauthenticated")


class ChannelConnectivity(enum.Enum):
    IDLE = (0, "idle")
    CONNECTING = (1, "connecting")
    READY = (2, "ready")
    TRANSIENT_FAILURE = (3, "transient failure")
    SHUTDOWN = (4, "shutdown")


class Compression(enum.IntEnum):
    """Accepted everywhere. Messages stay uncompressed, which a program cannot tell."""

    NoCompression = 0
    Deflate = 1
    Gzip = 2


class RpcError(Exception):
    """A call ended with a status other than OK."""


class FutureTimeoutError(Exception):
    """A wait for a future timed out."""


class FutureCancelledError(Exception):
    """The future was cancelled."""


class Future:
    """The base of everything that has a `result`."""


class RpcContext:
    """The base of both sides' views of a call."""


class Call(RpcContext):
    """The base of a client's view of a call."""


class Status:
    """The base of what `abort_with_status` takes."""

    code: StatusCode
    details: str
    trailing_metadata: Any


class HandlerCallDetails(NamedTuple):
    method: str
    invocation_metadata: Any


class RpcMethodHandler(NamedTuple):
    request_streaming: bool
    response_streaming: bool
    request_deserializer: Codec
    response_serializer: Codec
    unary_unary: Any = None
    unary_stream: Any = None
    stream_unary: Any = None
    stream_stream: Any = None


class GenericRpcHandler:
    def service(self, handler_call_details: HandlerCallDetails) -> RpcMethodHandler | None:
        raise NotImplementedError()


class ServiceRpcHandler(GenericRpcHandler):
    def service_name(self) -> str:
        raise NotImplementedError()


class _MethodTable(ServiceRpcHandler):
    def __init__(self, service: str, method_handlers: Mapping[str, RpcMethodHandler]) -> None:
        self._name = service
        self._handlers = {f"/{service}/{name}": handler for name, handler in method_handlers.items()}

    def service_name(self) -> str:
        return self._name

    def service(self, handler_call_details: HandlerCallDetails) -> RpcMethodHandler | None:
        return self._handlers.get(handler_call_details.method)


def method_handlers_generic_handler(
    service: str, method_handlers: Mapping[str, RpcMethodHandler]
) -> ServiceRpcHandler:
    return _MethodTable(service, method_handlers)


def _handler_factory(kind: str) -> Callable[..., RpcMethodHandler]:
    def create(
        behavior: Any, request_deserializer: Codec = None, response_serializer: Codec = None
    ) -> RpcMethodHandler:
        streams = kind.startswith("stream"), kind.endswith("stream")
        return RpcMethodHandler(*streams, request_deserializer, response_serializer, **{kind: behavior})

    return create


unary_unary_rpc_method_handler = _handler_factory("unary_unary")
unary_stream_rpc_method_handler = _handler_factory("unary_stream")
stream_unary_rpc_method_handler = _handler_factory("stream_unary")
stream_stream_rpc_method_handler = _handler_factory("stream_stream")
