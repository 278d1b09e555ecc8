"""A faster `requests.get` and `requests.post`. The library's own code takes a third of a typical seed.

A plain request is written to the socket directly, with the bytes that the library would send. If the outcome
is anything but a plain response, the library handles it after all: it is given the same connection, which
replays what has happened so far. So errors, redirects, cookies and encodings are always the library's own.
"""
from __future__ import annotations

import datetime
import json
import re
import socket
import sys
from typing import Any

from . import kernel

_HOST, _PORT = r"[a-z0-9]+(?:[.-][a-z0-9]+)*", r"[1-9]\d{2,3}|[1-5]\d{4}"
_PLAIN_URL = re.compile(rf"http://({_HOST}):({_PORT})(/[\w/?=&-]*)", re.ASCII)
_STATUS_LINE = re.compile(r"HTTP/1\.[01] ([245]\d\d) ([\w ]*\w)")
_HEADER_LINE = re.compile(r"([\w-]+): (\S.*)", re.ASCII)
_PLAIN_HEADERS = {"connection", "content-length", "content-type", "date", "server"}

# The status, the reason, the headers and the body.
_Plain = tuple[int, str, dict[str, str], bytes]


class _Connection(socket.socket):
    """Remembers what it has received, and then gives that to the library."""

    seen = b""
    failure: OSError | None = None
    has_connected = False
    is_replaying = False

    def sendall(self, data: Any, flags: int = 0) -> None:
        if not self.is_replaying:
            super().sendall(data, flags)

    def recv_into(self, buffer: Any, nbytes: int = 0, flags: int = 0) -> int:
        if self.seen:
            size = min(len(self.seen), nbytes or len(buffer))
            buffer[:size], self.seen = self.seen[:size], self.seen[size:]
            return size
        if self.failure is not None:
            raise self.failure
        return super().recv_into(buffer, nbytes, flags)

    def exchange(self, address: tuple[str, int], message: bytes) -> _Plain | None:
        """None unless the response is plain."""
        try:
            self.connect(address)
            self.has_connected = True
            self.sendall(message)
            while b"\n\r\n" not in self.seen:
                if b"\n\n" in self.seen or not self._read_more():
                    return None
            head = self.seen.partition(b"\r\n\r\n")[0]
            parsed = _parse_head(head.decode("latin1"))
            while parsed is not None and len(self.seen) < len(head) + 4 + parsed[3]:
                if not self._read_more():
                    return None
        except OSError as error:
            self.failure = error
            return None
        return parsed and (*parsed[:3], self.seen[len(head) + 4:len(head) + 4 + parsed[3]])

    def _read_more(self) -> bool:
        more = self.recv(65536)
        self.seen += more
        return bool(more) and self.seen[:5] == b"HTTP/"[:len(self.seen)]


def _parse_head(head: str) -> tuple[int, str, dict[str, str], int] | None:
    """The last part is the length of the body. None unless the response is plain."""
    first, *lines = head.split("\r\n")
    status = _STATUS_LINE.fullmatch(first)
    headers = {found[1]: found[2] for found in map(_HEADER_LINE.fullmatch, lines) if found}
    by_name = {name.lower(): value for name, value in headers.items()}
    length = by_name.get("content-length", "")
    is_plain = len(by_name) == len(lines) and _PLAIN_HEADERS.issuperset(by_name) and length.isdecimal()
    if status is None or status[1] == "204" or not is_plain:
        return None
    return int(status[1]), status[2], headers, int(length)


# The connection that the library's next attempt to connect gets, by strand.
_replays: dict[int, _Connection] = {}


def install(requests: Any) -> None:
    sockets: Any = sys.modules["urllib3.util.connection"]
    real_request, real_connect = requests.api.request, sockets.create_connection
    default_headers = dict(requests.utils.default_headers())

    def create_connection(*args: Any, **options: Any) -> Any:
        connection = _replays.pop(kernel.current.ident, None)
        if connection is None:
            return real_connect(*args, **options)
        if connection.failure is not None and not connection.has_connected:
            connection.close()
            raise connection.failure
        connection.is_replaying = True
        return connection

    def request(method: Any, url: Any, **options: Any) -> Any:
        place = _PLAIN_URL.fullmatch(url) if type(url) is str else None
        body = _plain_body(method, options)
        if place is None or body is None or "//" in place[3] or place[3].endswith("?"):
            return real_request(method, url, **options)
        sent = _prepared(requests, method.upper(), url, default_headers, body)
        lines = [f"{sent.method} {place[3]} HTTP/1.1", f"Host: {place[1]}:{place[2]}"]
        lines += [f"{name}: {value}" for name, value in sent.headers.items()]
        started_us = kernel.now_us
        connection = _Connection()
        connection.settimeout(options.get("timeout"))
        plain = connection.exchange((place[1], int(place[2])), "\r\n".join([*lines, "\r\n"]).encode() + body)
        if plain is None:
            _replays[kernel.current.ident] = connection
            return real_request(method, url, **options)
        connection.close()
        return _response(requests, sent, plain, kernel.now_us - started_us)

    sockets.create_connection = create_connection
    requests.request = requests.api.request = request


def _plain_body(method: Any, options: dict[str, Any]) -> bytes | None:
    """None if the call needs the library."""
    timeout = options.get("timeout")
    others = [value for name, value in options.items() if name not in ("json", "timeout", "allow_redirects")]
    is_timeout_plain = timeout is None or (type(timeout) in (int, float) and timeout > 0)
    if method not in ("get", "post", "put") or not is_timeout_plain or any(one is not None for one in others):
        return None
    if not {"json", "timeout", "allow_redirects", "data", "params"}.issuperset(options):
        return None
    try:
        return b"" if options.get("json") is None else json.dumps(options["json"], allow_nan=False).encode()
    except (TypeError, ValueError):
        return None


def _prepared(requests: Any, method: str, url: str, headers: dict[str, str], body: bytes) -> Any:
    sent = requests.PreparedRequest()
    sent.method, sent.url, sent.body = method, url, body or None
    sent.headers = requests.structures.CaseInsensitiveDict(headers)
    if body or method != "GET":
        sent.headers["Content-Length"] = str(len(body))
    if body:
        sent.headers["Content-Type"] = "application/json"
    return sent


def _response(requests: Any, sent: Any, plain: _Plain, elapsed_us: int) -> Any:
    response = requests.Response()
    response.status_code, response.reason, headers, response._content = plain
    response.headers.update(headers)
    response.encoding = requests.utils.get_encoding_from_headers(response.headers)
    response.url, response.request, response._content_consumed = sent.url, sent, True
    response.elapsed = datetime.timedelta(microseconds=elapsed_us)
    return response
