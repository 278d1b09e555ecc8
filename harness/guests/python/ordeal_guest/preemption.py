"""Switches threads inside the program's own code: while one spins, and at times at random places.

There is a place before each statement, and expressions.py adds those inside one.
The program's syntax tree gets calls into this module. A trace function would cost three times as much.
"""
from __future__ import annotations

import ast
import builtins
import collections
import sys
import threading
import types
import weakref
from time import thread_time as _real_thread_time

from . import breakpoints, expressions, host, kernel, locks, log_lines, patching, refusals, sites, statements

# Each life picks one mean number of statements between two pre-emptions, for short or for long handlers.
STATEMENTS_PER_PREEMPTION = 2, 5, 15
# With those inside statements, handlers have about this many. The pre-emptions must reach as far into them.
PLACES_PER_STATEMENT = 1.5
# Three of CPython's switch intervals. Computing takes no time here, so a thread that lost none would meet
# no other.
LOST_SECONDS_MAX = 0.015
# Between two waits of a thread. Without a limit, a long computation would take seconds.
PREEMPTIONS_MAX = 3

# While the run holds threads: the share of the places at which one is held, and the bounds of a log-uniform
# length in seconds. It is long enough for another request to be handled meanwhile.
HOLDS = 0.02, 0.0003, 0.02
# The same just after the program has released a lock, and where it prints. CPython is likely to switch there.
LIKELY_HOLDS = 0.6, 0.002, 0.02
# The same before and inside a statement that changes shared data. What the thread has read can get old there.
HOLDS_AT_CHANGES = 0.4, 0.002, 0.02
HOLDS_MAX = 6

LAPS_PER_CHECK = 100
# A loop is waiting if its variables stay the same for this many laps. Honest loops are mostly shorter.
IDLE_LAPS_MIN = 5_000
# Any loop is charged some time after this many laps, in case it counts while it waits.
LAPS_PER_NAP = 100_000
# It also naps at each of these laps, so that a wait of 5 s ends well within the limit on CPU time.
# A million laps then take 0.3 s, as on a slow machine. The range ends, so that an endless loop reaches
# that limit before its run is over.
HASTENED_LAPS = range(LAPS_PER_NAP, 3_500_000, 5_000)

_LAP, _TICK, _IS_ON = "__ordeal_lap__", "__ordeal_tick__", "__ordeal_preempts__"
_LOG_TICK, _CHANGE_TICK = "__ordeal_log_tick__", "__ordeal_change_tick__"
_CHANGING_METHODS = "add", "append", "clear", "discard", "extend", "insert", "pop", "remove", "update"
# `inspect.CO_OPTIMIZED`
_HAS_FAST_LOCALS = 1
_SCALARS = int, bool, str, bytes
_SIZED = list, dict, set, tuple, bytearray, collections.deque


class _Stretch:
    """What a strand has done since it last waited of its own accord."""

    def __init__(self) -> None:
        self.turn = kernel.current.turn
        self.preemptions = 0
        # Whether it has released a lock since the last place.
        self.has_released = False
        # How it is held in its current statement.
        self.holds = HOLDS
        self.laps = 0
        self.idle_laps = 0
        self.variables: list[object] = []
        # Its thread's CPU time at the first nap of a loop that has not been idle since.
        self.computing_since: float | None = None


_stretches: weakref.WeakKeyDictionary[kernel.Strand, _Stretch] = weakref.WeakKeyDictionary()
_places_mean = 0.0
_places_left = 0
_laps_left = LAPS_PER_CHECK
_loop_cpu_seconds_max: float | None = None
# The CPU time of the loops that are in a nap.
_napping_cpu_seconds = 0.0
_may_switch = True
# As `Switching` in ../../machine.ts.
_switching = "usual"
splits_statements = False


def install() -> None:
    """In the fork server, before any library is imported."""
    vars(builtins).update({_LAP: _lap, _TICK: _tick, _IS_ON: False})
    vars(builtins).update({_LOG_TICK: _log_tick, _CHANGE_TICK: lambda: _tick(HOLDS_AT_CHANGES)})
    host.handlers["switching"] = _set_switching


