"""Prints the public names of this Python: `module`, `module.member`, `Class.member` and `function().keyword`."""
import importlib
import inspect
import sys

# They act when they are imported, or have no use in a server.
SKIPPED = {"antigravity", "this", "idlelib", "tkinter", "turtle", "turtledemo", "curses", "ast", "posix", "termios", "tty"}
PARTS = ["os.path", "concurrent.futures", "concurrent.interpreters", "http.client", "http.server", "urllib.parse",
         "urllib.request", "collections.abc", "logging.handlers", "string.templatelib", "dbm.sqlite3"]


def members(owner):
    return [(name, getattr(owner, name, None)) for name in dir(owner) if not name.startswith("_")]


def print_keywords(name, function):
    try:
        parameters = inspect.signature(function).parameters.values()
    except (TypeError, ValueError, AttributeError, NameError):
        return
    for parameter in parameters:
        if parameter.default is not parameter.empty:
            print(f"{name}().{parameter.name}")


for path in sorted(sys.stdlib_module_names - SKIPPED) + PARTS:
    if path.startswith("_"):
        continue
    try:
        module = importlib.import_module(path)
    except ImportError:
        continue
    print(path)
    for name, value in members(module):
        if inspect.ismodule(value):
            continue
        print(f"{path}.{name}")
        print_keywords(name, value)
        if inspect.isclass(value) and not issubclass(value, BaseException):
            for member, method in members(value):
                print(f"{name}.{member}")
                print_keywords(member, method)
