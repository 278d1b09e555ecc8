"""The places inside a statement at which CPython 3.11 can switch threads.

Its ceval.c looks for a waiting thread when a function starts, at a backward jump, and after a call. It does
not look when a Python function returns, and never inside C code, so `list(d.items())` stays atomic.

    f(x)                 called(hold(f), take()(x))
    [… for x in xs]      [… for x in map(second, zip(laps(True), xs))]
    lambda: x            lambda: called(True, None) or x
    with lock: return x  with leaving, lock: return x

The program's own frame still makes each call and advances each iterator. So tracebacks, `super()`,
`locals()` and the lines that `logging` names do not change.
"""
from __future__ import annotations

import ast
import builtins
import functools
import itertools
import operator
import sys
from types import FunctionType, MethodType
from typing import Any, Callable, Iterator, TypeVar

from . import breakpoints, kernel, log_lines, patching, statements

# Further places are skipped, so that a long computation is not slowed down until it looks endless.
PLACES_PER_STEP = 2000

_CALLED, _HOLD, _TAKE = "__ordeal_called__", "__ordeal_hold__", "__ordeal_take__"
_MAP, _SECOND, _ZIP, _LAPS = "__ordeal_map__", "__ordeal_second__", "__ordeal_zip__", "__ordeal_laps__"
_LEAVING = "__ordeal_leaving__"
_COMPREHENSIONS = ast.ListComp, ast.SetComp, ast.DictComp, ast.GeneratorExp

_Node = TypeVar("_Node", bound=ast.AST)

_is_own_file = functools.lru_cache(maxsize=None)(patching.is_own_file)
# A callee between `hold` and `take`. No thread is switched there.
_held: list[object] = []
_on_place: Callable[[], None]
_places_left = 0


def may_switch_in(function: ast.FunctionDef | ast.AsyncFunctionDef) -> bool:
    """Methods such as `__hash__` and `__del__` also run inside the simulator's own code."""
    return not function.name.endswith("__") or function.name in ("__init__", "__call__")


def places_in(tree: ast.Module) -> list[ast.AST]:
    """The nodes for `instrument`. Call it before anything is added to the tree."""
    nodes = list(_in_functions(tree))
    shared = set(statements.shared_assignments_in(tree))
    # If a call's result is dropped or only kept in a local, the place before the next statement will do.
    private = [node for node in nodes if isinstance(node, (ast.Expr, ast.Assign)) and node not in shared]
    final = {node.value for node in private if isinstance(node.value, ast.Call)}
    return [node for node in nodes if _is_place(node) and node not in final]


def _in_functions(tree: ast.Module) -> Iterator[ast.AST]:
    """Leaves out log lines and breakpoints, because adding one must not change a stored run."""
    pending: list[tuple[ast.AST, bool]] = [(tree, False)]
    for node, is_inside in pending:
        if isinstance(node, ast.stmt) and (log_lines.is_log_line(node) or breakpoints.is_breakpoint(node)):
            continue
        if isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef)):
            pending.extend((statement, True) for statement in node.body if may_switch_in(node))
            continue
        if isinstance(node, (ast.Lambda, ast.ClassDef)):
            is_inside = isinstance(node, ast.Lambda)
        if is_inside:
            yield node
        # A program can read an annotation back as text.
        annotation = node.annotation if isinstance(node, ast.AnnAssign) else None
        pending.extend((child, is_inside) for child in ast.iter_child_nodes(node) if child is not annotation)


def _is_place(node: ast.AST) -> bool:
    if isinstance(node, ast.With):
        # `__exit__` is then called in the middle of the caller's statement.
        return any(isinstance(inner, ast.Return) for inner in ast.walk(node))
    return isinstance(node, (ast.Call, ast.Lambda, *_COMPREHENSIONS))


def instrument(places: list[ast.AST]) -> None:
    """Changes these nodes in place."""
    for node in places:
        if isinstance(node, ast.Call):
            _instrument_call(node)
        elif isinstance(node, ast.Lambda):
            body = node.body
            entry = _call(body, _CALLED, _at(body, ast.Constant(True)), _at(body, ast.Constant(None)))
            node.body = _at(body, ast.BoolOp(ast.Or(), [entry, body]))
        elif isinstance(node, ast.With):
            node.items.insert(0, ast.withitem(_name(node.items[0].context_expr, _LEAVING), None))
        elif isinstance(node, _COMPREHENSIONS):
            for loop in node.generators:
                if not loop.is_async:
                    loop.iter = _with_laps(loop.iter, is_outermost=loop is node.generators[0])


