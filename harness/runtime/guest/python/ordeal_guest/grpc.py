"""Imported in the place of `grpc`, whose C core has its own sockets and threads."""
from __future__ import annotations

from typing import Any

from .libraries import refused_member

__path__: list[str] = []


def __getattr__(name: str) -> Any:
    return refused_member("grpc", name)
