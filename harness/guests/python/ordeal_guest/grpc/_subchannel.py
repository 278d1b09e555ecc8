"""
A client's connection to one target, with gRPC's states and back-off ("gRPC Connection Backoff Protocol").
Channels with the same target and options share it, as in grpcio. All methods need LOCK.
"""
from __future__ import annotations

import os
import socket
import time
from collections.abc import Callable

from .. import sites
from . import _hpack, _wire
from ._hpack import Header
from ._http2 import CANCEL, REFUSED_STREAM, Connection, Stream
from ._settings import Options, address_of
from ._threads import LOCK, Timer, spawn
from ._types import ChannelConnectivity, Codec, StatusCode

_BACKOFF_FACTOR, _JITTER = 1.6, 0.2


class Request(Stream):
    """A call from its start to its status."""

    def __init__(self, head: bytes, body: bytes, deserializer: Codec, timeout: float | None) -> None:
        super().__init__()
        self.head, self.body, self.deserializer = head, body, deserializer
        self.deadline = None if timeout is None else time.monotonic() + timeout
        self.waits_for_ready = False
        self.calls = sites.calls()
        self.connection: _ClientConnection | None = None
        self.header_blocks: list[list[Header]] = []
        self.code: StatusCode | None = None

    def time_remaining(self) -> float | None:
        return None if self.deadline is None else max(0.0, self.deadline - time.monotonic())

    def on_progress(self) -> None:
        """The request was sent, or the response has begun."""

    def finish(self, code: StatusCode, details: str, response: object = None) -> None:
        raise NotImplementedError()


class Subchannel:
    def __init__(self, authority: str, options: Options) -> None:
        self.state = ChannelConnectivity.IDLE
        self.watchers: list[Callable[[ChannelConnectivity], object]] = []
        self.options = options
        self._authority = authority
        self._users = 0
        self._waiting: list[Request] = []
        self._connection: _ClientConnection | None = None
        self._backoff = options.first_backoff
        self._retry_at = 0.0
        self._retry: Timer | None = None
        self._problem = ""

    @staticmethod
    def acquire(authority: str, options: Options) -> Subchannel:
        subchannel = Subchannel(authority, options)
        if options.is_shared:
            subchannel = _shared.setdefault((authority, options.key), subchannel)
        subchannel._users += 1
        return subchannel

    def release(self) -> None:
        self._users -= 1
        if self._users > 0:
            return
        _shared.pop((self._authority, self.options.key), None)
        self._enter(ChannelConnectivity.SHUTDOWN)
        if self._retry is not None:
            self._retry.cancel()
        connection, self._connection = self._connection, None
        if connection is not None:
            connection.close("Channel closed!")

    def start(self, request: Request) -> None:
        if self.state is ChannelConnectivity.READY and self._connection is not None:
            self._connection.start(request)
            self._connection.flush()
        elif self.state is ChannelConnectivity.TRANSIENT_FAILURE and not request.waits_for_ready:
            request.finish(StatusCode.UNAVAILABLE, self._problem)
        else:
            self._waiting.append(request)
            self.connect()

    def cancel(self, request: Request, code: StatusCode, details: str) -> None:
        connection = request.connection
        if request in self._waiting:
            self._waiting.remove(request)
        elif connection is not None and connection.streams.pop(request.id, None) is not None:
            connection.send_reset(request.id, CANCEL)
            connection.flush()
        request.finish(code, details)

    def connect(self) -> None:
        if self.state is ChannelConnectivity.IDLE:
            self._enter(ChannelConnectivity.CONNECTING)
            self._attempt()

    def _attempt(self) -> None:
        # The program's own generator must not advance.
        delay = self._backoff * (1 + _JITTER * (os.urandom(1)[0] / 127.5 - 1))
        self._retry_at = time.monotonic() + delay
        self._backoff = min(self._backoff * _BACKOFF_FACTOR, self.options.longest_backoff)
        spawn(lambda: self._run(max(delay, self.options.connect_timeout)))

    def _run(self, timeout: float) -> None:
        """Connects, and then reads the connection."""
        sock = socket.socket()
        deadline = time.monotonic() + timeout
        try:
            sock.settimeout(timeout)
            sock.connect(address_of(self._authority))
            sock.settimeout(None)
        except (OSError, ValueError) as error:
            sock.close()
            with LOCK:
                if isinstance(error, OSError) and not isinstance(error, socket.gaierror):
                    why = f"Failed to connect to remote host: {error.strerror or 'Timeout occurred'}"
                    return self._fail(self._unreachable(why))
                return self._fail(f"DNS resolution failed for {self._authority}")
        with LOCK:
            if self.state is ChannelConnectivity.SHUTDOWN:
                return sock.close()
            connection = self._connection = _ClientConnection(sock, self, deadline - time.monotonic())
            connection.flush()
        connection.read()

    def _unreachable(self, why: str) -> str:
        return f"failed to connect to all addresses; last error: UNKNOWN: ipv4:{self._authority}: {why}"

    def _fail(self, problem: str) -> None:
        """Calls now fail at once, until an attempt in the background succeeds."""
        if self.state is ChannelConnectivity.SHUTDOWN:
            return
        self._problem = problem
        self._enter(ChannelConnectivity.TRANSIENT_FAILURE)
        self._retry = Timer(self._retry_at - time.monotonic(), self._attempt)
        waiting, self._waiting = self._waiting, []
        for request in waiting:
            self.start(request)

    def on_ready(self, connection: _ClientConnection) -> None:
        self._backoff = self.options.first_backoff
        self._enter(ChannelConnectivity.READY)
        waiting, self._waiting = self._waiting, []
        for request in waiting:
            connection.start(request)

    def on_lost(self, connection: _ClientConnection, why: str) -> None:
        if connection is not self._connection:
            return
        self._connection = None
        if self.state is ChannelConnectivity.READY:
            self._enter(ChannelConnectivity.IDLE)
        else:
            self._fail(self._unreachable(why))

    def _enter(self, state: ChannelConnectivity) -> None:
        if state is not self.state:
            self.state = state
            for watcher in list(self.watchers):
                watcher(state)


