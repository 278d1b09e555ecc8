"""`_socket.socket`. Everything above it, from `socket` on, is the real standard library."""
from __future__ import annotations

import _socket
import errno
import io
import operator
import types
from _socket import AF_INET, AF_INET6, AF_UNIX, MSG_DONTWAIT, MSG_PEEK, SOCK_DGRAM, SOCK_STREAM, SOL_SOCKET
from typing import Any, Callable, Iterable

from . import descriptors, endpoints, kernel, names, sites, stdio
from .arguments import check_socket_call, seconds_of
from .descriptors import error
from .endpoints import Address, Datagrams, Endpoint, PairedStream, Stream
from .ordering import stable_hash
from .patching import replace, when_imported
from .refusals import guard, refuse

_TYPE_MASK = 0xF
_REFUSED_OPTIONS = {
    (SOL_SOCKET, _socket.SO_RCVTIMEO): "SO_RCVTIMEO (use settimeout)",
    (_socket.IPPROTO_IP, _socket.IP_ADD_MEMBERSHIP): "UDP broadcast and multicast",
}
_DEFAULT_OPTIONS = {(SOL_SOCKET, _socket.SO_RCVBUF): 131_072, (SOL_SOCKET, _socket.SO_SNDBUF): 131_072}


class Socket:
    __slots__ = "_descriptor", "_endpoint", "_protocol", "_timeout"

    def __init__(self, family: int = -1, type: int = -1, proto: int = -1, fileno: int | None = None) -> None:
        self._descriptor = -1
        family, type, proto = map(operator.index, (family, type, proto))
        self._protocol = max(proto, 0)
        if fileno is None:
            family = AF_INET if family == -1 else family
            kind = SOCK_STREAM if type == -1 else type & _TYPE_MASK
            is_known = -1 <= type < 2**31 and kind in (SOCK_STREAM, SOCK_DGRAM)
            if not is_known or family not in (AF_INET, AF_INET6, AF_UNIX):
                refuse("sockets other than TCP and UDP")
            fileno = descriptors.add(Stream(family) if kind == SOCK_STREAM else Datagrams(family))
        endpoint = descriptors.get(fileno)
        if not isinstance(endpoint, Endpoint):
            raise error(errno.ENOTSOCK)
        self._descriptor, self._endpoint = fileno, endpoint
        is_non_blocking = type != -1 and type & getattr(_socket, "SOCK_NONBLOCK", 0)
        Socket.settimeout(self, 0 if is_non_blocking else _socket.getdefaulttimeout())

    family = property(lambda self: self._endpoint.family)
    type = property(lambda self: SOCK_STREAM if isinstance(self._endpoint, Stream) else SOCK_DGRAM)
    proto = property(lambda self: self._protocol)
    timeout = property(lambda self: self._timeout)
    __hash__ = stable_hash

    def bind(self, address: Any) -> None:
        self._open().bind(self._parse(address, "bind"))

    def listen(self, backlog: int = 0) -> None:
        check_socket_call("listen", backlog)
        self._stream().listen()

    def _accept(self) -> tuple[int, Any]:
        sites.forget()
        listener = self._stream()
        with listener:
            self._await(lambda: listener.backlog or listener.state != "listening")
            if not listener.backlog:
                raise error(errno.EINVAL)
            stream = listener.backlog.pop(0)
        return descriptors.add(stream), self._shown(stream.remote)

    def connect(self, address: Any) -> None:
        endpoint, remote = self._open(), self._parse(address, "connect")
        if isinstance(endpoint, Datagrams):
            return endpoint.connect(remote)
        stream = self._stream()
        # As on Linux, the call after one that did not wait reports how that attempt ended.
        if not stream.owes_outcome or stream.state == "connecting":
            stream.connect(remote)
            if self._is_non_blocking():
                raise error(errno.EINPROGRESS)
            self._await(stream.is_writable)
        stream.owes_outcome = False
        # A reset right after the handshake is left for the next call.
        if stream.remote is None:
            stream.raise_pending()
            raise error(errno.ECONNABORTED)

    def connect_ex(self, address: Any) -> int:
        try:
            Socket.connect(self, address)
        except _socket.gaierror:
            raise
        except OSError as problem:
            return problem.errno or errno.EAGAIN
        return 0

    def send(self, data: Any, flags: int = 0) -> int:
        if type(flags) is not int or flags:
            check_socket_call("send", data, flags)
        if flags & _socket.MSG_OOB:
            refuse("urgent TCP data")
        copy = _bytes_of(data)
        self._open().write(copy)
        return len(copy)

    def sendall(self, data: Any, flags: int = 0) -> None:
        Socket.send(self, data, flags)

    def sendto(self, data: Any, *flags_and_address: Any) -> int:
        endpoint, copy = self._open(), _bytes_of(data)
        if isinstance(endpoint, Datagrams):
            endpoint.send(copy, self._parse(flags_and_address[-1], "sendto"))
        else:
            endpoint.write(copy)
        return len(copy)

    def sendmsg(self, buffers: Iterable[Any], ancdata: Any = (), flags: int = 0, address: Any = None) -> int:
        if ancdata:
            refuse("ancillary data on a socket")
        data = b"".join(buffers)
        return Socket.send(self, data, flags) if address is None else Socket.sendto(self, data, address)

    def recvfrom(self, size: int, flags: int = 0) -> tuple[bytes, Any]:
        endpoint = self._open()
        if type(size) is not int or not 0 <= size < 2**31 or type(flags) is not int or flags:
            check_socket_call("recv", size, flags)
        with endpoint:
            if not isinstance(endpoint, Datagrams):
                return self._receive(size, flags), None
            self._await(endpoint.is_readable, flags)
        endpoint.raise_pending()
        if not endpoint.queue:
            return b"", None
        data, source = endpoint.queue[0] if flags & MSG_PEEK else endpoint.queue.pop(0)
        return data[:size], self._shown(source)

    def recv(self, size: int, flags: int = 0) -> bytes:
        return Socket.recvfrom(self, size, flags)[0]

    def recvfrom_into(self, buffer: Any, nbytes: int = 0, flags: int = 0) -> tuple[int, Any]:
        if type(nbytes) is not int or nbytes or type(buffer) not in (memoryview, bytearray):
            check_socket_call("recv_into", buffer, nbytes, flags)
        with memoryview(buffer).cast("B") as view:
            data, source = Socket.recvfrom(self, nbytes or len(view), flags)
            view[:len(data)] = data
        return len(data), source

    def recv_into(self, buffer: Any, nbytes: int = 0, flags: int = 0) -> int:
        return Socket.recvfrom_into(self, buffer, nbytes, flags)[0]

    def shutdown(self, how: int) -> None:
        endpoint = self._open()
        if not isinstance(how, int) or not 0 <= how <= _socket.SHUT_RDWR:
            check_socket_call("shutdown", how)
            raise error(errno.EINVAL)
        if not isinstance(endpoint, Stream):
            endpoint.feed_end()
            if endpoint.remote is None:
                raise error(errno.ENOTCONN)
        elif endpoint.state == "listening":
            endpoint.stop_listening()
            endpoint.feed_end()
        elif endpoint.state != "open":
            raise error(errno.ENOTCONN)
        else:
            if how != _socket.SHUT_WR:
                endpoint.feed_end()
            if how != _socket.SHUT_RD and not endpoint.has_sent_end:
                endpoint.has_sent_end = True
                endpoint.finish("end")

    def close(self) -> None:
        if self._descriptor >= 0:
            descriptors.close(Socket.detach(self))

    def __del__(self) -> None:
        if descriptors.table.get(getattr(self, "_descriptor", -1)) is getattr(self, "_endpoint", self):
            Socket.close(self)

    def detach(self) -> int:
        descriptor, self._descriptor = self._descriptor, -1
        return descriptor

    def fileno(self) -> int:
        return self._descriptor

    def getsockname(self) -> Any:
        return self._shown(self._open().local or (names.ANY, 0))

    def getpeername(self) -> Any:
        endpoint = self._open()
        if endpoint.remote is None and not isinstance(endpoint, PairedStream):
            raise error(errno.ENOTCONN)
        return self._shown(endpoint.remote)

    def setsockopt(self, level: int, option: int, value: Any, length: int = 0) -> None:
        if (level, option) in _REFUSED_OPTIONS:
            refuse(_REFUSED_OPTIONS[level, option])
        if not isinstance(value, int) or abs(value) >= 2**31:
            check_socket_call("setsockopt", level, option, value, *([length] if length else []))
        if isinstance(value, bytes) and len(value) < 4:
            refuse("a socket option of less than four bytes")
        self._open().options[level, option] = value

    def getsockopt(self, level: int, option: int, size: int = 0) -> Any:
        endpoint = self._open()
        if (level, option) == (SOL_SOCKET, _socket.SO_ERROR):
            code, endpoint.pending_error = endpoint.pending_error, 0
            return code
        if (level, option) == (SOL_SOCKET, _socket.SO_TYPE):
            return int(self.type)
        value = endpoint.options.get((level, option), _DEFAULT_OPTIONS.get((level, option), 0))
        return value if isinstance(value, bytes) else bytes(size) if size else int(value)

    def settimeout(self, seconds: float | None) -> None:
        seconds = None if seconds is None else seconds_of(seconds)
        if seconds is not None and not 0 <= seconds < 2**31 / 1000:
            check_socket_call("settimeout", seconds)
        self._open().is_blocking = seconds is None
        self._timeout = seconds

    def gettimeout(self) -> float | None:
        return self._timeout

    def setblocking(self, flag: bool) -> None:
        if type(flag) is not bool:
            check_socket_call("setblocking", flag)
        Socket.settimeout(self, None if flag else 0)

    def getblocking(self) -> bool:
        return self._timeout != 0

    def _open(self) -> Endpoint:
        if self._descriptor < 0:
            raise error(errno.EBADF)
        return self._endpoint

    def _stream(self) -> Stream:
        endpoint = self._open()
        if not isinstance(endpoint, Stream):
            raise error(errno.EOPNOTSUPP)
        return endpoint

    def _is_non_blocking(self) -> bool:
        """`fcntl` and `os.set_blocking` change the descriptor, but not the timeout."""
        return self._timeout == 0 or (self._timeout is None and not self._endpoint.is_blocking)

    def _await(self, holds: Callable[[], object], flags: int = 0) -> None:
        if holds():
            return
        if self._is_non_blocking() or flags & MSG_DONTWAIT:
            kernel.polled()
            raise error(errno.EAGAIN)
        if not kernel.wait(holds, [self._endpoint.waiters], self._timeout):
            raise _socket.timeout("timed out")

    def _receive(self, size: int, flags: int) -> bytes:
        stream = self._stream()
        if stream.state in ("new", "listening"):
            raise error(errno.ENOTCONN)
        wanted = size if flags & _socket.MSG_WAITALL and self._timeout is None else min(size, 1)
        self._await(lambda: len(stream.unread) >= wanted or stream.is_at_end, flags)
        if not stream.unread:
            stream.raise_pending()
            # A loop that ignores the end of the stream spins.
            kernel.polled()
        return bytes(stream.unread[:size]) if flags & MSG_PEEK else stream.take(size)

    def _parse(self, address: Any, call: str) -> Address:
        if self._endpoint.family == AF_UNIX:
            refuse("Unix domain sockets")
        if not isinstance(address, tuple):
            raise TypeError(f"{call}(): AF_INET address must be tuple, not {address.__class__.__name__}")
        if not 2 <= len(address) <= (2 if self._endpoint.family == AF_INET else 4):
            raise TypeError("AF_INET address must be a pair (host, port)")
        port = operator.index(address[1])
        if not 0 <= port <= 65535:
            raise OverflowError(f"{call}(): port must be 0-65535.")
        found = names.address_of(address[0])
        return names.LOOPBACK if found == names.ANY and call != "bind" else found, port

    def _shown(self, address: Address | None) -> Any:
        family = self._endpoint.family
        return "" if address is None or family == AF_UNIX else names.as_seen_by(family, address)


