"""The program's own code. The fork server compiles it, and imports the libraries that it names."""
from __future__ import annotations

import ast
import contextlib
import importlib
import importlib.machinery
import os
import re
import runpy
import sys
import types
import warnings
from typing import Any, Iterator

from . import expressions, failed_calls, ordering, patching, preemption, sites, statements, tracebacks
from .settings import ServerSettings

# Importing these does something.
_NEVER_SHARED = {"__main__", "antigravity", "this", "turtle", "tkinter"}
_INTERPRETERS_OWN = {"abc", "codecs", "encodings", "io", "os", "site", "stat", *sys.builtin_module_names}

_settings: ServerSettings
# The node's copy of the program's folder.
_copy = ""
# By the path of the original. Tracebacks name it too, so that they are the same on all nodes.
_compiled: dict[str, types.CodeType] = {}
# The same with places inside statements, for the lives that switch there. The others do not pay for them.
_split: dict[str, types.CodeType] = {}
_sources: list[bytes] = []
_imported: set[str] = set()


def load(settings: ServerSettings) -> None:
    """Raises if the script cannot be read or compiled. An error in another file is left to its import."""
    global _settings, _copy
    _settings, _copy = settings, settings["folder"]
    patching.own_folders.append(os.path.join(settings["folder"], ""))
    _install_loader()
    module = settings["module"]
    if module is None:
        names = _compile(settings["script"])
    else:
        # Servers such as flask and uvicorn are told the program's module, or look for a usual name.
        words = [module, *settings["args"], settings["env"].get("FLASK_APP", ""), "app", "wsgi"]
        parts = [part.removesuffix(".py") for word in words for part in re.split("[=:]", word)]
        names = [module, *(part for part in parts if part and _own_files(part.replace("/", ".")))]
    libraries = [name for name in _libraries_behind(names) if _NEVER_SHARED.isdisjoint(name.split("."))]
    # A program that chooses protobuf's implementation has to do so before the import.
    if mentions("PROTOCOL_BUFFERS_PYTHON_IMPLEMENTATION"):
        libraries = [name for name in libraries if not name.startswith("google")]
    own_paths = [entry for entry in sys.path if patching.is_own_file(os.path.join(entry, ""))]
    whole_path, sys.path = sys.path, [entry for entry in sys.path if entry not in own_paths]
    for name in libraries:
        # The program will meet the same error, if it gets there.
        with contextlib.suppress(Exception, SystemExit):
            importlib.import_module(name)
    sys.path = whole_path + [entry for entry in sys.path if entry not in whole_path]


def explain_load_error(error: Exception) -> str:
    if isinstance(error, SyntaxError):
        return f"{tracebacks.shown_path(error.filename or '')}:{error.lineno}: {error.msg}"
    return f"cannot read {tracebacks.shown_path(_settings['script'])}"


def mentions(text: str) -> bool:
    """Whether the text occurs in the source that has been loaded so far."""
    return any(text.encode() in source for source in _sources)


def imports(package: str) -> bool:
    """Whether the source that has been loaded so far imports the package, or a part of it."""
    return package in _imported


def compiled_files() -> list[str]:
    return list(_compiled)


def original_of(path: str) -> str:
    """For a file in the node's copy of the program. Any other is its own original."""
    return _moved(os.path.abspath(path), _copy, _settings["folder"])


def run(copy: str, subfolder: str, args: list[str]) -> None:
    """Runs the program in a node's copy of its folder, as `__main__`."""
    global _copy
    _copy = copy
    patching.own_folders.append(os.path.join(copy, ""))
    script, module = _moved(_settings["script"], _settings["folder"], copy), _settings["module"]
    sys.path[:] = [_moved(entry, _settings["folder"], copy) for entry in sys.path]
    start = os.path.normpath(os.path.join(copy, subfolder))
    sys.path.insert(0, os.path.dirname(script) if module is None else start)
    _uncover_own_modules(sys.path[0])
    sys.argv = [script if module is None else "-m", *args]
    main = sys.modules["__main__"] = types.ModuleType("__main__")
    vars(main).update(__builtins__=sys.modules["builtins"], __annotations__={})
    if module is None:
        vars(main).update(__file__=script, __cached__=None)
        exec(_code_of(_settings["script"]), vars(main))
    else:
        getattr(runpy, "_run_module_as_main")(module)