def _set_switching(switching: str) -> None:
    global _switching
    _switching = switching
    vars(builtins)[_IS_ON] = _may_switch and (splits_statements or switching == "often")
    locks.on_release = _note_release if switching == "often" else None


def _note_release() -> None:
    """Only the program's own locks count. One inside `logging` would let an added log line change the run."""
    frame: types.FrameType | None = sys._getframe(1)
    while frame is not None and frame.f_globals.get("__name__") in (locks.__name__, "threading"):
        frame = frame.f_back
    stretch = _stretch()
    if stretch is not None and frame is not None and patching.is_own_file(frame.f_code.co_filename):
        stretch.has_released = True


def start(preempts: bool, loop_cpu_seconds_max: float | None) -> None:
    """At the start of a life. `kernel.dice` has been seeded."""
    global _laps_left, _loop_cpu_seconds_max, _places_mean, splits_statements
    _loop_cpu_seconds_max = loop_cpu_seconds_max
    _laps_left = LAPS_PER_CHECK
    splits_statements = preempts
    _set_switching(_switching)
    if preempts:
        _places_mean = kernel.dice.choice(STATEMENTS_PER_PREEMPTION) * PLACES_PER_STATEMENT
        expressions.start(_inner_tick)
        _refuel()


def stop() -> None:
    """For the rest of this life, threads are switched only where they wait."""
    global _may_switch
    _may_switch = vars(builtins)[_IS_ON] = False


def preempts() -> bool:
    return bool(vars(builtins)[_IS_ON])


def instrument(tree: ast.Module, path: str) -> None:
    """Changes one of the program's files before it is compiled."""
    if statements.is_generated(path):
        return
    loops = [node for node in ast.walk(tree) if isinstance(node, ast.While)]
    _add_ticks(tree, _changes_in(tree), in_function=False)
    for loop in loops:
        loop.body.insert(0, ast.copy_location(_call(_LAP), loop))


def _changes_in(tree: ast.Module) -> set[ast.AST]:
    """The statements that may change what other threads see. An object that is being built is private."""
    nodes = list(ast.walk(tree))
    constructors = [node for node in nodes if isinstance(node, ast.FunctionDef) and node.name == "__init__"]
    changes = {*statements.shared_assignments_in(tree), *filter(_changes_collection, nodes)}
    return changes.difference(*map(ast.walk, constructors))


def _changes_collection(node: ast.AST) -> bool:
    callee = node.value.func if isinstance(node, ast.Expr) and isinstance(node.value, ast.Call) else None
    return isinstance(callee, ast.Attribute) and callee.attr in _CHANGING_METHODS


def _add_ticks(node: ast.AST, changes: set[ast.AST], in_function: bool) -> None:
    if isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef)):
        in_function = expressions.may_switch_in(node)
    elif isinstance(node, ast.ClassDef):
        in_function = False
    for child in ast.iter_child_nodes(node):
        _add_ticks(child, changes, in_function)
    for field in ("body", "orelse", "finalbody") if in_function else ():
        block = getattr(node, field, None)
        if isinstance(block, list):
            block[:] = [each for one in block for each in _with_tick(one, one in changes)]


def _with_tick(statement: ast.stmt, is_change: bool) -> list[ast.stmt]:
    # A docstring has to stay first.
    if isinstance(statement, ast.Expr) and isinstance(statement.value, ast.Constant):
        return [statement]
    # A breakpoint that is added after a failure was stored must not change its run.
    if breakpoints.is_breakpoint(statement):
        return [statement]
    name = _LOG_TICK if log_lines.is_log_line(statement) else _CHANGE_TICK if is_change else _TICK
    tick = ast.If(ast.Name(_IS_ON, ast.Load()), [_call(name)], [])
    return [ast.copy_location(tick, statement), statement]


def _call(name: str) -> ast.stmt:
    return ast.Expr(ast.Call(ast.Name(name, ast.Load()), [], []))