def _bytes_of(data: Any) -> bytes:
    if isinstance(data, str):
        raise TypeError("a bytes-like object is required, not 'str'")
    return data if type(data) is bytes else memoryview(data).tobytes()


def _socketpair(family: int = AF_UNIX, type: int = SOCK_STREAM, proto: int = 0) -> tuple[Socket, Socket]:
    if type & _TYPE_MASK != SOCK_STREAM:
        refuse("a pair of datagram sockets")
    one, other = PairedStream(int(family)), PairedStream(int(family))
    one.twin, other.twin = other, one
    one.state = other.state = "open"
    return Socket(fileno=descriptors.add(one)), Socket(fileno=descriptors.add(other))


def _patch_makefile(socket: Any) -> None:
    socket.io = types.SimpleNamespace(**vars(io))
    socket.io.BufferedReader = stdio.BufferedReader
    socket.io.BufferedRWPair = stdio.with_virtual_lock(io.BufferedRWPair)


def install() -> None:
    names.install()
    endpoints.install()
    guard(Socket, _socket.socket)
    replace(
        _socket,
        socket=Socket,
        SocketType=Socket,
        socketpair=_socketpair,
        dup=lambda descriptor: descriptors.add(descriptors.get(descriptor)),
        close=descriptors.close,
    )
    when_imported("socket", _patch_makefile)
