"""In a run that is recorded, names the program's lines behind each message (../../source/README.md).

Nothing here keeps a frame or an object of the program: a socket would close later, and change the run.
"""
from __future__ import annotations

import ast
import contextlib
import contextvars
import functools
import itertools
import sys
import traceback
from types import CodeType, FrameType
from typing import Any, Callable, Iterable, Iterator, Tuple

from . import host, kernel, patching, statements
from .patching import replace, when_imported

Frame = Tuple[str, int, str]
# The time, and how many statements this life has run.
Moment = Tuple[int, int]

FRAMES_MAX = 10
# As `turnLinesMax` in harness/contract/source.ts.
TURN_LINES_MAX = 300
# Beyond these functions of asyncio and socketserver, a stack only says who started the server.
_SERVER_LOOPS = "_run_once", "_handle_request_noblock"
# `http.server` calls these for every response.
_LOGGERS = "log_message", "log_request"
# `inspect.CO_OPTIMIZED`, which modules and class bodies lack.
_IS_FUNCTION = 1

is_on = False
_has_messages_on_stdout = False
_statement_count = 0
_trail_numbers = itertools.count()
# By the number of a trail: the statements that it has run in this step, in the order in which each first ran,
# with its caller.
_turns: dict[int, dict[tuple[CodeType, int], list[Frame]]] = {}
# The debugger's: what to call with the frame, before the statement of this moment runs.
stops: dict[Moment, Callable[[FrameType], None]] = {}


class _Trail:
    """What one thread, task or job of a pool has run."""

    def __init__(self, started_by: list[Frame]) -> None:
        self.number = next(_trail_numbers)
        self.started_by = started_by
        # The calls behind the next write, if another thread made them.
        self.delegated: list[Frame] = []
        self.clear()

    def clear(self) -> None:
        # The line of each function's last statement, the latest last.
        self.lines: dict[CodeType, int] = {}
        # When each of those ran.
        self.moments: dict[CodeType, Moment] = {}
        self.gaps = statements.gaps()
        # Once it has responded: when, and from which functions.
        self.responded_us: int | None = None
        self.responders: list[CodeType] = []

    def ran(self, code: CodeType, line: int, moment: Moment) -> None:
        has_moved_on = self.responded_us is not None and code not in self.responders
        if has_moved_on or self.gaps != statements.gaps():
            self.clear()
        self.lines.pop(code, None)
        self.lines[code], self.moments[code] = line, moment

    def respond(self, responders: list[CodeType]) -> list[Frame]:
        """Returns where the other functions ended. One response may take several writes."""
        is_another = not responders and self.responded_us not in (None, kernel.now_us)
        if is_another or self.gaps != statements.gaps():
            self.clear()
        self.responded_us, self.responders = kernel.now_us, responders
        return frames_of(one for one in reversed(self.lines.items()) if one[0] not in responders)

    def last_of_handler(self) -> Moment | None:
        """The statement behind the response. A file that only sends what another made is a framework."""
        senders = {code.co_filename for code in self.responders}
        makers = [code for code in reversed(self.lines) if code.co_filename not in senders]
        return next((self.moments[code] for code in makers + self.responders if code in self.moments), None)


_trails: contextvars.ContextVar[_Trail] = contextvars.ContextVar("trail")
# For each line of an assignment that other threads may see, its first line.
_assignments: dict[tuple[str, int], tuple[str, int]] = {}
# For each strand that is interrupted, the lines that others have run since.
_run_meanwhile: dict[int, set[tuple[str, int]]] = {}


def learn_assignments(tree: ast.Module, path: str) -> None:
    for one in statements.shared_assignments_in(tree):
        for line in range(one.lineno, (one.end_lineno or one.lineno) + 1):
            _assignments[path, line] = path, one.lineno


def start(has_messages_on_stdout: bool) -> None:
    global is_on, _has_messages_on_stdout
    is_on, _has_messages_on_stdout = True, has_messages_on_stdout
    statements.watch(_on_statement)
    kernel.before_step_ends.append(_note_turns)
    when_imported("asyncio", _follow_tasks)
    when_imported("concurrent.futures.thread", _follow_jobs)


def calls() -> list[Frame]:
    """The program's calls in progress, and then those that started this thread or task."""
    if not is_on:
        return []
    return list(dict.fromkeys(frames_of(_stack()) + _trail().started_by))[:FRAMES_MAX]


def delegate(frames: list[Frame]) -> None:
    """This thread's next write is on behalf of these calls."""
    if is_on:
        _trail().delegated = _trail().delegated or frames


def forget() -> None:
    """This thread waits for a new connection, so what it ran before is no part of its next response."""
    if is_on:
        _trail().clear()


def note_request() -> None:
    """Precedes a connection, and each write to it."""
    if is_on:
        trail = _trail()
        host.emit("note", ["site", trail.delegated or calls(), []])
        trail.delegated = []


