"""The parent of the fork server. It runs no code of the program, so it can always clean up.

The simulator holds this process's stdin open. When it ends, however it ends, stdin closes.
"""
from __future__ import annotations

import contextlib
import itertools
import json
import mmap
import os
import select
import signal
import sys

from .settings import ServerSettings

LIVES_MAX = 1024
POLL_SECONDS = 0.1

# By process id and step: how many polls have found the life there.
_Polls = dict[tuple[int, int], int]


def main() -> None:
    settings: ServerSettings = json.loads(sys.stdin.readline())
    # The process id in each slot, or 0. The memory is shared with the server.
    pids = memoryview(mmap.mmap(-1, 4 * LIVES_MAX)).cast("i")
    # The number of the step that the life in each slot is taking, or 0. Lives write it (watchdog.py).
    steps = memoryview(mmap.mmap(-1, 8 * LIVES_MAX)).cast("q")
    server_pid = os.fork()
    if server_pid == 0:
        os.setpgid(0, 0)
        from . import server

        server.serve(settings, pids, steps)
    try:
        with contextlib.suppress(OSError):
            os.setpgid(server_pid, server_pid)
        # The simulator notices the server's death by the end of these pipes.
        for descriptor in 1, 2:
            os.dup2(os.open(os.devnull, os.O_WRONLY), descriptor)
        polls: _Polls = {}
        while not select.select([0], [], [], POLL_SECONDS)[0]:
            _limit_memory(pids, settings["limits"]["memoryBytes"])
            polls = _limit_steps(pids, steps, polls, settings["limits"]["stepWallSeconds"])
    finally:
        _clean_up(server_pid, settings["scratch"])


def _limit_memory(pids: memoryview, bytes_max: int) -> None:
    """Without /proc, only the limit on CPU time bounds what one step allocates."""
    for pid in filter(None, pids):
        with contextlib.suppress(OSError, IndexError), open(f"/proc/{pid}/statm", "rb") as file:
            if int(file.read().split()[1]) * mmap.PAGESIZE > bytes_max:
                os.kill(pid, signal.SIGUSR1)


def _limit_steps(pids: memoryview, steps: memoryview, before: _Polls, seconds_max: float) -> _Polls:
    """Polls are counted, so that a machine that was suspended does not end a step."""
    polls = {}
    for slot in itertools.compress(range(LIVES_MAX), pids):
        pid, step = pids[slot], steps[slot]
        if pid != 0 and step != 0:
            polls[pid, step] = before.get((pid, step), 0) + 1
            if polls[pid, step] * POLL_SECONDS > seconds_max:
                with contextlib.suppress(OSError):
                    os.kill(pid, signal.SIGALRM)
    return polls


def _clean_up(server_pid: int, scratch: str) -> None:
    import shutil
    import time

    with contextlib.suppress(OSError):
        os.killpg(server_pid, signal.SIGKILL)
    os.waitpid(server_pid, 0)
    # A dying process may still complete the creation of a file.
    for _ in range(10):
        shutil.rmtree(scratch, ignore_errors=True)
        if not os.path.exists(scratch):
            return
        time.sleep(POLL_SECONDS)
