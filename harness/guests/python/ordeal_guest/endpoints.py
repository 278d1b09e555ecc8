"""The kernel's side of a socket: its state, and its traffic with the simulator (socketBridge.ts)."""
from __future__ import annotations

import errno
import itertools
import stat
import struct
from _socket import SO_LINGER, SO_REUSEADDR, SO_REUSEPORT, SOL_SOCKET
from typing import Any, Tuple

from . import descriptors, host, kernel, names, sites
from .descriptors import error
from .refusals import refuse

Address = Tuple[str, int]

DATAGRAM_BYTES_MAX = 65_507


class Endpoint(descriptors.Channel):
    file_type = stat.S_IFSOCK
    # With these, Linux lets two sockets receive on one port.
    sharing_options: tuple[int, ...] = SO_REUSEADDR, SO_REUSEPORT

    def __init__(self, family: int) -> None:
        super().__init__()
        self.family = family
        self.local: Address | None = None
        self.remote: Address | None = None
        self.options: dict[tuple[int, int], Any] = {}
        # Reported once, by the next call.
        self.pending_error = 0

    def __enter__(self) -> None:
        """As on Linux, a call in progress keeps the socket open when another thread closes it."""
        self.users += 1

    def __exit__(self, *_: object) -> None:
        self.release()

    def raise_pending(self) -> None:
        code, self.pending_error = self.pending_error, 0
        if code:
            raise error(code)

    def bind(self, address: Address) -> None:
        raise NotImplementedError

    def check_bindable(self, address: Address, taken: dict[int, Any]) -> None:
        if self.local is not None:
            raise error(errno.EINVAL)
        name, port = address
        if name != names.ANY and not name.startswith("127.") and name != names.own_address():
            raise error(errno.EADDRNOTAVAIL)
        other = taken.get(port)
        if other is None or self.may_replace(other):
            return
        is_elsewhere = other.local[0] != name and names.ANY not in (other.local[0], name)
        if is_elsewhere or any(self.both_have(option, other) for option in self.sharing_options):
            refuse("two sockets on one port")
        raise error(errno.EADDRINUSE)

    def may_replace(self, other: Any) -> bool:
        return False

    def both_have(self, option: int, other: Endpoint) -> bool:
        return all(one.options.get((SOL_SOCKET, option)) for one in (self, other))


class Stream(Endpoint):
    """A TCP socket. Its state is new, listening, connecting, open or broken."""

    sharing_options = (SO_REUSEPORT,)

    def __init__(self, family: int) -> None:
        super().__init__(family)
        self.state = "new"
        self.backlog: list[Stream] = []
        self.has_sent_end = False
        # No call of `connect` has reported the result of the last attempt.
        self.owes_outcome = False
        # Positive if this side connected, negative if it accepted.
        self.number = 0

    def is_readable(self) -> bool:
        return bool(self.unread or self.backlog) or self.is_at_end

    def is_writable(self) -> bool:
        return self.state not in ("connecting", "listening")

    def has_failed(self) -> bool:
        return self.state == "broken"

    def may_replace(self, other: Stream) -> bool:
        """A listener that was shut down stays bound until the thread in its `accept` has woken."""
        return other.state != "listening" and self.both_have(SO_REUSEADDR, other)

    def bind(self, address: Address) -> None:
        self.check_bindable(address, _bound_streams)
        reuses = any(self.options.get((SOL_SOCKET, option)) for option in (SO_REUSEADDR, SO_REUSEPORT))
        if not reuses and host.is_connected() and host.ask("isHeld", address[1]):
            raise error(errno.EADDRINUSE)
        self.local = address[0], address[1] or host.ask("freePort")
        _bound_streams[self.local[1]] = self

    def listen(self) -> None:
        if self.state not in ("new", "listening"):
            raise error(errno.EINVAL)
        if self.local is None:
            self.bind((names.ANY, 0))
        if self.state == "new" and self.local is not None:
            if _bound_streams.get(self.local[1], self).state == "listening":
                raise error(errno.EADDRINUSE)
            _bound_streams[self.local[1]] = self
            self.state = "listening"
            host.emit("listen", self.local[1])
            host.emit("listenAt", self.local[1], [self.local[0]])

    def stop_listening(self) -> None:
        assert self.local is not None
        host.emit("unlisten", self.local[1])
        self.state = "new"
        while self.backlog:
            self.backlog.pop().finish("reset")

    def connect(self, remote: Address) -> None:
        if self.state == "connecting":
            raise error(errno.EALREADY)
        if self.state in ("open", "listening") or self.remote is not None:
            raise error(errno.EISCONN)
        if not host.is_connected():
            raise host.NotInServer("there is no network yet")
        self.state, self.is_at_end, self.number = "connecting", False, next(_stream_numbers)
        _streams[self.number] = self
        self.owes_outcome = True
        sites.note_request()
        host.emit("connect", self.number, *remote, self.local[1] if self.local else 0)

    def write(self, data: bytes) -> None:
        self.raise_pending()
        if self.state != "open" or self.has_sent_end:
            raise error(errno.EAGAIN if self.state == "connecting" else errno.EPIPE)
        self.transmit(data)

    def transmit(self, data: bytes) -> None:
        if self.number > 0:
            sites.note_request()
        else:
            sites.note_response()
        host.emit("write", self.number, data.decode("latin-1"))

    def finish(self, how: str) -> None:
        """`how` is end, close or reset."""
        if how != "end":
            _streams.pop(self.number, None)
        host.emit(how, self.number)

    def closed(self) -> None:
        if self.state == "listening":
            self.stop_listening()
        if self.local is not None and _bound_streams.get(self.local[1]) is self:
            del _bound_streams[self.local[1]]
        if self.state in ("connecting", "open"):
            is_abortive = self.options.get((SOL_SOCKET, SO_LINGER)) == struct.pack("ii", 1, 0)
            self.finish("reset" if self.unread or is_abortive else "close")


