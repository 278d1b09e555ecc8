"""Host names and addresses. The simulated network has only IPv4, and no DNS server."""
from __future__ import annotations

import _socket
import os
import platform
from typing import Any

from . import host
from .patching import replace
from .refusals import refuse

ANY, LOOPBACK = "0.0.0.0", "127.0.0.1"
_WITHOUT_LOOK_UP = {"": ANY, ANY: ANY, "::": ANY, "localhost": LOOPBACK, LOOPBACK: LOOPBACK, "::1": LOOPBACK}

hostname = "localhost"
_known = {**_WITHOUT_LOOK_UP, "<broadcast>": "255.255.255.255"}


def address_of(name: str | bytes) -> str:
    text = name.decode() if isinstance(name, bytes) else name
    if not isinstance(text, str):
        raise TypeError(f"str, bytes or bytearray expected, not {type(name).__name__}")
    if text not in _known:
        address = host.ask("lookUp", text.removeprefix("::ffff:"))
        if address is None:
            raise _socket.gaierror(_socket.EAI_NONAME, "Name or service not known")
        _known[text] = address
    return _known[text]


def own_address() -> str:
    return address_of(hostname)


def as_seen_by(family: int, address: tuple[str, int]) -> tuple[Any, ...]:
    """An address in the form that a socket of this family reports."""
    if family != _socket.AF_INET6:
        return address
    return {ANY: "::", LOOPBACK: "::1"}.get(address[0], f"::ffff:{address[0]}"), address[1], 0, 0


def _port_of(service: str | bytes | int | None) -> int:
    if not isinstance(service, (str, bytes, int, type(None))):
        raise OSError("Int or String expected")
    text = service.decode() if isinstance(service, bytes) else service
    if isinstance(text, int) and (isinstance(text, bool) or not 0 <= text <= 0xFFFF):
        refuse(f"getaddrinfo with the port {text}")
    if isinstance(text, str) and text and not text.isdigit():
        try:
            return _socket.getservbyname(text)
        except OSError:
            raise _socket.gaierror(_socket.EAI_SERVICE, "Servname not supported for ai_socktype") from None
    return int(text or 0)


def _getaddrinfo(host: Any, port: Any, family: int = 0, type: int = 0, proto: int = 0, flags: int = 0) -> Any:
    name = host.decode() if isinstance(host, bytes) else host
    address = address_of(name) if name is not None else ANY if flags & _socket.AI_PASSIVE else LOOPBACK
    family = family or (_socket.AF_INET6 if ":" in (name or "") else _socket.AF_INET)
    kinds = [(_socket.SOCK_STREAM, _socket.IPPROTO_TCP), (_socket.SOCK_DGRAM, _socket.IPPROTO_UDP)]
    place = as_seen_by(family, (address, _port_of(port)))
    return [(family, kind, its, "", place) for kind, its in kinds if type in (0, kind) and proto in (0, its)]


def _gethostbyaddr(name: str) -> tuple[str, list[str], list[str]]:
    address = address_of(name)
    return "localhost" if address == LOOPBACK else name, [], [address]


def start(name: str) -> None:
    """At the start of a life."""
    global hostname
    hostname = name
    replace(platform, _uname_cache=None)


def install() -> None:
    system, _, *details = os.uname()
    replace(os, uname=lambda: os.uname_result((system, hostname, *details)))
    replace(
        _socket,
        getaddrinfo=_getaddrinfo,
        gethostbyname=address_of,
        gethostbyname_ex=lambda name: (name, [], [address_of(name)]),
        gethostbyaddr=_gethostbyaddr,
        gethostname=lambda: hostname,
        getnameinfo=lambda address, flags: (address[0], str(address[1])),
    )
