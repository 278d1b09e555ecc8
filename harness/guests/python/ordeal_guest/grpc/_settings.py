"""The targets and options that channels and servers are given."""
from __future__ import annotations

import math
from collections.abc import Iterable
from typing import Any, Optional

from ..refusals import refuse

GivenOptions = Optional[Iterable[tuple[str, Any]]]

# These change which calls succeed. Other unknown options are ignored, as by grpcio.
_NOT_SIMULATED = (
    "grpc.service_config",
    "grpc.max_concurrent_streams",
    "grpc.max_connection_age_ms",
    "grpc.max_connection_idle_ms",
    "grpc.http_proxy",
)


class Options:
    """Times are in seconds. The defaults are those of grpcio."""

    def __init__(self, given: GivenOptions) -> None:
        values = dict(given or ())
        for name in _NOT_SIMULATED:
            if name in values:
                refuse(f"the gRPC option {name}")

        def number(name: str, default: float) -> float:
            value = values.get(f"grpc.{name}")
            return default if not isinstance(value, int) else math.inf if value < 0 else value

        self.key = repr(sorted(values.items()))
        self.is_shared = not values.get("grpc.use_local_subchannel_pool")
        self.first_backoff = max(100, number("initial_reconnect_backoff_ms", 1000)) / 1000
        self.longest_backoff = max(100, number("max_reconnect_backoff_ms", 120_000)) / 1000
        # Despite its name, this option is the time that an attempt to connect may take.
        self.connect_timeout = max(100, number("min_reconnect_backoff_ms", 20_000)) / 1000
        self.keepalive = max(1, number("keepalive_time_ms", math.inf)) / 1000
        self.keepalive_timeout = number("keepalive_timeout_ms", 20_000) / 1000
        self.pings_when_idle = bool(values.get("grpc.keepalive_permit_without_calls"))
        self.receive_limit = number("max_receive_message_length", 4 * 1024 * 1024)
        self.send_limit = number("max_send_message_length", math.inf)


def authority_of(target: str) -> str:
    """A target without its scheme."""
    scheme, _, rest = target.partition(":")
    if scheme in ("unix", "unix-abstract", "vsock", "xds"):
        refuse(f"gRPC targets that start with {scheme}:")
    if scheme in ("ipv4", "ipv6") and "," in rest:
        refuse("gRPC targets with several addresses")
    return rest.rpartition("/")[2] if scheme in ("dns", "ipv4", "ipv6") and not rest.isdigit() else target


def address_of(authority: str) -> tuple[str, int]:
    """Simulated machines have only IPv4. Raises ValueError."""
    has_port = ":" in authority and not authority.endswith("]")
    host, _, port = authority.rpartition(":") if has_port else (authority, "", "443")
    if not host or not 0 <= int(port) < 65_536:
        raise ValueError(authority)
    return {"[::]": "0.0.0.0", "[::0]": "0.0.0.0", "[::1]": "127.0.0.1"}.get(host, host), int(port)
