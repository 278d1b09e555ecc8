"""The program's files. They are real, in the node's own copy of the program's folder (nodeFiles.ts)."""
from __future__ import annotations

import fcntl
import operator
import os
import sys
from typing import Any, Callable, TypedDict

from . import host, kernel, refusals, sqlite, syncs
from .descriptors import number_of
from .patching import replace, replace_existing, when_imported
from .refusals import refuse, refusing


class FileSettings(TypedDict):
    # The folder that holds the node's own files.
    root: str
    losesPower: bool
    hasSlowSyncs: bool


_WRITING = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC

LOCK_RETRY_SECONDS = 0.002

# Where the node may write. Each ends with a slash.
_folders: tuple[str, ...] = ()
_has_slow_syncs = False


def install() -> None:
    """In the fork server, before any library is imported."""
    listdir, scandir = os.listdir, os.scandir
    # The copy is thrown away, so nothing waits for the real disk.
    replace_existing(os, fsync=_sync_file, fdatasync=_sync_file, sync=lambda: _sync(None))
    replace(os, listdir=lambda path=None: sorted(listdir(path)))
    replace(os, scandir=lambda path=None: _SortedEntries(scandir(path)))
    replace(fcntl, flock=_waiting(fcntl.flock), lockf=_waiting(fcntl.lockf))
    # Shared memory would outlive the seed. Without this folder, `multiprocessing` uses a temporary file.
    when_imported("multiprocessing.heap", lambda heap: replace(heap.Arena, _dir_candidates=[]))
    when_imported("_posixshmem", lambda module: replace(module, shm_open=refusing("shared memory")))
    refusals.watchers["open"] = _on_open
    for event in "os.remove", "os.rmdir", "os.truncate":
        refusals.watchers[event] = lambda path, *_: _on_change(path)
    refusals.watchers["os.link"] = _on_link
    refusals.watchers["os.mkdir"] = _on_folder
    refusals.watchers["os.rename"] = _on_rename
    refusals.watchers["sqlite3.connect"] = _on_database
    when_imported("sqlite3", sqlite.patch)


def start(folder: str, settings: FileSettings) -> None:
    """At the start of a life."""
    global _folders, _has_slow_syncs
    _has_slow_syncs = settings["hasSlowSyncs"]
    _folders = tuple(os.path.join(os.path.realpath(path), "") for path in (settings["root"], folder))
    os.chdir(folder)
    os.environ.setdefault("TMPDIR", f"{_folders[0]}tmp")
    # A library may have looked it up in the fork server.
    if "tempfile" in sys.modules:
        replace(sys.modules["tempfile"], tempdir=None)
    if settings["losesPower"]:
        syncs.follow()


def _sync_file(fd: Any) -> None:
    if number_of(fd) < 0:
        raise ValueError(f"file descriptor cannot be a negative integer ({number_of(fd)})")
    _sync(fd)


def _sync(file: Any) -> None:
    """Only Python's own syncs can be slow, since no other thread can run while one waits in C."""
    # Another thread may close the file during the wait, which would not disturb a real sync.
    inode = syncs.inode_of(file)
    delay_us = host.ask("syncDelay", True) if _has_slow_syncs else 0
    while delay_us > 0:
        kernel.sleep(delay_us / 1e6)
        delay_us = host.ask("syncDelay", False)
    syncs.sync_inode(inode)


class _SortedEntries:
    """The result of `os.scandir`, and so the order of `glob` and `os.walk`, on every file system."""

    def __init__(self, entries: Any) -> None:
        self._entries = iter(sorted(entries, key=operator.attrgetter("name")))

    def __iter__(self) -> _SortedEntries:
        return self

    def __next__(self) -> Any:
        return next(self._entries)

    def close(self, *_: object) -> None:
        self._entries = iter(())

    __enter__, __exit__ = __iter__, close


def _waiting(lock: Callable[..., None]) -> Callable[..., None]:
    """The holder of a file's lock, another thread or node, cannot run while this one waits in C."""

    def call(file: Any, operation: int, *region: int) -> None:
        if operation & (fcntl.LOCK_NB | fcntl.LOCK_UN):
            return lock(file, operation, *region)
        while True:
            try:
                return lock(file, operation | fcntl.LOCK_NB, *region)
            except BlockingIOError:
                pass
            kernel.sleep(LOCK_RETRY_SECONDS)

    return call


def _on_open(path: Any, _: object, flags: int) -> None:
    if flags & _WRITING:
        _on_change(path)
    elif _folders and str(path) in ("/dev/random", "/dev/urandom"):
        refuse(f"reading {path} (use os.urandom)")
    if flags & (os.O_SYNC | os.O_DSYNC):
        syncs.cannot_follow("O_SYNC")


def _on_link(source: Any, *_: object) -> None:
    # The simulator finds a synced file by its name, and this one had none.
    if os.fsdecode(source).startswith("/proc/"):
        syncs.cannot_follow("O_TMPFILE")


def _on_rename(source: Any, target: Any, *_: object) -> None:
    _on_change(source)
    _on_change(target)
    syncs.require_power()


def _on_folder(path: Any, *_: object) -> None:
    # `os.makedirs` also tries the folders that exist.
    if not os.path.isdir(path):
        _on_change(path)


def _on_database(path: Any) -> None:
    name = os.fsdecode(path)
    if name not in ("", ":memory:") and "mode=memory" not in name:
        _on_change(name.removeprefix("file:").partition("?")[0])


def _on_change(path: Any) -> None:
    """A file elsewhere would be shared by all nodes, and outlive the seed."""
    if not _folders or isinstance(path, int):
        return
    name = os.path.realpath(os.fsdecode(path))
    is_device = name.startswith(("/dev/", "/proc/")) and not name.startswith("/dev/shm/")
    if not os.path.join(name, "").startswith(_folders) and not is_device:
        refuse(f"writing to {os.fsdecode(path)}, outside the program's folder and {{dataDir}}")
