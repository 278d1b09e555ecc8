"""The functions in C that stay real, in the modules for clocks, threads, sockets and files.

Any other that has not been replaced is refused, so a later Python leaks no clock.
"""
from __future__ import annotations

import functools
import os
import posix
import sys
import types
from typing import Any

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


def _refuse_file_time(name: str) -> None:
    """It is of the real clock. Libraries read it for their caches, and the import system for its own."""
    real = vars(os.stat_result)[name]

    def read(stats: os.stat_result) -> Any:
        frame = sys._getframe(1)
        # Such as `os.path.getmtime`.
        if frame.f_globals.get("__name__") == "genericpath" and frame.f_back is not None:
            frame = frame.f_back
        if is_own_file(frame.f_code.co_filename):
            refuse(f"the {name} of a file")
        return real.__get__(stats)

    set_member(os.stat_result, name, property(read))


def install() -> None:
    """After all replacements."""
    for name in _ALLOWED:
        when_imported(name, functools.partial(_close, name))
    # `os` has copied its functions from there.
    vars(posix).update({name: one for name, one in vars(os).items() if callable(vars(posix).get(name))})
    for kind in "amc":
        _refuse_file_time(f"st_{kind}time")
        _refuse_file_time(f"st_{kind}time_ns")
