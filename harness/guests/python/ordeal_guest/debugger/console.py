"""The user's terminal, which the simulator holds (../../pdbSession.ts)."""
from __future__ import annotations

import contextlib
import sys
from typing import Any, Iterator, NoReturn

from .. import host, kernel, watchdog


class _Console:
    def write(self, text: str) -> int:
        host.emit("pdbWrite", text)
        return len(text)

    def flush(self) -> None:
        host.ask("flush")

    def readline(self) -> str:
        line = host.ask("pdbRead")
        if line is None:
            leave()
        watchdog.restart_step()
        return f"{line}\n"


stream: Any = _Console()


def leave() -> NoReturn:
    host.end_life("pdbQuit")


@contextlib.contextmanager
def apart_from_run() -> Iterator[None]:
    """What runs in here prints to the user, takes no time, and lets no other thread run."""
    streams, reading_us = (sys.stdin, sys.stdout, sys.stderr), kernel.reading_us
    dice = kernel.dice.getstate()
    sys.stdin = sys.stdout = sys.stderr = stream
    kernel.is_frozen = True
    try:
        yield
    finally:
        kernel.is_frozen = False
        kernel.reading_us = reading_us
        kernel.dice.setstate(dice)
        sys.stdin, sys.stdout, sys.stderr = streams
