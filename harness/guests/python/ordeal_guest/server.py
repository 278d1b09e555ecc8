"""The fork server. It imports the program's libraries once, and forks a process for each life of a node."""
from __future__ import annotations

import gc
import json
import os
import sys
import traceback
from typing import Callable, NoReturn

from . import host, watchdog
from .settings import ServerSettings

# `_simulate_system` replaces these for the program.
_fork, _exit, _read, _write, _dup2, _open = os.fork, os._exit, os.read, os.write, os.dup2, os.open
_mkfifo, _access = os.mkfifo, os.access

# These bind what is about to be replaced. A `.pth` file or our own imports may have loaded them already.
_IMPORTED_TOO_EARLY = {"socket", "selectors", "ssl", "subprocess", "logging", "queue", "shutil", "tempfile"}


def serve(settings: ServerSettings, pids: memoryview, steps: memoryview) -> NoReturn:
    try:
        _dup2(_open(os.devnull, os.O_RDONLY), 0)
        watchdog.install(settings["limits"])
        _make_pipes(f"{settings['scratch']}/server")
        live = _prepare(settings)
        _take_orders(settings["scratch"], pids, steps, live)
    except BaseException:
        _write(2, traceback.format_exc().encode())
    _exit(1)


def _prepare(settings: ServerSettings) -> Callable[[], NoReturn]:
    del sys.path[0]
    # The C library reads these again, as in `mktime`, and would fall back to this machine's settings.
    kept = {name: os.environ[name] for name in ("TZ", "LC_ALL")}
    os.environ.clear()
    for name, value in kept.items():
        os.putenv(name, value)
    os.environ.update(settings["env"])
    _simulate_system()
    from . import life, program, shortcuts

    try:
        program.load(settings)
    except (SyntaxError, OSError) as error:
        _write(1, json.dumps({"problem": program.explain_load_error(error)}).encode() + b"\n")
        _exit(1)
    shortcuts.prepare()
    host.effects.clear()
    watchdog.end_imports()
    _write(1, b"{}\n")
    # Otherwise the collector of each life would write to, and so copy, every page.
    gc.collect()
    gc.freeze()
    gc.disable()
    return life.live


def _simulate_system() -> None:
    """The order matters: a module of the standard library binds what it needs when it is first imported."""
    from . import clocks, descriptors, failed_calls, files, libraries, locks, ordering, polling, preemption
    from . import breakpoints, randomness, refusals, signals, sockets, statements, stdio, threads, uncaught
    from . import closed_list

    for name in list(sys.modules):
        if name.partition(".")[0] in _IMPORTED_TOO_EARLY:
            del sys.modules[name]
    for part in (clocks, locks, threads, randomness, ordering, signals, descriptors, stdio, polling, sockets):
        part.install()
    for part in (refusals, libraries, files, preemption, statements, failed_calls, uncaught, breakpoints):
        part.install()
    closed_list.install()


def _take_orders(scratch: str, pids: memoryview, steps: memoryview, live: Callable[[], NoReturn]) -> None:
    """Keeps no object from one order to the next, so that every life starts with the same heap."""
    orders = _open(f"{scratch}/server.in", os.O_RDONLY)
    answers = _open(f"{scratch}/server.out", os.O_WRONLY)

    def start(slot: int, pipes: str) -> int:
        # Opened before the answer, so that the simulator can take the end of a pipe for the life's death.
        ends = _open(f"{pipes}.in", os.O_RDONLY), _open(f"{pipes}.out", os.O_WRONLY)
        pid = _fork()
        if pid != 0:
            pids[slot] = pid
            for end in ends:
                host.close_real(end)
            return pid
        for inherited in orders, answers:
            host.close_real(inherited)
        log = _open(f"{scratch}/{slot}.log", os.O_WRONLY | os.O_CREAT | os.O_TRUNC)
        _dup2(log, 1)
        _dup2(log, 2)
        watchdog.start_life(steps[slot:slot + 1])
        host.connect(*ends)
        live()

    def reap(slot: int) -> list[int]:
        pid, pids[slot] = pids[slot], 0
        _, status, usage = os.wait4(pid, 0)
        peak_bytes = usage.ru_maxrss * (1 if sys.platform == "darwin" else 1024)
        return [os.WTERMSIG(status) if os.WIFSIGNALED(status) else 0, peak_bytes]

    actions: dict[str, Callable[..., object]] = {"makePipes": _make_pipes, "start": start, "reap": reap}

    def obey(order: bytes) -> bool:
        if order:
            kind, *details = json.loads(order)
            _write(answers, f"{json.dumps(actions[kind](*details))}\n".encode())
        return bool(order)

    while obey(_read(orders, 8192)):
        pass


def _make_pipes(path: str) -> None:
    for name in f"{path}.in", f"{path}.out":
        if not _access(name, os.F_OK):
            _mkfifo(name)
