"""Places in the program's own code, for messages."""
from __future__ import annotations

import builtins
import os
import sys
import traceback
from types import TracebackType
from typing import Any, cast

from . import patching

FRAMES_SHOWN = 6


def shown_path(path: str) -> str:
    for folder in patching.own_folders:
        path = path.removeprefix(folder)
    return path


def current_place() -> str:
    """Such as " (at node.py:12)". Empty if the program has no frame on this stack."""
    for frame, line in traceback.walk_stack(sys._getframe()):
        if patching.is_own_file(frame.f_code.co_filename):
            return f" (at {shown_path(frame.f_code.co_filename)}:{line})"
    return ""


def without_guest_frames(frames: TracebackType | None) -> TracebackType | None:
    while frames is not None and frames.tb_frame.f_code.co_filename.startswith(os.path.dirname(__file__)):
        frames = frames.tb_next
    return frames


def describe(error: BaseException) -> str:
    """The error and the program's frames, the innermost first. A group is described by its first member."""
    stack = list(traceback.extract_tb(error.__traceback__))
    # Python has groups since 3.11.
    while isinstance(error, getattr(builtins, "BaseExceptionGroup", ())):
        error = cast(Any, error).exceptions[0]
        stack += traceback.extract_tb(error.__traceback__)
    frames = [one for one in stack if patching.is_own_file(one.filename)]
    places = [f"  at {shown_path(one.filename)}:{one.lineno} in {one.name}: {one.line}" for one in frames]
    if isinstance(error, SyntaxError):
        places.append(f"  at {shown_path(error.filename or '')}:{error.lineno}")
    lines = traceback.format_exception_only(type(error), error)
    summary = next(line for line in lines if not line.startswith(" ")).rstrip()
    return "\n".join([summary, *places[::-1][:FRAMES_SHOWN]])
