"""Third-party libraries that need more than the simulated standard library."""
from __future__ import annotations

import importlib
import importlib.abc
import importlib.machinery
import sys
import types
from typing import Any, Callable, Sequence

from . import green, host, patching, program
from .patching import replace, replace_existing, when_imported
from .refusals import refuse

# Modules of this package that are imported in the place of a library.
STAND_INS = {"grpc": "grpc"}
# Their C code opens sockets, starts threads or switches stacks. But see `_announces_gevent`.
NATIVE = {
    *("aiodns", "confluent_kafka", "eventlet", "gevent", "MySQLdb", "psycopg", "psycopg2", "pycares"),
    *("pycurl", "pynng", "uvloop", "watchfiles", "zmq"),
}

_is_gevent_real = False


class _Refused(type):
    """A member of a refused library. It may be stored, extended and named in `except`, but not called."""

    def __call__(cls, *_: object, **__: object) -> Any:
        refuse(cls.__qualname__)

    def __getattr__(cls, name: str) -> Any:
        return refused_member(cls.__qualname__, name)


def refused_member(owner: str, name: str) -> Any:
    if name.startswith("__"):
        raise AttributeError(name)
    return _Refused(name, (Exception,), {"__qualname__": f"{owner}.{name}"})


class _Finder(importlib.abc.MetaPathFinder, importlib.abc.Loader):
    def find_spec(
        self, name: str, path: Sequence[str] | None, target: types.ModuleType | None = None
    ) -> importlib.machinery.ModuleSpec | None:
        top = name.partition(".")[0]
        if not host.is_connected() and _importer().f_globals is vars(program) and _announces_gevent():
            # A library keeps what it imports, so it matters whether that happens before `patch_all`.
            raise ImportError(f"{name} is left for the program to import")
        if _is_gevent_real and top in ("gevent", "grpc"):
            if ("grpc" if top == "gevent" else "gevent") in sys.modules:
                refuse("gRPC together with gevent")
            if top == "gevent" and not name.startswith(green.NATIVE_PARTS):
                return None
        if top not in NATIVE and top not in STAND_INS:
            return None
        installed = importlib.machinery.PathFinder.find_spec(top)
        if installed is None or patching.is_own_file(installed.origin or ""):
            return None
        # Libraries such as uvicorn and aiohttp try these, and do without them.
        is_optional = top in ("uvloop", "aiodns", "watchfiles")
        if is_optional and not patching.is_own_file(_importer().f_code.co_filename):
            raise ModuleNotFoundError(f"No module named {name!r}", name=name)
        return importlib.machinery.ModuleSpec(name, self, is_package=True)

    def exec_module(self, module: types.ModuleType) -> None:
        name = module.__name__
        if name in STAND_INS:
            sys.modules[name] = importlib.import_module(f"{__package__}.{STAND_INS[name]}")
        else:
            setattr(module, "__getattr__", lambda member: refused_member(name, member))


def _announces_gevent() -> bool:
    """Decided before any library is imported. If only a library asks for gevent, it is too late."""
    global _is_gevent_real
    is_imported = program.imports("gevent") or program.imports("grequests")
    _is_gevent_real = is_imported and importlib.machinery.PathFinder.find_spec("gevent") is not None
    return _is_gevent_real


def _importer() -> types.FrameType:
    machinery = "importlib", "_frozen", patching.__name__
    frame = sys._getframe(2)
    while frame.f_back is not None and frame.f_globals.get("__name__", "").startswith(machinery):
        frame = frame.f_back
    return frame


def _run_without_reloader(main: Callable[[], object], *_: object, **__: object) -> None:
    """With `debug=True`, Flask would run the program again as a child process, and watch its files."""
    if program.mentions("WERKZEUG_RUN_MAIN") or program.mentions("is_running_from_reloader"):
        refuse("a program that depends on Flask's reloader")
    main()


def _ignore_system_proxies(module: Any) -> None:
    """On macOS, urllib asks a system framework, which is not safe after a fork."""
    replace(module, _get_proxies=dict, _get_proxy_settings=lambda: {"exclude_simple": False})


def install() -> None:
    when_imported("_scproxy", _ignore_system_proxies)
    # `platform.platform` would run `uname -p`.
    when_imported("platform", lambda module: replace(module._Processor, get=module.machine))
    sys.meta_path.insert(0, _Finder())
    green.install()
    when_imported("werkzeug._reloader", lambda it: replace(it, run_with_reloader=_run_without_reloader))
    # With `reload=True`, uvicorn would serve from a child process.
    when_imported("uvicorn.config", lambda module: replace(module.Config, should_reload=False))
    # The debugger's PIN is derived from this, which on macOS takes a subprocess.
    when_imported("werkzeug.debug", lambda module: replace_existing(module, get_machine_id=lambda: b"ordeal"))
