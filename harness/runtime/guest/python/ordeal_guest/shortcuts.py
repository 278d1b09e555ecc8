"""Speed-ups that a program cannot observe."""
from __future__ import annotations

import contextlib
import importlib
import sys

# What a library imports only at its first use, which would be once in every life.
_IMPORTED_LATE = {
    "socket": ["encodings.idna"],
    "requests": ["netrc"],
    "asyncio": ["concurrent.futures.thread"],
    "concurrent.futures": ["concurrent.futures.thread"],
    "flask": ["werkzeug.serving", "werkzeug.debug"],
    "uvicorn": ["uvicorn.lifespan.on", "uvicorn.protocols.http.auto", "uvicorn.protocols.websockets.auto"],
}


def prepare() -> None:
    """In the fork server, after the program's libraries have been imported."""
    for library, modules in _IMPORTED_LATE.items():
        for name in modules if library in sys.modules else []:
            with contextlib.suppress(Exception):
                importlib.import_module(name)
