"""A server's ports, connections and calls, as the blocking and the asyncio interface both need them."""
from __future__ import annotations

import contextlib
import functools
import logging
import math
import socket
import time
from collections.abc import Callable, Iterable, Mapping
from typing import Any, NoReturn

from ..host import emit
from ..refusals import refuse
from . import _hpack, _wire
from ._hpack import Header
from ._http2 import CANCEL, Connection, Stream
from ._settings import GivenOptions, Options, address_of, authority_of
from ._threads import LOCK, Timer, spawn
from ._types import (
    GenericRpcHandler, HandlerCallDetails, RpcContext, RpcMethodHandler, StatusCode,
    method_handlers_generic_handler,
)

_RESPONSE_HEAD = _hpack.encode([(":status", "200"), ("content-type", "application/grpc")])


class Exchange(Stream):
    """One call, on the server."""

    def __init__(self, connection: _ServerConnection, stream_id: int, headers: list[Header]) -> None:
        super().__init__()
        values = dict(headers)
        timeout = values.get("grpc-timeout")
        self.id, self.connection, self.path = stream_id, connection, values[":path"]
        self.metadata = _wire.metadata_of(headers)
        self.deadline = None if timeout is None else time.monotonic() + _wire.timeout_of(timeout)
        # What the handler has set.
        self.code: Any = None
        self.details: str | None = None
        self.trailers: Any = None
        self.is_aborted = False
        self.is_cancelled = False
        self._has_sent_head = False
        self._has_ended = False
        self._watchers: list[Callable[[], object]] = []
        self._timer: Timer | None = None

    def time_remaining(self) -> float | None:
        return None if self.deadline is None else max(0.0, self.deadline - time.monotonic())

    def is_active(self) -> bool:
        return not self._has_ended and self.time_remaining() != 0

    def watch(self, watcher: Callable[[], object]) -> bool:
        """The watcher is called with LOCK held when the call ends. Only then does a deadline need a timer."""
        with LOCK:
            if not self.is_active():
                return False
            left = self.time_remaining()
            if left is not None and self._timer is None:
                self._timer = Timer(left, self.expire)
            self._watchers.append(watcher)
            return True

    def message(self) -> bytes:
        """Raises Failure."""
        return _wire.unframed(b"".join(self.received), self.connection.options.receive_limit)

    def send_head(self, metadata: Any) -> None:
        with LOCK:
            if self._has_sent_head:
                raise ValueError("Initial metadata no longer allowed!")
            self._has_sent_head = True
            if self.is_active():
                self.connection.send_headers(self, _RESPONSE_HEAD + _hpack.encode(_wire.headers_of(metadata)))
                self.connection.flush()

    def respond(self, code: StatusCode, details: str, message: bytes | None = None) -> None:
        """The handler's own code and details take precedence."""
        status = code if self.code is None else self.code, details if self.details is None else self.details
        trailers = _wire.status_headers(*status) + _wire.headers_of(self.trailers)
        body = b""
        if message is not None and status[0] is StatusCode.OK:
            try:
                body = _wire.framed(message, self.connection.options.send_limit)
            except _wire.Failure as failure:
                trailers = _wire.status_headers(failure.code, failure.details)
        with LOCK:
            if self.is_active():
                self._send(body, trailers)
            else:
                self.expire()

    def expire(self) -> None:
        if not self._has_ended:
            self.is_cancelled = True
            self._send(b"", _wire.status_headers(StatusCode.DEADLINE_EXCEEDED, "Deadline Exceeded"))

    def _send(self, body: bytes, trailers: list[Header]) -> None:
        head = b"" if self._has_sent_head else _RESPONSE_HEAD
        if body and head:
            self.connection.send_headers(self, head)
        self.connection.send_body(self, body, (b"" if body else head) + _hpack.encode(trailers))
        self.end()
        self.connection.flush()

    def cancel(self) -> None:
        with LOCK:
            if not self._has_ended:
                self.connection.send_reset(self.id, CANCEL)
                self.end(is_cancelled=True)
                self.connection.flush()

    def end(self, is_cancelled: bool = False) -> None:
        """Needs LOCK."""
        self._has_ended = True
        self.is_cancelled |= is_cancelled
        del self.connection.streams[self.id]
        if self._timer is not None:
            self._timer.cancel()
        watchers, self._watchers = self._watchers, []
        for watcher in watchers:
            watcher()