def _stretch() -> _Stretch | None:
    """None if the strand cannot wait now, because a finalizer runs while it is being switched."""
    strand = kernel.current
    if strand.is_waiting or strand.has_ended or strand in kernel.ready:
        return None
    stretch = _stretches.get(strand)
    if stretch is None or stretch.turn != strand.turn:
        stretch = _stretches[strand] = _Stretch()
    return stretch


def _refuel() -> None:
    global _places_left
    _places_left = int(kernel.dice.random() * 2 * _places_mean)


def _tick(holds: tuple[float, float, float] | None = HOLDS) -> None:
    """Inside a statement, `holds` is None."""
    global _places_left
    if _switching == "never" or kernel.is_frozen:
        return
    if _switching == "often":
        return _hold(holds)
    _places_left -= 1
    if _places_left >= 0:
        return
    _refuel()
    stretch = _stretch()
    if stretch is None or stretch.preemptions >= PREEMPTIONS_MAX or threading.active_count() == 1:
        return
    _interrupt(stretch, kernel.dice.random() * LOST_SECONDS_MAX)


def _hold(holds: tuple[float, float, float] | None) -> None:
    stretch = _stretch()
    if stretch is None or stretch.preemptions >= HOLDS_MAX or threading.active_count() == 1:
        return
    stretch.holds = holds or stretch.holds
    share, shortest, longest = LIKELY_HOLDS if stretch.has_released else stretch.holds
    stretch.has_released = False
    if kernel.dice.random() < share:
        _interrupt(stretch, shortest * (longest / shortest) ** kernel.dice.random())


def _interrupt(stretch: _Stretch, seconds: float) -> None:
    stretch.preemptions += 1
    with sites.interruption():
        kernel.preempt(seconds)
    stretch.turn = kernel.current.turn


def _inner_tick() -> None:
    if preempts():
        _tick(None)


def _log_tick() -> None:
    if not log_lines.is_next_free():
        _tick(LIKELY_HOLDS)


def _lap() -> None:
    global _laps_left
    if kernel.is_frozen:
        return
    _laps_left -= 1
    if _laps_left > 0:
        return
    _laps_left = LAPS_PER_CHECK
    stretch = _stretch()
    if stretch is None:
        return
    stretch.laps += LAPS_PER_CHECK
    variables = _variables_of(sys._getframe(1))
    stretch.idle_laps = stretch.idle_laps + LAPS_PER_CHECK if variables == stretch.variables else 0
    stretch.variables = variables
    if stretch.idle_laps >= IDLE_LAPS_MIN:
        stretch.computing_since = None
        kernel.nap()
    elif stretch.laps % LAPS_PER_NAP == 0 or stretch.laps in HASTENED_LAPS:
        _nap_while_computing(stretch)
    stretch.turn = kernel.current.turn


def _nap_while_computing(stretch: _Stretch) -> None:
    """A nap ends the step, so the watchdog never sees an endless loop. Loops that run together share a limit.

    It is a refusal and no failure: the loop may count while it waits, or other threads may still respond.
    """
    global _napping_cpu_seconds
    if stretch.computing_since is None:
        stretch.computing_since = _real_thread_time()
    seconds = _real_thread_time() - stretch.computing_since
    _napping_cpu_seconds += seconds
    if _loop_cpu_seconds_max is not None and _napping_cpu_seconds > _loop_cpu_seconds_max:
        refusals.refuse(f"a while loop that computes for over {_loop_cpu_seconds_max} s without waiting")
    try:
        kernel.nap()
    finally:
        _napping_cpu_seconds -= seconds


def _variables_of(frame: types.FrameType) -> list[object]:
    snapshot = frame.f_locals
    variables = [frame.f_code, *map(_summary, snapshot.values())]
    # Before 3.13 the frame keeps this copy, and so would keep open a socket that the program has dropped.
    if sys.version_info < (3, 13) and frame.f_code.co_flags & _HAS_FAST_LOCALS:
        snapshot.clear()
    return variables


def _summary(value: object) -> object:
    """What shows a loop's progress. It keeps no object alive, and depends on no address.

    Floats are left out, because one that changes is probably a reading of the clock.
    """
    if type(value) in _SCALARS:
        return value
    return len(value) if isinstance(value, _SIZED) and type(value) in _SIZED else None
