"""pdb's commands. Those that resume the program only set a goal, which tracer.py pursues."""
from __future__ import annotations

import ast
import bdb
import linecache
import math
import os
import pdb
from types import FrameType
from typing import Any, Iterator, NamedTuple

from .. import host, program, statements, tracebacks
from . import console, stacks

# pdb's dictionaries that outlast a life. Not every version has all of them.
_SAVED_TABLES = "aliases", "commands", "commands_doprompt", "commands_silent"
_SAVED_FIELDS = "file", "line", "temporary", "cond", "funcname", "enabled", "ignore", "hits"


class Goal(NamedTuple):
    """Where to stop next. Since it names a frame, stepping stays in one thread or task."""

    # None for the program's next line, in any thread.
    frame: FrameType | None
    line_min: float = 0
    enters_calls: bool = False


class Prompt(pdb.Pdb):
    displaying: dict[FrameType, dict[str, object]]

    def __init__(self) -> None:
        super().__init__(stdin=console.stream, stdout=console.stream, nosigint=True, readrc=False)
        self.reset()
        self.goal: Goal | None = Goal(None)
        self._shown: tuple[stacks.Stack, int] = [], 0

    def stop(self, stack: stacks.Stack, focus: int, is_at_breakpoint: bool = False) -> None:
        """Returns when the user resumes the program."""
        self._shown = stack, focus
        self.prompt = host.ask("pdbPrompt")
        if is_at_breakpoint:
            # This also runs the breakpoint's commands.
            self.user_line(stack[focus][0])
        else:
            self.interaction(stack[focus][0], None)
        # A frame that is kept would keep its sockets open, and change the run.
        self._shown = [], 0
        vars(self).pop("curframe_locals", None)

    def save(self) -> None:
        """Call it after every change, because a life is killed without notice."""
        numbered = bdb.Breakpoint.bpbynumber[1:]
        points = [one and {name: getattr(one, name) for name in _SAVED_FIELDS} for one in numbered]
        tables = {name: list(getattr(self, name).items()) for name in _SAVED_TABLES if hasattr(self, name)}
        host.emit("pdbSave", [points, tables, self.goal is not None])

    def load(self) -> None:
        """A node that was killed while the user stepped through it stops at its first line again."""
        saved = host.ask("pdbLoad")
        if saved is None:
            return
        points, tables, was_stepping = saved
        for point in points:
            if point is not None and linecache.getline(point["file"], point["line"]):
                self.set_break(point["file"], point["line"])
                vars(bdb.Breakpoint.bpbynumber[-1]).update(point)
            else:
                # The later ones keep their numbers.
                bdb.Breakpoint("", 0).deleteMe()
        for name, items in tables.items():
            getattr(self, name).update(items)
        self.goal = Goal(None) if was_stepping else None

    def get_stack(self, f: object, t: object) -> tuple[stacks.Stack, int]:
        return self._shown

    def set_step(self) -> None:
        self.goal = Goal(self.stack[max(self.curindex, stacks.focus_of(self.stack))][0], enters_calls=True)

    def set_next(self, frame: FrameType) -> None:
        self.goal = Goal(frame)

    def set_until(self, frame: FrameType, lineno: int | None = None) -> None:
        self.goal = Goal(frame, lineno or frame.f_lineno + 1)

    def set_return(self, frame: FrameType) -> None:
        self.goal = Goal(frame, math.inf)

    def set_continue(self) -> None:
        self.goal = None

    def set_quit(self) -> None:
        console.leave()

    def lookupmodule(self, filename: str) -> str | None:
        """The program's code names its original files, but `sys.path` leads to the node's copies."""
        ending = os.sep + os.path.normpath(filename).removesuffix(".py") + ".py"
        own = [path for path in program.compiled_files() if path.endswith(ending)]
        found = min(own, key=len) if own else super().lookupmodule(filename)
        return found and program.original_of(found)

    def lineinfo(self, identifier: str) -> Any:
        """Finds a function that is not defined yet. pdb itself misses methods and decorated functions."""
        for path in [self.defaultFile(), *program.compiled_files()]:
            for name, line in _functions_in(ast.parse("".join(linecache.getlines(path)))):
                if name.endswith(f".{identifier}"):
                    return name.rpartition(".")[2], path, line
        return super().lineinfo(identifier)

    def do_time(self, _: str) -> None:
        """time

        Print the time on the report's clock.
        """
        self.message(host.ask("pdbTime"))

    def do_threads(self, argument: str) -> None:
        """threads [number]

        List the threads and the asyncio tasks, or select one of them.
        """
        named = stacks.named()
        if not argument:
            for number, (name, stack) in enumerate(named, 1):
                frame, line = stack[stacks.focus_of(stack)]
                mark = "*" if any(one is self.curframe for one, _ in stack) else " "
                path = tracebacks.shown_path(frame.f_code.co_filename)
                self.message(f"{mark} {number} {name}: {path}:{line} in {frame.f_code.co_name}")
        elif argument.isdecimal() and 1 <= int(argument) <= len(named):
            _, self.stack = named[int(argument) - 1]
            self._select_frame(stacks.focus_of(self.stack))
        else:
            self.error(f"Give a number from 1 to {len(named)}")

    def do_run(self, arg: str) -> None:
        """Not available in a replay."""
        self.error("Not available in a replay")

    do_restart = do_debug = do_interact = do_run


def _functions_in(node: ast.AST, prefix: str = "") -> Iterator[tuple[str, int]]:
    """Names such as `.Store.put`, each with the line of its first statement."""
    for child in ast.iter_child_nodes(node):
        name = prefix
        if isinstance(child, (ast.ClassDef, ast.FunctionDef, ast.AsyncFunctionDef)):
            name = f"{prefix}.{child.name}"
        if isinstance(child, (ast.FunctionDef, ast.AsyncFunctionDef)):
            yield name, next(filter(statements.is_executable, child.body), child).lineno
        yield from _functions_in(child, name)