def note_response() -> None:
    """Precedes a write that may be a response. A framework makes it after the handler has returned."""
    if is_on:
        responders = [code for code, _ in _stack()]
        host.emit("note", ["site", calls() if responders else [], _trail().respond(responders)])
        host.emit("note", ["handler", _trail().last_of_handler()])


def _note_turns() -> None:
    for number, callers in _turns.items():
        for caller, places in itertools.groupby(itertools.islice(callers, TURN_LINES_MAX), callers.get):
            host.emit("note", ["turn", number, frames_of(places, TURN_LINES_MAX), caller])
    _turns.clear()


def note_output(stream: str) -> None:
    if _has_messages_on_stdout and stream == "stdout":
        note_response()


@contextlib.contextmanager
def interruption() -> Iterator[None]:
    """Surrounds a pre-emption. Notes its place, and then what other threads ran during it."""
    frames = frames_of(_stack()) if is_on else []
    if not frames:
        yield
        return
    thread, line = kernel.current.ident, frames[0][:2]
    host.emit("note", ["interrupted", thread, frames])
    others = _run_meanwhile[thread] = set()
    try:
        yield
    finally:
        _run_meanwhile.pop(thread, None)
    if others:
        is_same = any(_assignments.get(frame[:2]) in others for frame in frames)
        host.emit("note", ["meanwhile", thread, "same-assignment" if is_same else "other-lines"])
    _note_running(_assignments.get(line, line))


def _note_running(line: tuple[str, int]) -> None:
    for lines in _run_meanwhile.values():
        lines.add(line)


def started_here(run: Callable[[], object]) -> Callable[[], object]:
    """Wraps the body of a new thread."""
    if not is_on:
        return run
    return functools.partial(_run_on, _new_trail(), run)


def frames_of(places: Iterable[tuple[CodeType, int]], count_max: int = FRAMES_MAX) -> list[Frame]:
    return [
        (code.co_filename, line, "" if code.co_name.startswith("<") else code.co_name)
        for code, line in places
        if line and _is_written(code.co_filename)
    ][:count_max]


@functools.lru_cache(maxsize=None)
def _is_written(path: str) -> bool:
    return patching.is_own_file(path) and not statements.is_generated(path)


def _stack(innermost: FrameType | None = None) -> list[tuple[CodeType, int]]:
    places = []
    for frame, line in traceback.walk_stack(innermost or sys._getframe(1)):
        code = frame.f_code
        if _is_written(code.co_filename):
            places.append((code, line))
        elif code.co_name in _SERVER_LOOPS:
            break
    return places


def _trail() -> _Trail:
    if _trails.get(None) is None:
        _trails.set(_Trail([]))
    return _trails.get()


def _new_trail() -> _Trail:
    """The top level starts everything, so it is left out."""
    return _Trail([(path, line, name) for path, line, name in calls() if name])


def _caller_of(frame: FrameType) -> list[Frame]:
    """The program's function that called this one, or else started its thread or task. Empty if none did."""
    return [one for one in frames_of(_stack(frame)[1:]) + _trail().started_by if one[2]][:1]


def _on_statement(frame: FrameType) -> None:
    global _statement_count
    if kernel.is_frozen:
        return
    _statement_count += 1
    code, moment = frame.f_code, (kernel.now_us, _statement_count)
    if moment in stops:
        stops.pop(moment)(frame)
    if _run_meanwhile:
        _note_running((code.co_filename, frame.f_lineno))
    if code.co_name in _LOGGERS:
        return
    trail = _trail()
    if code.co_flags & _IS_FUNCTION or code.co_name == "<module>":
        callers = _turns.setdefault(trail.number, {})
        if (code, frame.f_lineno) not in callers:
            callers[code, frame.f_lineno] = _caller_of(frame)
    if code.co_flags & _IS_FUNCTION and not code.co_name.endswith("__"):
        trail.ran(code, frame.f_lineno, moment)


def _run_on(trail: _Trail, run: Callable[..., Any], /, *args: object, **options: object) -> Any:
    token = _trails.set(trail)
    try:
        return run(*args, **options)
    finally:
        _trails.reset(token)


def _follow_tasks(asyncio: Any) -> None:
    real = asyncio.BaseEventLoop.create_task

    def create_task(*args: object, **options: object) -> Any:
        # Starlette's middleware runs the handler in a task of anyio, and responds from the task before it.
        creator: FrameType | None = sys._getframe(1)
        while creator is not None and _package_of(creator) == "asyncio":
            creator = creator.f_back
        continues = creator is not None and _package_of(creator) == "anyio"
        return _run_on(_trail() if continues else _new_trail(), real, *args, **options)

    replace(asyncio.BaseEventLoop, create_task=create_task)


def _package_of(frame: FrameType) -> str:
    return str(frame.f_globals.get("__name__")).partition(".")[0]


def _follow_jobs(module: Any) -> None:
    real = module.ThreadPoolExecutor.submit

    def submit(pool: object, job: object, /, *args: object, **options: object) -> Any:
        return real(pool, _run_on, _new_trail(), job, *args, **options)

    replace(module.ThreadPoolExecutor, submit=submit)
