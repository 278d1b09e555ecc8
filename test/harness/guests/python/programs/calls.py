"""Makes each call of a table with each awkward value in each place, and prints the outcomes, one a line.

Whatever the value, a call reaches only this program's own files and sockets.
"""
import _thread
import contextlib
import datetime
import fcntl
import os
import queue
import select
import signal
import socket
import sys
import tempfile
import threading
import time
from decimal import Decimal
from typing import Any, Callable, Iterator, NamedTuple

HOST = "127.0.0.1"
AWKWARD: list[Any] = [
    *(None, True, False, 0, 2, -1, -2, 0.001, -0.5, 2.0, float("nan"), float("inf")),
    *(2**31, 2**63, 10**30, Decimal("0.001"), "", "2", b"2", (), [], len),
]


class Varied(NamedTuple):
    usual: Any
    values: list[Any] = AWKWARD


def besides(*left_out: Any) -> list[Any]:
    return [one for one in AWKWARD if repr(one) not in map(repr, left_out)]


# For a wait that nothing ends.
BRIEF = Varied(0.001, besides(None, True, 2, -1, 2.0, 2**31))
# A port, a name or a descriptor could belong to someone else.
OWN_PORT = object()
PORT = Varied(OWN_PORT, [*besides(True, False, 0, 2), 65536])
NAME = Varied(HOST, besides("", "2", b"2"))
DESCRIPTORS = besides(True, False, 0, 2, None)
SIZE = Varied(2, besides(2**31))
# The others are flags with meanings of their own.
FLAGS = Varied(0, besides(True, -1, -2))


@contextlib.contextmanager
def connection() -> Iterator[socket.socket]:
    """A socket that has something to read."""
    with socket.create_server((HOST, 0)) as server, socket.create_connection(server.getsockname()) as near:
        with server.accept()[0] as far:
            far.sendall(b"abcd")
            near.recv(4, socket.MSG_PEEK)
            yield near


def on_connection(use: Callable[..., Any]) -> Callable[..., Any]:
    def call(*args: Any) -> Any:
        with connection() as near:
            return use(near, *args)

    return call


def method(name: str) -> Callable[..., Any]:
    return on_connection(lambda near, *args: getattr(near, name)(*args))


def addressed(kind: int, use: Callable[..., Any]) -> Callable[..., Any]:
    def call(host: Any, port: Any) -> Any:
        with socket.socket(type=kind) as receiver, socket.socket(type=kind) as one:
            receiver.bind((HOST, 0))
            if kind == socket.SOCK_STREAM:
                receiver.listen()
            return use(one, (host, receiver.getsockname()[1] if port is OWN_PORT else port))

    return call


def unbound(name: str) -> Callable[..., Any]:
    def call(*args: Any) -> Any:
        with socket.socket() as one:
            if name == "listen":
                one.bind((HOST, 0))
            return getattr(one, name)(*args)

    return call


def polled(create: Callable[[], Any]) -> Callable[..., Any]:
    def use(near: socket.socket, mask: Any, *args: Any) -> int:
        poller = create()
        poller.register(near, mask)
        return len(poller.poll(*args))

    return on_connection(use)


def on_pipe(use: Callable[..., Any]) -> Callable[..., Any]:
    def call(*args: Any) -> Any:
        ends = os.pipe()
        try:
            os.write(ends[1], b"abcd")
            return use(*ends, *args)
        finally:
            for end in ends:
                os.close(end)

    return call


def on_file(use: Callable[..., Any]) -> Callable[..., Any]:
    def call(*args: Any) -> Any:
        with tempfile.TemporaryFile() as file:
            return use(file, *args)

    return call


def held(lock: Any) -> Any:
    lock.acquire()
    return lock


def join(timeout: Any) -> None:
    end = threading.Event()
    thread = threading.Thread(target=end.wait)
    thread.start()
    try:
        thread.join(timeout)
    finally:
        end.set()
        thread.join()


def alarm(set_it: Callable[..., Any]) -> Callable[..., Any]:
    def call(*args: Any) -> Any:
        signal.signal(signal.SIGALRM, signal.SIG_IGN)
        set_it(*args)
        signal.alarm(0)

    return call


def type_of(function: Callable[..., Any]) -> Callable[..., Any]:
    return lambda *args: type(function(*args)).__name__