_shared: dict[tuple[str, str], Subchannel] = {}


class _ClientConnection(Connection[Request]):
    """It carries calls only once the server has sent its settings, so a paused server gets none."""

    def __init__(self, sock: socket.socket, subchannel: Subchannel, timeout: float) -> None:
        super().__init__(sock, subchannel.options, is_client=True)
        self._subchannel = subchannel
        self._next_id = 1
        self._is_draining = False
        self._handshake = Timer(timeout, lambda: self.close("timed out before receiving SETTINGS frame"))

    def start(self, request: Request) -> None:
        request.connection, request.id, request.debt = self, self._next_id, 0
        self._next_id += 2
        self.streams[request.id] = request
        left = request.time_remaining()
        timeout = b"" if left is None else _hpack.encode([_wire.timeout_header(left)])
        sites.delegate(request.calls)
        self.send_headers(request, request.head + timeout)
        self.send_body(request, request.body)
        request.on_progress()

    def on_settings(self) -> None:
        if self._handshake.action is not None:
            self._handshake.cancel()
            self._subchannel.on_ready(self)

    def on_headers(self, stream_id: int, headers: list[Header]) -> None:
        if stream_id in self.streams:
            self.streams[stream_id].header_blocks.append(headers)
            self.streams[stream_id].on_progress()

    def on_end(self, stream: Request) -> None:
        code, details = _wire.status_of(stream.header_blocks[-1])
        del self.streams[stream.id]
        if stream.unsent:
            self.send_reset(stream.id, CANCEL)
        if code is not StatusCode.OK or not stream.received:
            return stream.finish(code, details)
        try:
            message = _wire.unframed(b"".join(stream.received), self.options.receive_limit)
            response = _wire.converted(message, stream.deserializer, "Exception deserializing response!")
        except _wire.Failure as failure:
            return stream.finish(failure.code, failure.details)
        stream.finish(code, details, response)

    def on_reset(self, stream: Request, code: int) -> None:
        del self.streams[stream.id]
        if code == CANCEL:
            stream.finish(StatusCode.CANCELLED, "CANCELLED")
        else:
            status = StatusCode.UNAVAILABLE if code == REFUSED_STREAM else StatusCode.INTERNAL
            stream.finish(status, f"Received RST_STREAM with error code {code}")

    def on_goaway(self, last_stream: int) -> None:
        self._is_draining = True
        self._subchannel.on_lost(self, "GOAWAY received")
        # The server has not seen these, so gRPC sends them again.
        for stream_id in [stream_id for stream_id in self.streams if stream_id > last_stream]:
            self._subchannel.start(self.streams.pop(stream_id))

    def on_idle(self) -> None:
        if self._is_draining:
            self.close("Socket closed")

    def on_close(self, why: str) -> None:
        self._handshake.cancel()
        self._subchannel.on_lost(self, why)
        streams, self.streams = self.streams, {}
        for stream in streams.values():
            stream.finish(StatusCode.UNAVAILABLE, why)