class Context(RpcContext):
    """What handlers of both kinds may do with their call."""

    def __init__(self, exchange: Exchange) -> None:
        self._exchange = exchange

    def invocation_metadata(self) -> _wire.Metadata:
        return self._exchange.metadata

    def peer(self) -> str:
        return self._exchange.connection.peer

    def peer_identities(self) -> None:
        """An insecure peer has none."""

    def peer_identity_key(self) -> None:
        """An insecure peer has none."""

    def auth_context(self) -> dict[str, list[bytes]]:
        return {"transport_security_type": [b"insecure"], "security_level": [b"TSI_SECURITY_NONE"]}

    def set_compression(self, compression: object) -> None:
        """See Compression."""

    def disable_next_message_compression(self) -> None:
        """See Compression."""

    def set_trailing_metadata(self, trailing_metadata: Any) -> None:
        self._exchange.trailers = trailing_metadata

    def trailing_metadata(self) -> Any:
        return self._exchange.trailers

    def set_code(self, code: StatusCode) -> None:
        self._exchange.code = code

    def code(self) -> Any:
        return self._exchange.code

    def set_details(self, details: str) -> None:
        self._exchange.details = _wire.text_of(details)


# Starts a handler, with LOCK held. The handler's end must be reported to the function that it is given.
Dispatch = Callable[[Exchange, RpcMethodHandler, Callable[[Any], None]], None]


class ServerState:
    """Its threads do not refer to the program's server object, which can therefore be collected."""

    def __init__(self, options: GivenOptions, limit: int | None, dispatch: Dispatch) -> None:
        self.options = Options(options)
        self.services: list[GenericRpcHandler] = []
        self.listeners: dict[int, socket.socket] = {}
        self.connections: list[_ServerConnection] = []
        self.has_started = self.is_stopping = False
        self._free = math.inf if limit is None else limit
        self._dispatch = dispatch
        self._stop_watchers: list[Callable[[], object]] = []

    def start(self) -> None:
        self.has_started = True
        for listener in self.listeners.values():
            spawn(functools.partial(self._accept, listener))

    def _accept(self, listener: socket.socket) -> None:
        with contextlib.suppress(OSError):
            while True:
                sock, (host, port) = listener.accept()
                sock.settimeout(None)
                with LOCK:
                    if self.is_stopping:
                        return sock.close()
                    connection = _ServerConnection(sock, self, f"ipv4:{host}:{port}")
                    self.connections.append(connection)
                spawn(connection.read)

    def serve(self, exchange: Exchange) -> None:
        details = HandlerCallDetails(exchange.path, exchange.metadata)
        try:
            handler = next(filter(None, (service.service(details) for service in self.services)), None)
        except Exception as error:
            logging.getLogger("grpc._server").exception("Exception servicing handler: %s", error)
            return exchange.respond(StatusCode.UNKNOWN, "Error in service handler!")
        if handler is None:
            exchange.respond(StatusCode.UNIMPLEMENTED, "Method not found!")
        elif handler.request_streaming or handler.response_streaming:
            refuse(f"gRPC streams ({exchange.path})")
        elif self._free <= 0:
            exchange.respond(StatusCode.RESOURCE_EXHAUSTED, "Concurrent RPC limit exceeded!")
        else:
            self._free -= 1
            try:
                self._dispatch(exchange, handler, self._on_handler_end)
            except RuntimeError:
                # The pool or the event loop has shut down.
                exchange.cancel()

    def _on_handler_end(self, _: object) -> None:
        with LOCK:
            self._free += 1

    def stop(self, grace: float | None, on_stopped: Callable[[], object]) -> None:
        """Calls that are still open after the grace period are cancelled. Infinity waits for all."""
        with LOCK:
            self._stop_watchers.append(on_stopped)
            if not self.is_stopping:
                self.is_stopping = True
                for listener in self.listeners.values():
                    with contextlib.suppress(OSError):
                        listener.shutdown(socket.SHUT_RDWR)
                    listener.close()
                for connection in list(self.connections):
                    connection.send_goaway(connection.last_stream)
                    connection.flush()
            if grace is None:
                self._cancel_all()
            elif self.connections and grace < math.inf:
                Timer(grace, self._cancel_all)
            self.report_if_stopped()

    def _cancel_all(self) -> None:
        for connection in list(self.connections):
            connection.close("Cancelling all calls")

    def report_if_stopped(self) -> None:
        while self._stop_watchers and not self.connections:
            self._stop_watchers.pop(0)()


