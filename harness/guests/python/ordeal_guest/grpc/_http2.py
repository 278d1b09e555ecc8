"""One cleartext HTTP/2 connection (RFC 9113): frames, flow control, settings and pings."""
from __future__ import annotations

import contextlib
import math
import socket
import struct
from typing import Generic, TypeVar

from . import _hpack
from ._hpack import Header
from ._settings import Options
from ._threads import LOCK, Timer

PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
REFUSED_STREAM, CANCEL = 7, 8

_DATA, _HEADERS, _RESET, _SETTINGS, _PING, _GOAWAY, _WINDOW, _CONTINUATION = 0, 1, 3, 4, 6, 7, 8, 9
_END_STREAM, _ACK, _END_HEADERS, _PADDED, _PRIORITY = 1, 1, 4, 8, 32
_INITIAL_WINDOW_SETTING = 4
_PAYLOAD_MAX, _INITIAL_WINDOW, _WINDOW_MAX = 16_384, 65_535, 2**31 - 1
# The first word holds the length and the type.
_HEAD = struct.Struct(">IBI")


def _frame(kind: int, flags: int, stream: int, payload: bytes) -> bytes:
    return _HEAD.pack(len(payload) << 8 | kind, flags, stream) + payload


def _header_frames(stream: int, block: bytes, flags: int) -> bytes:
    frames, kind = b"", _HEADERS
    while len(block) > _PAYLOAD_MAX:
        frames += _frame(kind, flags, stream, block[:_PAYLOAD_MAX])
        block, kind, flags = block[_PAYLOAD_MAX:], _CONTINUATION, 0
    return frames + _frame(kind, flags | _END_HEADERS, stream, block)


# The largest windows, so that a message never waits for a round trip.
_OPENING = (
    _frame(_SETTINGS, 0, 0, struct.pack(">HI", _INITIAL_WINDOW_SETTING, _WINDOW_MAX))
    + _frame(_WINDOW, 0, 0, struct.pack(">I", _WINDOW_MAX - _INITIAL_WINDOW))
)


class Stream:
    """What a connection knows of a call."""

    def __init__(self) -> None:
        self.id = 0
        self.received: list[bytes] = []
        self.unsent = b""
        self.unsent_trailers: bytes | None = None
        # What was sent, less what the peer has allowed beyond the initial window.
        self.debt = 0


S = TypeVar("S", bound=Stream)


