"""The pipe to the simulator (../pythonGuest.ts). The two sides take turns, with one line of JSON each.

An *event* comes from the simulator and an *effect* goes to it. Both are lists that start with their kind.
Bytes travel as Latin-1 text.
"""
from __future__ import annotations

import contextlib
import json
import os
from typing import Any, Callable, NoReturn

from . import watchdog

_read, _write, _exit, close_real = os.read, os.write, os._exit, os.close
_set_affinity = getattr(os, "sched_setaffinity", None)
# `JSONEncoder.encode` would build this again for each message. It returns the text in parts.
_encode = getattr(json.encoder, "c_make_encoder")(
    markers=None,
    default=json.JSONEncoder().default,
    encoder=getattr(json.encoder, "encode_basestring_ascii"),
    indent=None,
    key_separator=":",
    item_separator=",",
    sort_keys=False,
    skipkeys=False,
    allow_nan=True,
)
_decode = getattr(json.JSONDecoder(), "scan_once")

# A step that never ends must not pile up its output.
EFFECTS_MAX = 1000
# As `tail` in ../pythonGuest.ts.
TAIL_CHARACTERS = 2000

# What to do for each kind of event. A handler runs between strands, so it must not wait.
handlers: dict[str, Callable[..., None]] = {}
effects: list[tuple[Any, ...]] = []
is_read = {"stdout": True, "stderr": True}
_unread_stderr = ""
_input = _output = -1


class NotInServer(OSError):
    """A library needs the simulator while the fork server imports it."""


def connect(input_descriptor: int, output_descriptor: int) -> None:
    global _input, _output
    _input, _output = input_descriptor, output_descriptor


def share_cpu(cpu: int | None) -> None:
    """Moves to the CPU that the simulator holds (../../affinity.ts). Later threads inherit it."""
    if cpu is not None and _set_affinity is not None:
        with contextlib.suppress(OSError):
            _set_affinity(0, [cpu])


def is_connected() -> bool:
    """False in the fork server."""
    return _input >= 0


def emit(*effect: Any) -> None:
    effects.append(effect)
    if len(effects) > EFFECTS_MAX and is_connected():
        ask("flush")


def output(stream: str, text: str) -> None:
    """Of what nobody reads, only the end of stderr is ever sent, to explain an exit."""
    global _unread_stderr
    if is_read[stream]:
        emit("output", stream, text)
    elif stream == "stderr":
        _unread_stderr = (_unread_stderr + text)[-TAIL_CHARACTERS:]


def ask(*effect: Any) -> Any:
    """Emits an effect and returns its result. No virtual time passes, and no other strand runs."""
    if not is_connected():
        raise NotInServer(f"{effect[0]} is not available yet")
    effects.append(effect)
    # Ctrl-Z stops the simulator but not the guardian, so the wait for the answer must not count.
    step = watchdog.show_step(0)
    answer = _exchange("ask")
    watchdog.show_step(step)
    return answer


def end_life(*effect: Any) -> NoReturn:
    """Nothing is flushed or finalized after this effect."""
    if _unread_stderr:
        emit("output", "stderr", _unread_stderr)
    ask(*effect)
    _exit(0)


def end_step(wake_us: int | None) -> Any:
    """Returns the next step: the monotonic time, the wall clock's offset from it, and the events."""
    watchdog.disarm()
    step = _exchange(wake_us)
    # The debugger looks at the life between two steps. That must not count as one.
    while step == "inspect":
        handlers["inspect"]()
        step = _exchange(wake_us)
    watchdog.arm()
    return step


def _exchange(then: int | str | None) -> Any:
    message = f"{''.join(_encode((effects, then), 0))}\n".encode()
    effects.clear()
    while message:
        message = message[_write(_output, message):]
    line = b""
    while not line.endswith(b"\n"):
        more = _read(_input, 65536)
        if not more:
            _exit(0)
        line += more
    return _decode(line.decode(), 0)[0]