class BaseServer:
    def __init__(self, state: ServerState, handlers: Iterable[Any] | None, interceptors: object) -> None:
        self._state = state
        if interceptors:
            refuse("gRPC interceptors")
        self.add_generic_rpc_handlers(handlers or ())

    def add_generic_rpc_handlers(self, generic_rpc_handlers: Iterable[GenericRpcHandler]) -> None:
        for handler in generic_rpc_handlers:
            if not hasattr(handler, "service"):
                raise AttributeError(f'"{handler}" must conform to grpc.GenericRpcHandler type')
            self._state.services.append(handler)

    def add_registered_method_handlers(
        self, service_name: str, method_handlers: Mapping[str, RpcMethodHandler]
    ) -> None:
        if not self._state.has_started:
            self._state.services.insert(0, method_handlers_generic_handler(service_name, method_handlers))

    def add_insecure_port(self, address: str) -> int:
        """As in grpcio, the port listens from now on, and connections wait for `start`."""
        listener = socket.socket()
        try:
            host, port = address_of(authority_of(address))
            # A server may name one port for several addresses.
            if port in self._state.listeners:
                emit("listenAt", port, ["0.0.0.0"])
                listener.close()
                return port
            listener.settimeout(None)
            listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            listener.bind((host, port))
            listener.listen(socket.SOMAXCONN)
        except (OSError, ValueError):
            listener.close()
            raise RuntimeError(
                f"Failed to bind to address {address}; "
                "set GRPC_VERBOSITY=debug environment variable to see detailed error message."
            ) from None
        port = listener.getsockname()[1]
        self._state.listeners[port] = listener
        return port

    def add_secure_port(self, address: str, server_credentials: object) -> NoReturn:
        refuse("gRPC over TLS (add_secure_port)")


class _ServerConnection(Connection[Exchange]):
    def __init__(self, sock: socket.socket, server: ServerState, peer: str) -> None:
        super().__init__(sock, server.options, is_client=False)
        self.peer = peer
        self.last_stream = 0
        self._server = server

    def on_headers(self, stream_id: int, headers: list[Header]) -> None:
        if stream_id > self.last_stream and not self._server.is_stopping:
            self.last_stream = stream_id
            self.streams[stream_id] = Exchange(self, stream_id, headers)

    def on_end(self, stream: Exchange) -> None:
        self._server.serve(stream)

    def on_reset(self, stream: Exchange, code: int) -> None:
        stream.end(is_cancelled=True)

    def on_idle(self) -> None:
        if self._server.is_stopping:
            self.close("Server shutdown")

    def on_close(self, why: str) -> None:
        for stream in list(self.streams.values()):
            stream.end(is_cancelled=True)
        self._server.connections.remove(self)
        self._server.report_if_stopped()