TCP, UDP = socket.SOCK_STREAM, socket.SOCK_DGRAM
READABLE = Varied(select.POLLIN, besides(False, 0, 2, 2**31, 2**63))
CALLS: dict[str, tuple[Any, ...]] = {
    "sleep": (time.sleep, BRIEF._replace(values=[*BRIEF.values, None, -1])),
    **{name: (type_of(vars(time)[name]), Varied(0)) for name in ("gmtime", "localtime", "ctime", "asctime")},
    "clock_gettime": (type_of(time.clock_gettime), Varied(0, [*besides(-1, -2), 99])),
    "strftime": (type_of(time.strftime), Varied("%Y"), Varied(time.gmtime(0))),
    "datetime.now": (type_of(datetime.datetime.now), Varied(None)),
    "alarm": (alarm(signal.alarm), Varied(1)),
    "setitimer": (alarm(signal.setitimer), Varied(0, besides(True, 2)), Varied(1), Varied(0)),
    "signal": (type_of(signal.signal), Varied(signal.SIGUSR1, besides(True, 2)), Varied(signal.SIG_IGN)),
    "getsignal": (type_of(signal.getsignal), Varied(signal.SIGUSR2, besides(True, 2))),
    "urandom": (lambda size: len(os.urandom(size)), SIZE),
    "Lock": (lambda *args: threading.Lock().acquire(*args), Varied(True), Varied(-1)),
    "held Lock": (lambda timeout: held(threading.Lock()).acquire(True, timeout), BRIEF),
    "RLock": (lambda *args: threading.RLock().acquire(*args), Varied(True), Varied(-1)),
    "own RLock": (lambda *args: held(threading.RLock()).acquire(*args), Varied(True), Varied(-1)),
    "Event": (lambda timeout: threading.Event().wait(timeout), BRIEF),
    "SimpleQueue": (lambda timeout: queue.SimpleQueue().get(True, timeout), BRIEF),
    "join": (join, BRIEF),
    "thread": (type_of(_thread.start_new_thread), Varied(int, besides(len)), Varied(()), Varied({})),
    "socket": (lambda *args: socket.socket(*args).close(), Varied(2, besides(True)), Varied(TCP)),
    "settimeout": (on_connection(lambda near, time: (near.settimeout(time), near.gettimeout())), Varied(1)),
    "setblocking": (method("setblocking"), Varied(True)),
    "listen": (unbound("listen"), Varied(1)),
    "bind": (lambda *address: unbound("bind")(address), NAME, PORT._replace(usual=0)),
    "bind to": (unbound("bind"), Varied((HOST, 0), [*AWKWARD, (HOST,), (HOST, 0, 0), [HOST, 0]])),
    "connect": (addressed(TCP, socket.socket.connect), NAME, PORT),
    "connect_ex": (addressed(TCP, socket.socket.connect_ex), NAME, PORT),
    "sendto": (addressed(UDP, lambda one, address: one.sendto(b"ab", address)), NAME, PORT),
    **{name: (method(name), Varied(b"ab"), FLAGS) for name in ("send", "sendall")},
    **{name: (method(name), SIZE, FLAGS) for name in ("recv", "recvfrom")},
    "recv_into": (method("recv_into"), Varied(bytearray(3)), Varied(2, [*AWKWARD, 4]), FLAGS),
    "shutdown": (method("shutdown"), Varied(socket.SHUT_WR)),
    "setsockopt": (method("setsockopt"), socket.SOL_SOCKET, socket.SO_REUSEADDR, Varied(1)),
    "getaddrinfo": (lambda port: socket.getaddrinfo(HOST, port, socket.AF_INET, TCP)[0][4], Varied(80)),
    "gethostbyname": (socket.gethostbyname, NAME),
    "select": (on_connection(lambda near, time: len(select.select([near], [], [], time)[0])), Varied(0)),
    "select of": (lambda file: select.select([file], [], [], 0), Varied(-1, DESCRIPTORS)),
    "poll": (polled(select.poll), READABLE, Varied(0)),
    "read": (on_pipe(lambda reader, _, size: os.read(reader, size)), SIZE),
    "write": (on_pipe(lambda _, writer, data: os.write(writer, data)), Varied(b"ab")),
    "close": (os.close, Varied(-1, DESCRIPTORS)),
    "fsync": (os.fsync, Varied(-1, [*DESCRIPTORS, None])),
    "flock": (on_file(fcntl.flock), Varied(fcntl.LOCK_EX)),
    "listdir": (type_of(os.listdir), Varied(".", DESCRIPTORS)),
    "scandir": (lambda path: os.scandir(path).close(), Varied(".", DESCRIPTORS)),
}
if hasattr(select, "epoll"):
    CALLS["epoll"] = polled(select.epoll), select.POLLIN, Varied(0), Varied(1, besides(2**31))


class Refused(Exception):
    """Lets a refusal end only its own call."""


def go_on_after_refusals(host: Any) -> None:
    end_life = host.end_life

    def end(kind: str, *details: Any) -> None:
        if kind == "unsupported":
            raise Refused()
        end_life(kind, *details)

    host.end_life = end


def outcome_of(function: Callable[..., Any], args: list[Any]) -> str:
    try:
        return repr(function(*args))
    except Exception as error:
        return f"{type(error).__name__} {getattr(error, 'errno', '')}"


if "ordeal_guest.host" in sys.modules:
    go_on_after_refusals(sys.modules["ordeal_guest.host"])
for name, (function, *places) in CALLS.items():
    usual = [place.usual if isinstance(place, Varied) else place for place in places]
    print(f"{name} usual -> {outcome_of(function, usual)}")
    for at, place in enumerate(places):
        for value in place.values if isinstance(place, Varied) else ():
            print(f"{name} {at}={value!r} -> {outcome_of(function, [*usual[:at], value, *usual[at + 1:]])}")
print("done")