def _uncover_own_modules(folder: str) -> None:
    """The program's `token.py` comes before the standard library's, even though the server imported that."""
    for file in os.listdir(folder):
        name = file.removesuffix(".py")
        is_module = name != file or os.path.isfile(os.path.join(folder, file, "__init__.py"))
        if is_module and name in sys.modules and name not in _INTERPRETERS_OWN and name != "__main__":
            for hidden in [one for one in sys.modules if one.partition(".")[0] == name]:
                del sys.modules[hidden]


def _moved(path: str, old: str, new: str) -> str:
    is_inside = os.path.join(path, "").startswith(os.path.join(old, ""))
    return new + path[len(old):] if is_inside and patching.is_own_file(os.path.join(path, "")) else path


def _install_loader() -> None:
    real = importlib.machinery.SourceFileLoader.get_code

    def get_code(loader: Any, name: str) -> types.CodeType | None:
        path = original_of(loader.path)
        if not patching.is_own_file(path) or not os.path.exists(path):
            return real(loader, name)
        if path not in _compiled:
            _compile(path)
        return _code_of(path)

    patching.replace(importlib.machinery.SourceFileLoader, get_code=get_code)


def _code_of(path: str) -> types.CodeType:
    return _split[path] if preemption.splits_statements and path in _split else _compiled[path]


def _compile(path: str) -> list[str]:
    """Returns the modules that the file imports. Those of a relative import are given as paths."""
    with open(path, "rb") as file:
        source = file.read()
    tree = ast.parse(source, path)
    names = list(_imports_of(tree, path))
    written = statements.written_in(tree)
    places = [] if statements.is_generated(path) else expressions.places_in(tree)
    sites.learn_assignments(tree, path)
    ordering.instrument(tree)
    preemption.instrument(tree, path)
    statements.instrument(tree, path, written)
    failed_calls.instrument(written)
    _compiled[path] = compile(ast.fix_missing_locations(tree), path, "exec", dont_inherit=True)
    if places:
        expressions.instrument(places)
        # The tree is now deeper, perhaps too deep for the compiler. Its warnings have been given.
        with contextlib.suppress(RecursionError, SyntaxError), warnings.catch_warnings():
            warnings.simplefilter("ignore")
            _split[path] = compile(tree, path, "exec", dont_inherit=True)
    _sources.append(source)
    _imported.update(name.partition(".")[0] for name in names)
    return names


def _imports_of(tree: ast.Module, path: str) -> Iterator[str]:
    for node in ast.walk(tree):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            module = node.module.split(".") if node.module else []
            for parts in [module] + [module + [alias.name] for alias in node.names]:
                if node.level == 0:
                    yield ".".join(parts)
                else:
                    yield os.path.normpath(os.path.join(path, *[".."] * node.level, *parts))


def _own_files(name: str) -> list[str]:
    """The program's files that an import of this name may run. Programs add their folders to `sys.path`."""
    if os.path.isabs(name):
        stems = [name]
    else:
        parts = name.split(".")
        start: str = os.path.normpath(os.path.join(_settings["folder"], _settings["subfolder"]))
        loaded = [os.path.dirname(file) for file in _compiled]
        roots = dict.fromkeys([start, _settings["folder"], *loaded, *sys.path])
        stems = [os.path.join(root, *parts[:end + 1]) for root in roots for end in range(len(parts))]
    files = [stem + suffix for stem in stems for suffix in (".py", "/__init__.py", "/__main__.py")]
    return [file for file in files if patching.is_own_file(file) and os.path.isfile(file)]


def _libraries_behind(names: list[str]) -> list[str]:
    """Compiles the program's files among `names` and all that they import, and returns the other names."""
    libraries = []
    pending = list(names)
    for name in pending:
        files = _own_files(name)
        if not files and not os.path.isabs(name):
            libraries.append(name)
        for file in files:
            if file not in _compiled:
                with contextlib.suppress(SyntaxError, ValueError, OSError):
                    pending.extend(_compile(file))
    return list(dict.fromkeys(libraries))