def _instrument_call(node: ast.Call) -> None:
    callee, args, keywords = node.func, node.args, node.keywords
    if any(isinstance(one, ast.Starred) for one in args) or any(one.arg is None for one in keywords):
        # CALL_FUNCTION_EX looks after any callee.
        node.func = _name(node, _CALLED)
        node.args = [_at(node, ast.Constant(True)), _at(node, ast.Call(callee, args, keywords))]
    else:
        node.func, hold = _name(node, _CALLED), _name(node, _HOLD)
        _move_to_method_name(node, callee)
        real = ast.Call(_call(node, _TAKE), args, keywords)
        node.args = [_at(node, ast.Call(hold, [callee], [])), _at(node, real)]
    node.keywords = []


def _move_to_method_name(call: ast.Call, callee: Any) -> None:
    """The compiler does this in a chain of several lines, but will no longer see that a method is called."""
    since = (3, 11) if call.keywords else (3, 10)
    if sys.version_info >= since and isinstance(callee, ast.Attribute) and callee.end_lineno != call.lineno:
        assert callee.end_lineno is not None and callee.end_col_offset is not None
        call.lineno, call.col_offset = callee.end_lineno, max(0, callee.end_col_offset - len(callee.attr))


def _with_laps(items: ast.expr, is_outermost: bool) -> ast.expr:
    laps = _call(items, _LAPS, _at(items, ast.Constant(is_outermost)))
    return _call(items, _MAP, _name(items, _SECOND), _call(items, _ZIP, laps, items))


def _call(place: ast.AST, name: str, *args: ast.expr) -> ast.expr:
    return _at(place, ast.Call(_name(place, name), list(args), []))


def _name(place: ast.AST, name: str) -> ast.expr:
    return _at(place, ast.Name(name, ast.Load()))


def _at(place: ast.AST, node: _Node) -> _Node:
    return ast.copy_location(node, place)


def start(on_place: Callable[[], None]) -> None:
    """At the start of a life that runs the instrumented code."""
    global _on_place
    _on_place = on_place
    vars(builtins).update({_TAKE: _held.pop, _LAPS: _laps, _LEAVING: _Leaving()})
    vars(builtins).update({_MAP: map, _SECOND: operator.itemgetter(1), _ZIP: zip})
    kernel.before_step_ends.append(_watch_calls)
    _watch_calls()


def _watch_calls() -> None:
    global _places_left
    _places_left = PLACES_PER_STEP
    vars(builtins).update({_HOLD: _hold, _CALLED: _called})


def _skip_calls() -> None:
    """These only pass the callee and the result on, in C."""
    vars(builtins).update({_HOLD: _held.append, _CALLED: {}.get})


def _pass_place() -> bool:
    """Returns False if the step has had all its places."""
    global _places_left
    if _places_left == 0:
        return False
    if not kernel.is_frozen:
        _places_left -= 1
        if _places_left == 0:
            _skip_calls()
        _on_place()
    return True


def _hold(callee: Any) -> bool:
    """Returns whether a switch can follow the call. After a library's function, it stands for one inside."""
    _held.append(callee)
    function = callee.__func__ if type(callee) is MethodType else callee
    if type(function) is FunctionType:
        return not _is_own_file(function.__code__.co_filename)
    # Once the code is warm, these have instructions of their own, which do not look.
    return callee is not len and callee is not isinstance and callee is not type


def _called(can_switch: bool | None, result: object) -> object:
    if can_switch:
        _pass_place()
    return result


def _laps(is_outermost: bool) -> Iterator[object]:
    """Endless. Only the outermost loop has a place before its first item, where its function starts."""
    return itertools.chain([] if is_outermost else [None], iter(_pass_place, False), itertools.repeat(None))


class _Leaving:
    def __enter__(self) -> None:
        pass

    def __exit__(self, kind: object, *_: object) -> None:
        if kind is None:
            _pass_place()
