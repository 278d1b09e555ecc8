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
POLLS_PER_DISK_CHECK = 10
BLOCK_BYTES = 512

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
        rounds = itertools.count(1)
        while not select.select([0], [], [], POLL_SECONDS)[0]:
            _limit_memory(pids, settings["limits"]["memoryBytes"])
            polls = _limit_steps(pids, steps, polls, settings["limits"]["stepWallSeconds"])
            if next(rounds) % POLLS_PER_DISK_CHECK == 0 and any(pids):
                _limit_disks(pids, settings["scratch"], settings["limits"]["diskBytes"])
    finally:
        _clean_up(server_pid, settings["scratch"])


def _limit_memory(pids: memoryview, bytes_max: int) -> None:
    """Without /proc, only the limit on CPU time bounds what one step allocates."""
    for pid in filter(None, pids):
        with contextlib.suppress(OSError, IndexError), open(f"/proc/{pid}/statm", "rb") as file:
            if int(file.read().split()[1]) * mmap.PAGESIZE > bytes_max:
                os.kill(pid, signal.SIGUSR1)


def _limit_disks(pids: memoryview, scratch: str, bytes_max: int) -> None:
    """Each node has a folder in `scratch`. One that is too full ends the campaign, and so every life."""
    with contextlib.suppress(OSError):
        if any(_used_bytes(os.path.join(scratch, name)) > bytes_max for name in os.listdir(scratch)):
            for pid in filter(None, pids):
                os.kill(pid, signal.SIGXFSZ)


def _used_bytes(root: str) -> int:
    blocks = 0
    for folder, _, names in os.walk(root):
        for name in names:
            with contextlib.suppress(OSError):
                blocks += os.lstat(os.path.join(folder, name)).st_blocks
    return blocks * BLOCK_BYTES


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