class PairedStream(Stream):
    """One end of a `socketpair`."""

    twin: PairedStream

    def transmit(self, data: bytes) -> None:
        if self.twin.users == 0:
            raise error(errno.EPIPE)
        self.twin.feed(data)

    def finish(self, how: str) -> None:
        self.twin.feed_end()


class Datagrams(Endpoint):
    """A UDP socket."""

    def __init__(self, family: int) -> None:
        super().__init__(family)
        self.queue: list[tuple[bytes, Address]] = []

    def is_readable(self) -> bool:
        return bool(self.queue or self.pending_error) or self.is_at_end

    def is_writable(self) -> bool:
        return True

    def bind(self, address: Address) -> None:
        self.check_bindable(address, _bound_datagrams)
        self.local = address[0], host.ask("bind", address[1])
        _bound_datagrams[self.local[1]] = self
        host.emit("bindAt", self.local[1], [self.local[0]])

    def connect(self, remote: Address) -> None:
        if self.local is None:
            self.bind((names.LOOPBACK if remote[0].startswith("127.") else names.own_address(), 0))
            assert self.local is not None
            # Replies come to the node's own address, which may be another loopback address.
            host.emit("bindAt", self.local[1], [names.ANY])
        self.remote = remote

    def write(self, data: bytes) -> None:
        if self.remote is None:
            raise error(errno.EDESTADDRREQ)
        self.send(data, self.remote)

    def send(self, data: bytes, to: Address) -> None:
        if len(data) > DATAGRAM_BYTES_MAX:
            raise error(errno.EMSGSIZE)
        if to[0].endswith(".255") or int(to[0].partition(".")[0]) >= 224:
            refuse("UDP broadcast and multicast")
        if self.local is None:
            self.bind((names.ANY, 0))
        assert self.local is not None
        self.raise_pending()
        sites.note_response()
        host.emit("send", self.local[1], data.decode("latin-1"), *to)
        if to == self.remote and host.ask("isUnreachable", *to):
            self.pending_error = errno.ECONNREFUSED
            kernel.wake_all(self.waiters)

    def closed(self) -> None:
        if self.local is not None:
            del _bound_datagrams[self.local[1]]
            host.emit("unbind", self.local[1])


_stream_numbers = itertools.count(1)
_streams: dict[int, Stream] = {}
_bound_streams: dict[int, Stream] = {}
_bound_datagrams: dict[int, Datagrams] = {}


def _on_accepted(number: int, local: list[Any], remote: list[Any]) -> None:
    listener = _bound_streams[local[1]]
    stream = _streams[number] = Stream(listener.family)
    stream.number = number
    _on_connected(number, local, remote)
    listener.backlog.append(stream)
    kernel.wake_all(listener.waiters)


def _on_connected(number: int, local: list[Any], remote: list[Any]) -> None:
    stream = _streams[number]
    stream.state, stream.remote = "open", (remote[0], remote[1])
    stream.local = stream.local or (local[0], local[1])
    kernel.wake_all(stream.waiters)


def _on_error(number: int, code: str) -> None:
    stream = _streams.pop(number)
    # Linux reports a reset that follows the peer's orderly close as a broken pipe, and only to a writer.
    stream.pending_error = 0 if stream.is_at_end else getattr(errno, code)
    stream.state = "broken"
    stream.feed_end()


def _on_datagram(port: int, text: str, source: list[Any]) -> None:
    receiver = _bound_datagrams[port]
    if receiver.remote is None or receiver.remote[1] == source[1]:
        receiver.queue.append((text.encode("latin-1"), (source[0], source[1])))
        kernel.wake_all(receiver.waiters)


def install() -> None:
    host.handlers.update(
        accepted=_on_accepted,
        connected=_on_connected,
        data=lambda number, text: _streams[number].feed(text.encode("latin-1")),
        end=lambda number: _streams[number].feed_end(),
        error=_on_error,
        datagram=_on_datagram,
    )
