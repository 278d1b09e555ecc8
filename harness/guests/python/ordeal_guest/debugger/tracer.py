"""Decides when to stop. bdb's own tracing knows one thread, and would step into the simulator."""
from __future__ import annotations

import builtins
import contextlib
import dis
import inspect
import sys
import traceback
from types import FrameType
from typing import Any, Iterator

from .. import breakpoints, host, kernel, sites, tracebacks, uncaught, watchdog
from . import console, stacks
from .prompt import Goal, Prompt

LINES_PER_CPU_CHECK = 1000

_CAN_YIELD = inspect.CO_GENERATOR | inspect.CO_COROUTINE | inspect.CO_ASYNC_GENERATOR


class Tracer:
    def __init__(self) -> None:
        self._prompt = Prompt()
        self._lines = 0
        # Whether the last event in the goal's frame was an exception.
        self._is_raising = False
        # The variables and the file of the program's module that ran last.
        self._module: tuple[dict[str, Any], str] = {}, "<program>"

    def start(self) -> None:
        self._prompt.load()
        breakpoints.listeners.append(self._on_breakpoint_call)
        uncaught.listeners.append(self._on_uncaught)
        host.handlers["inspect"] = self._on_inspect
        moment = host.ask("pdbFailingHandler")
        if moment is not None:
            sites.stops[moment[0], moment[1]] = self._on_failing_handler
        vars(builtins)["ordeal_time"] = _report_seconds
        kernel.before_strand_runs.append(self._follow_strand)
        self._follow_strand()

    def _follow_strand(self) -> None:
        stacks.note_strand()
        sys.settrace(self._on_call)

    def _on_call(self, frame: FrameType, event: str, argument: Any) -> Any:
        path = frame.f_code.co_filename
        return self._on_event if stacks.is_own_file(path) or path in self._prompt.breaks else None

    def _on_event(self, frame: FrameType, event: str, argument: Any) -> Any:
        if kernel.is_frozen:
            return self._on_event
        # Before 3.13 this is a copy. Unless it is refreshed, it keeps alive what the program has dropped.
        frame.f_locals
        goal = self._prompt.goal
        is_stepped = goal is not None and goal.frame is frame
        if event == "line":
            self._is_raising &= not is_stepped
            self._on_line(frame)
        elif event == "exception" and is_stepped:
            self._on_exception(frame, argument[1])
        elif event == "return" and (_has_returned(frame) or (is_stepped and self._is_raising)):
            if is_stepped:
                self._on_return(frame, argument)
            self._prompt.displaying.pop(frame, None)
        return self._on_event

    def _on_line(self, frame: FrameType) -> None:
        prompt, code = self._prompt, frame.f_code
        if stacks.is_own(frame):
            self._module = frame.f_globals, code.co_filename
        self._lines += 1
        if self._lines % LINES_PER_CPU_CHECK == 0 and (seconds := watchdog.exceeded_seconds()):
            host.emit("pdbBusy", seconds)
            prompt.goal = Goal(frame)
        is_at_goal = prompt.goal is not None and _is_at(prompt.goal, frame)
        lines = prompt.breaks.get(code.co_filename, ())
        if is_at_goal or frame.f_lineno in lines or code.co_firstlineno in lines:
            with self._in_control():
                if is_at_goal or prompt.break_here(frame):
                    self._stop_in(frame, is_at_breakpoint=not is_at_goal)

    def _on_exception(self, frame: FrameType, error: BaseException) -> None:
        # These end every `await` and many loops.
        if isinstance(error, (StopIteration, StopAsyncIteration)):
            return
        self._is_raising = True
        with self._in_control():
            self._prompt.message(traceback.format_exception_only(type(error), error)[-1].strip())
            self._stop_in(frame)

    def _on_return(self, frame: FrameType, value: object) -> None:
        prompt = self._prompt
        self._is_raising = False
        with self._in_control():
            frame.f_locals["__return__"] = value
            prompt.message("--Return--")
            self._stop_in(frame)
            frame.f_globals.pop("__return__", None)
            if prompt.goal is not None and prompt.goal.frame is frame:
                caller = frame.f_back
                # A framework may never return to the program's frame that started it.
                prompt.goal = prompt.goal._replace(frame=caller if caller and stacks.is_own(caller) else None)

    def _on_breakpoint_call(self, frame: FrameType) -> None:
        if not kernel.is_frozen:
            self._prompt.goal = Goal(frame)
            frame.f_trace = self._on_event

    def _on_uncaught(self, error: BaseException, is_fatal: bool) -> None:
        stack = stacks.without_guest(traceback.walk_tb(error.__traceback__))
        if stack and not kernel.is_frozen:
            with self._in_control():
                host.emit("pdbUncaught", tracebacks.describe(error), is_fatal)
                self._stop_outside(stack)

    def _on_failing_handler(self, frame: FrameType) -> None:
        with self._in_control():
            host.emit("pdbAtFailingHandler")
            self._stop_in(frame)

    def _on_inspect(self) -> None:
        """Every thread waits. Shows one that is in the module that ran last, or else that module."""
        variables, path = self._module
        with self._in_control():
            for _, stack in stacks.named():
                frame, _line = stack[stacks.focus_of(stack)]
                if frame.f_globals is variables:
                    return self._stop_outside(stack)
            self._stop_outside(stacks.of_module(variables, path))

    def _stop_in(self, frame: FrameType, is_at_breakpoint: bool = False) -> None:
        stepped = self._prompt.goal and self._prompt.goal.frame
        if is_at_breakpoint and stepped and not _is_within(frame, stepped):
            host.emit("pdbOtherThread")
        stack = stacks.ending_at(frame)
        self._prompt.stop(stack, len(stack) - 1, is_at_breakpoint)

    def _stop_outside(self, stack: stacks.Stack) -> None:
        """These frames may never run again, so a step from them leads to the program's next line."""
        self._prompt.stop(stack, stacks.focus_of(stack))
        goal = self._prompt.goal
        if goal is not None and any(frame is goal.frame for frame, _ in stack):
            self._prompt.goal = Goal(None)

    @contextlib.contextmanager
    def _in_control(self) -> Iterator[None]:
        with console.apart_from_run():
            yield
        self._prompt.save()
        goal = self._prompt.goal
        if goal is not None and goal.frame is not None:
            goal.frame.f_trace = self._on_event


def _report_seconds() -> float:
    """The time on the report's clock, for the condition of a breakpoint."""
    return float(host.ask("pdbTime").split()[0])


def _is_at(goal: Goal, frame: FrameType) -> bool:
    if goal.frame is None:
        return stacks.is_own(frame)
    if goal.enters_calls:
        return _is_within(frame, goal.frame)
    return frame is goal.frame and frame.f_lineno >= goal.line_min


def _is_within(frame: FrameType, outer: FrameType) -> bool:
    return any(caller is outer for caller, _ in traceback.walk_stack(frame))


def _has_returned(frame: FrameType) -> bool:
    """A trace function is also told of a return at each `yield` and `await`."""
    code = frame.f_code
    return not code.co_flags & _CAN_YIELD or dis.opname[code.co_code[frame.f_lasti]].startswith("RETURN_")