class Connection(Generic[S]):
    """Subclasses receive its events. All methods but `read` need LOCK."""

    def __init__(self, sock: socket.socket, options: Options, is_client: bool) -> None:
        self.streams: dict[int, S] = {}
        self.is_closed = False
        self.options = options
        self._socket = sock
        self._unread_preface = b"" if is_client else PREFACE
        self._output = [PREFACE, _OPENING] if is_client else [_OPENING]
        self._decoder = _hpack.Decoder()
        self._block = b""
        self._block_ends_stream = False
        self._window = self._stream_window = _INITIAL_WINDOW
        self._consumed = 0
        # The streams that have more to send, in order.
        self._sending: dict[int, S] = {}
        self._keepalive: Timer | None = None

    def on_settings(self) -> None:
        """The peer speaks HTTP/2."""

    def on_headers(self, stream_id: int, headers: list[Header]) -> None:
        raise NotImplementedError()

    def on_end(self, stream: S) -> None:
        """The peer has sent all of its side."""
        raise NotImplementedError()

    def on_reset(self, stream: S, code: int) -> None:
        raise NotImplementedError()

    def on_goaway(self, last_stream: int) -> None:
        """The peer will not process later streams."""

    def on_close(self, why: str) -> None:
        raise NotImplementedError()

    def on_idle(self) -> None:
        """Nothing is open, and everything is written."""

    def send_headers(self, stream: S, block: bytes, is_last: bool = False) -> None:
        self._output.append(_header_frames(stream.id, block, _END_STREAM if is_last else 0))

    def send_body(self, stream: S, body: bytes, trailers: bytes | None = None) -> None:
        stream.unsent, stream.unsent_trailers = body, trailers
        self._sending[stream.id] = stream

    def send_reset(self, stream_id: int, code: int) -> None:
        self._sending.pop(stream_id, None)
        self._output.append(_frame(_RESET, 0, stream_id, struct.pack(">I", code)))

    def send_goaway(self, last_stream: int) -> None:
        self._output.append(_frame(_GOAWAY, 0, 0, struct.pack(">II", last_stream, 0)))

    def flush(self) -> None:
        """Writes at once all that the peer's windows allow."""
        for stream in list(self._sending.values()):
            self._frame_body(stream)
        if self._output and not self.is_closed:
            output = b"".join(self._output)
            self._output.clear()
            try:
                self._socket.sendall(output)
            except OSError:
                pass  # The reading thread meets the same error.
        if not self.streams and not self._sending:
            self.on_idle()

    def _frame_body(self, stream: S) -> None:
        while stream.unsent:
            size = min(len(stream.unsent), _PAYLOAD_MAX, self._window, self._stream_window - stream.debt)
            if size <= 0:
                return
            payload, stream.unsent = stream.unsent[:size], stream.unsent[size:]
            self._window -= size
            stream.debt += size
            is_last = not stream.unsent and stream.unsent_trailers is None
            self._output.append(_frame(_DATA, _END_STREAM if is_last else 0, stream.id, payload))
        if stream.unsent_trailers is not None:
            self.send_headers(stream, stream.unsent_trailers, is_last=True)
        del self._sending[stream.id]

    def close(self, why: str) -> None:
        if self.is_closed:
            return
        self.is_closed = True
        if self._keepalive is not None:
            self._keepalive.cancel()
        # This wakes the reading thread, which closes the socket.
        with contextlib.suppress(OSError):
            self._socket.shutdown(socket.SHUT_RDWR)
        self.on_close(why)

    def read(self) -> None:
        """Runs until the connection has closed."""
        why, unread = "Socket closed", b""
        try:
            while not self.is_closed and (chunk := self._socket.recv(1 << 16)):
                with LOCK:
                    unread = self._take(unread + chunk)
        except OSError as error:
            why = f"recvmsg:{error.strerror}"
        except (LookupError, ValueError, struct.error):
            why = "Failed parsing HTTP/2"
        with LOCK:
            self.close(why)
            self._socket.close()

    def _take(self, data: bytes) -> bytes:
        """Handles the complete frames, and returns the rest."""
        at = len(self._unread_preface)
        if not self._unread_preface.startswith(data[:at]) or data.startswith(b"HTTP/"):
            raise ValueError("not HTTP/2")
        if len(data) < at:
            return data
        self._unread_preface = b""
        while len(data) - at >= _HEAD.size and not self.is_closed:
            word, flags, stream_id = _HEAD.unpack_from(data, at)
            end = at + _HEAD.size + (word >> 8)
            if end > len(data):
                break
            handle = self._on_stream_frame if stream_id else self._on_connection_frame
            handle(word & 0xFF, flags, stream_id, data[at + _HEAD.size:end])
            at = end
        self._await_silence()
        self.flush()
        return data[at:]

    def _on_connection_frame(self, kind: int, flags: int, _: int, payload: bytes) -> None:
        if kind == _WINDOW:
            self._window += int.from_bytes(payload, "big")
        elif kind == _SETTINGS and not flags & _ACK:
            values = {name: value for name, value in struct.iter_unpack(">HI", payload)}
            self._stream_window = values.get(_INITIAL_WINDOW_SETTING, self._stream_window)
            self._output.append(_frame(_SETTINGS, _ACK, 0, b""))
            self.on_settings()
        elif kind == _PING and not flags & _ACK:
            self._output.append(_frame(_PING, _ACK, 0, payload))
        elif kind == _GOAWAY:
            self.on_goaway(int.from_bytes(payload[:4], "big"))

    def _on_stream_frame(self, kind: int, flags: int, stream_id: int, payload: bytes) -> None:
        if kind == _DATA:
            self._consume(len(payload))
        if kind in (_DATA, _HEADERS) and flags & _PADDED:
            payload = payload[1:len(payload) - payload[0]]
        is_last = kind == _DATA and bool(flags & _END_STREAM)
        if kind == _HEADERS:
            self._block = payload[5:] if flags & _PRIORITY else payload
            self._block_ends_stream = bool(flags & _END_STREAM)
        elif kind == _CONTINUATION:
            self._block += payload
        if kind in (_HEADERS, _CONTINUATION) and flags & _END_HEADERS:
            self.on_headers(stream_id, self._decoder.decode(self._block))
            is_last = self._block_ends_stream
        if kind == _WINDOW and stream_id in self._sending:
            self._sending[stream_id].debt -= int.from_bytes(payload, "big")
        elif kind == _RESET:
            self._sending.pop(stream_id, None)
        stream = self.streams.get(stream_id)
        if stream is None:
            return
        if kind == _DATA:
            stream.received.append(payload)
        if kind == _RESET:
            self.on_reset(stream, int.from_bytes(payload, "big"))
        elif is_last:
            self.on_end(stream)

    def _consume(self, size: int) -> None:
        self._consumed += size
        if self._consumed > _WINDOW_MAX // 2:
            self._output.append(_frame(_WINDOW, 0, 0, struct.pack(">I", self._consumed)))
            self._consumed = 0

    def _await_silence(self) -> None:
        if self._keepalive is not None:
            self._keepalive.cancel()
        if self.options.keepalive < math.inf and not self.is_closed:
            self._keepalive = Timer(self.options.keepalive, self._ping)

    def _ping(self) -> None:
        if not self.streams and not self.options.pings_when_idle:
            return self._await_silence()
        self._keepalive = Timer(self.options.keepalive_timeout, lambda: self.close("ping timeout"))
        self._output.append(_frame(_PING, 0, 0, bytes(8)))
        self.flush()
