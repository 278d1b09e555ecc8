"""The stacks of the program's threads and asyncio tasks."""
from __future__ import annotations

import functools
import os
import sys
import threading
import traceback
from types import FrameType
from typing import Any, Iterable, List, Tuple

from .. import kernel, patching, uncaught

# Frames with their lines, the outermost first.
Stack = List[Tuple[FrameType, int]]

_GUEST_FOLDER = os.path.dirname(os.path.dirname(patching.__file__)) + os.sep

is_own_file = functools.lru_cache(maxsize=None)(patching.is_own_file)
# For each strand that is alive, the identifier of its real thread.
_real_idents: dict[int | None, int] = {}


def note_strand() -> None:
    """Call it in each strand, when that starts."""
    strand = kernel.current
    _real_idents[strand.ident] = kernel.real_ident()
    strand.finalizers.append(lambda: _real_idents.pop(strand.ident))


def is_own(frame: FrameType) -> bool:
    return is_own_file(frame.f_code.co_filename)


def without_guest(stack: Iterable[tuple[FrameType, int]]) -> Stack:
    return [(frame, line) for frame, line in stack if not frame.f_code.co_filename.startswith(_GUEST_FOLDER)]


def ending_at(frame: FrameType) -> Stack:
    """Leaves out the frames of the debugger, and all that it has called."""
    stack = list(traceback.walk_stack(frame))[::-1]
    ours = (at for at, (one, _) in enumerate(stack) if one.f_globals.get("__package__") == __package__)
    return without_guest(stack[:next(ours, None)])


def focus_of(stack: Stack) -> int:
    """The position of the program's innermost frame, or else of the innermost of all."""
    return max((at for at, (frame, _) in enumerate(stack) if is_own(frame)), default=len(stack) - 1)


def named() -> list[tuple[str, Stack]]:
    """The threads, and then the tasks that wait. A running task is part of its thread's stack."""
    frames = sys._current_frames()
    stacks = [
        (thread.name, ending_at(frames[_real_idents[thread.ident]]))
        for thread in threading.enumerate()
        if thread.ident in _real_idents
    ]
    # The dictionary holds this frame, and the cycle would keep all the others alive.
    frames.clear()
    stacks += [(task.get_name(), _awaited_by(task.get_coro())) for task in uncaught.unfinished_tasks()]
    return [(name, stack) for name, stack in stacks if stack]


def _awaited_by(coroutine: Any) -> Stack:
    stack = []
    while getattr(coroutine, "cr_frame", None) is not None and not coroutine.cr_running:
        stack.append((coroutine.cr_frame, coroutine.cr_frame.f_lineno))
        coroutine = coroutine.cr_await
    return without_guest(stack)


def of_module(variables: dict[str, Any], path: str) -> Stack:
    """A frame in which to look at a module, none of whose code is running."""
    frame = eval(compile("__import__('sys')._getframe()", path, "eval"), variables)
    return [(frame, 1)]
