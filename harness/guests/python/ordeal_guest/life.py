"""One life of a node, from the fork to its exit."""
from __future__ import annotations

import atexit
import contextlib
import gc
import io
import os
import sys
from typing import Any, NoReturn

from . import failed_calls, files, host, kernel, names, preemption, program, randomness
from . import log_lines, signals, sites, statements, threads, tracebacks, uncaught, watchdog
from .settings import LifeSettings

# The server's own `__main__` is still running, and must outlive its replacement.
_server_main = sys.modules["__main__"]


def live() -> NoReturn:
    given: list[Any] = []

    def on_start(settings: LifeSettings, file_settings: Any) -> None:
        given.extend([settings, file_settings])
        kernel.dice.seed(settings["seed"])
        kernel.wake(kernel.main)

    host.handlers["start"] = on_start
    kernel.reading_us = 0
    # Threads that libraries have started must not run before the life is set up.
    early, kernel.ready[:] = list(kernel.ready), []
    kernel.wait(lambda: given)
    kernel.ready.extend(early)
    settings, file_settings = given
    _set_up(settings, file_settings)
    why = _run_main(settings)
    _finalize()
    statements.report()
    host.end_life("exit", why)


def _set_up(settings: LifeSettings, file_settings: Any) -> None:
    host.share_cpu(settings["cpu"])
    if settings["stepCpuSeconds"] is not None:
        watchdog.allow_cpu_seconds(settings["stepCpuSeconds"])
    if settings["isDebugged"]:
        _start_debugger()
    os.environ.clear()
    os.environ.update(settings["env"])
    host.is_read.update(settings["isRead"])
    names.start(settings["hostname"])
    signals.start(settings["pid"])
    randomness.start(settings["seed"])
    files.start(settings["folder"], file_settings)
    os.chdir(settings["subfolder"])
    if settings["hasFreeOutput"]:
        log_lines.make_free()
    preemption.start(settings["preempts"], settings["loopCpuSeconds"])
    if settings["tracesLines"]:
        sites.start(settings["hasMessagesOnStdout"])
        failed_calls.start()


def _start_debugger() -> None:
    """Comes before the life is seeded, since the modules behind pdb may draw random numbers."""
    from .debugger import console

    watchdog.allow_debugger()
    with console.apart_from_run():
        from .debugger.tracer import Tracer

        Tracer().start()


def _run_main(settings: LifeSettings) -> str:
    """Returns what completes "n1 …"."""
    try:
        program.run(settings["folder"], settings["subfolder"], settings["args"])
    except SystemExit as request:
        if request.code:
            uncaught.tell_listeners(request, is_fatal=True)
        if request.code is None or isinstance(request.code, int):
            return f"exited with code {(request.code or 0) & 255}"
        print(request.code, file=sys.stderr)
        return "exited with code 1"
    except BaseException as error:
        error.__traceback__ = tracebacks.without_guest_frames(error.__traceback__)
        with contextlib.suppress(BaseException):
            sys.excepthook(type(error), error, error.__traceback__)
        uncaught.tell_listeners(error, is_fatal=True)
        failed_calls.note_crash(error)
        return f"crashed with {tracebacks.describe(error)}"
    return "exited with code 0"


def _finalize() -> None:
    """An orderly exit waits for threads, runs the exit handlers, and flushes the open files."""
    with contextlib.suppress(BaseException):
        threads.shut_down()
    atexit._run_exitfuncs()
    for file in gc.get_objects():
        if issubclass(type(file), (io.TextIOWrapper, io.BufferedWriter, io.BufferedRandom)):
            with contextlib.suppress(Exception):
                if file.writable():
                    file.flush()
