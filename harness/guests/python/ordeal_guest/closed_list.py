"""The functions in C that stay real, in the modules for clocks, threads, sockets and files.

Any other that has not been replaced is refused, so a later Python leaks no clock.
"""
from __future__ import annotations

import functools
import os
import posix
import stat
import sys
import types
from typing import Any

from . import host
from .patching import is_own_file, replace, set_member, when_imported
from .refusals import refuse, refusing

_ALLOWED = {
    "time": "clock_getres get_clock_info mktime strptime tzset",
    "_thread": "daemon_threads_allowed exit exit_thread set_name stack_size",
    "_socket": """
        CMSG_LEN CMSG_SPACE getdefaulttimeout getprotobyname getservbyname getservbyport htonl htons inet_aton
        inet_ntoa inet_ntop inet_pton ntohl ntohs setdefaulttimeout""",
    "select": "",
    "signal": "default_int_handler strsignal",
    "fcntl": "",
    "resource": "getpagesize getrlimit setrlimit",
    "_interpreters": "get_current get_main",
    # Files are real, and files.py watches what is written. A node has no child to wait for.
    "os": """
        DirEntry WCOREDUMP WEXITSTATUS WIFCONTINUED WIFEXITED WIFSIGNALED WIFSTOPPED WSTOPSIG WTERMSIG abort
        access chdir chflags chmod chown confstr copy_file_range ctermid device_encoding fchdir fchmod fchown
        fpathconf fspath fstatvfs ftruncate get_terminal_size getcwd getcwdb getegid geteuid getgid
        getgrouplist getgroups getlogin getpriority getresgid getresuid getuid getxattr isatty lchflags lchmod
        lchown link listxattr lseek lstat major makedev memfd_create minor mkdir open pathconf posix_fadvise
        posix_fallocate pread preadv putenv pwrite pwritev readlink register_at_fork remove removexattr rename
        replace rmdir setxattr stat statvfs strerror symlink sysconf truncate ttyname umask unlink unsetenv
        utime wait wait3 wait4 waitid waitpid waitstatus_to_exitcode""",
}


def _is_in_c(member: object) -> bool:
    """Exceptions and records only hold data."""
    if isinstance(member, type):
        is_foreign = member.__module__ not in (*_ALLOWED, "posix")
        is_data = issubclass(member, (BaseException, tuple, int))
        return not (is_foreign or is_data or "__abstractmethods__" in vars(member))
    return isinstance(member, types.BuiltinFunctionType)


def _close(name: str, module: Any) -> None:
    allowed = _ALLOWED[name].split()
    for member, value in list(vars(module).items()):
        if not member.startswith("_") and member not in allowed and _is_in_c(value):
            replace(module, **{member: refusing(f"{name}.{member}")})


# Their caches and copies use the times of files, but show them to no program.
_READERS_OF_TIMES = ("importlib", "zipimport", "linecache", "shutil", "logging", "pkg_resources")
_TIME_FIELDS = {stat.ST_ATIME: "st_atime", stat.ST_MTIME: "st_mtime", stat.ST_CTIME: "st_ctime"}


def _check_file_time(name: str) -> None:
    """It is of the real clock, so only known libraries may read it. The caller would return it."""
    frame = sys._getframe(2)
    # Such as `os.path.getmtime`.
    if frame.f_globals.get("__name__") == "genericpath" and frame.f_back is not None:
        frame = frame.f_back
    package = frame.f_globals.get("__name__", "").removeprefix("_frozen_").partition(".")[0]
    is_known = package.startswith(_READERS_OF_TIMES) and not is_own_file(frame.f_code.co_filename)
    if host.is_connected() and not is_known:
        refuse(f"the {name} of a file")


def _close_file_time(name: str) -> None:
    real = vars(os.stat_result)[name]

    def read(stats: os.stat_result) -> Any:
        _check_file_time(name)
        return real.__get__(stats)

    set_member(os.stat_result, name, property(read))


def _close_whole_stats() -> None:
    """The result of `os.stat` is also a tuple."""
    real_repr = os.stat_result.__repr__

    def item(stats: Any, at: Any) -> Any:
        found = tuple.__getitem__(stats, at)
        places = range(len(stats))[at]
        for place in places if isinstance(places, range) else [places]:
            if place in _TIME_FIELDS:
                _check_file_time(_TIME_FIELDS[place])
        return found

    def showing_all(real: Any) -> Any:
        def call(stats: os.stat_result) -> Any:
            _check_file_time("st_mtime")
            return real(stats)

        return call

    replace(os.stat_result, __getitem__=item)
    replace(os.stat_result, __iter__=showing_all(tuple.__iter__), __repr__=showing_all(real_repr))


def install() -> None:
    """After all replacements."""
    for name in _ALLOWED:
        when_imported(name, functools.partial(_close, name))
    # `os` has copied its functions from there.
    vars(posix).update({name: one for name, one in vars(os).items() if callable(vars(posix).get(name))})
    for kind in "amc":
        _close_file_time(f"st_{kind}time")
        _close_file_time(f"st_{kind}time_ns")
    _close_whole_stats()
