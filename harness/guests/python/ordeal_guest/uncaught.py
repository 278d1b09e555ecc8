"""Names the exceptions that end a thread, a task or a callback, but not the node (../../source/README.md).

Nothing here keeps an exception or schedules anything: a socket would close later, and change the run.
"""
from __future__ import annotations

import sys
import traceback
import weakref
from typing import Any, Callable, Tuple

from . import failed_calls, host, kernel, sites
from .patching import replace, when_imported

# The exception's type, the program's innermost frame if it has one, the innermost line of a library, and the
# exception's message.
Description = Tuple[str, Tuple[sites.Frame, ...], str, str]

# A task or a job holds its exception for whoever asks. It counts once nobody has asked for this long.
UNASKED_US = 500_000
# A client has given up on its request.
_HANG_UPS = BrokenPipeError, ConnectionResetError, ConnectionAbortedError


class _Held:
    """The exception of a job of a pool."""

    def __init__(self, error: Exception) -> None:
        self.description = _describe(error)
        self.is_asked = False


# The debugger's. Each gets an exception, and whether it has ended the main thread.
listeners: list[Callable[[BaseException, bool], None]] = []

# Without their messages, which may differ each time.
_noted: set[tuple[object, ...]] = set()
_tasks: list[weakref.ref[Any]] = []
_held: list[_Held] = []
# Those that had failed at the previous sweep.
_failed_tasks: list[weakref.ref[Any]] = []
_held_before: list[_Held] = []
_swept_us = 0


def note(error: BaseException | None) -> None:
    """An exit or a cancellation is no error."""
    if not isinstance(error, Exception):
        return
    description = _describe(error)
    if description[:-1] not in _noted:
        tell_listeners(error, is_fatal=False)
    _emit(description)


def tell_listeners(error: BaseException, is_fatal: bool) -> None:
    for listener in listeners:
        listener(error, is_fatal)


def unfinished_tasks() -> list[Any]:
    return [reference() for reference in _tasks if _is_running(reference)]


def _note_of_handler(error: BaseException | None) -> None:
    if not isinstance(error, _HANG_UPS):
        note(error)


def _describe(error: Exception) -> Description:
    stack = list(traceback.walk_tb(error.__traceback__))[::-1]
    own = sites.frames_of((frame.f_code, line) for frame, line in stack)
    installed = [(frame, line) for frame, line in stack if "-packages/" in frame.f_code.co_filename]
    lines = [f"{frame.f_globals.get('__name__')}:{line}" for frame, line in installed[:1]]
    # `str(error)` could run the program's code.
    texts = [one for one in error.args if type(one) is str]
    return type(error).__name__, tuple(own[:1]), "".join(lines), "".join(texts[:1]).partition("\n")[0][:400]


def _emit(description: Description) -> None:
    if description[:-1] not in _noted:
        _noted.add(description[:-1])
        host.emit("note", ["uncaught", *description])


def _sweep() -> None:
    global _swept_us
    if kernel.now_us < _swept_us + UNASKED_US:
        return
    _swept_us = kernel.now_us
    for held in _held_before:
        if not held.is_asked:
            _emit(held.description)
    _held_before[:] = _held
    _held.clear()
    for reference in filter(_has_failed_unasked, _failed_tasks):
        note(getattr(reference(), "_exception", None))
    _failed_tasks[:] = filter(_has_failed_unasked, _tasks)
    _tasks[:] = filter(_is_running, _tasks)


def _has_failed_unasked(reference: weakref.ref[Any]) -> bool:
    return bool(getattr(reference(), "_log_traceback", False))


def _is_running(reference: weakref.ref[Any]) -> bool:
    task = reference()
    return task is not None and not task.done()


def _watch_loops(module: Any) -> None:
    """asyncio reports a task only once it is collected, which never happens if the program keeps it."""
    loop_class = module.BaseEventLoop
    real_create, real_handle = loop_class.create_task, loop_class.call_exception_handler

    def create_task(*args: object, **options: object) -> Any:
        task = real_create(*args, **options)
        _tasks.append(weakref.ref(task))
        return task

    def call_exception_handler(loop: object, context: dict[str, Any]) -> None:
        is_of_connection = "transport" in context
        (_note_of_handler if is_of_connection else note)(context.get("exception"))
        real_handle(loop, context)

    replace(loop_class, create_task=create_task, call_exception_handler=call_exception_handler)


def _watch_futures(module: Any) -> None:
    """A wrapper of `result` would be part of the traceback, and keep the future alive."""

    def get(future: Any) -> object:
        fields = vars(future)
        if "_held" in fields:
            fields["_held"].is_asked = True
        return fields["_exception"]

    def put(future: Any, error: object) -> None:
        fields = vars(future)
        fields["_exception"] = error
        # A program that needs only a quorum of its calls has no use for the failures of the others.
        if isinstance(error, Exception) and not failed_calls.is_failed_call(error):
            fields["_held"] = _Held(error)
            _held.append(fields["_held"])

    replace(module.Future, _exception=property(get, put))


def _watch_reporter(owner: type, method: str) -> None:
    """The library calls the method while it handles the exception."""
    real = getattr(owner, method)

    def report(*args: object, **options: object) -> object:
        _note_of_handler(sys.exc_info()[1])
        return real(*args, **options)

    replace(owner, **{method: report})


def _watch_greenlets(module: Any) -> None:
    real = module.Hub.print_exception

    def print_exception(hub: object, context: object, kind: object, error: Any, frames: object) -> None:
        note(error)
        real(hub, context, kind, error, frames)

    replace(module.Hub, print_exception=print_exception)


def install() -> None:
    kernel.before_step_ends.append(_sweep)
    when_imported("asyncio.base_events", _watch_loops)
    when_imported("concurrent.futures._base", _watch_futures)
    when_imported("socketserver", lambda module: _watch_reporter(module.BaseServer, "handle_error"))
    when_imported("flask.app", lambda module: _watch_reporter(module.Flask, "log_exception"))
    when_imported("gevent.hub", _watch_greenlets)
