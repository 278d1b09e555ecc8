"""The asyncio server. Each call is a task, which is cancelled with the call."""
from __future__ import annotations

import asyncio
import inspect
import logging
from collections.abc import Callable, Iterable
from concurrent.futures import Executor
from typing import Any, Generic, NoReturn, TypeVar

from ... import uncaught
from .. import _server, _wire
from .._serving import BaseServer, Context, Exchange, ServerState
from .._settings import GivenOptions
from .._types import GenericRpcHandler, RpcMethodHandler, Status, StatusCode
from ._types import AbortError, UsageError, post

_Request = TypeVar("_Request")
_Response = TypeVar("_Response")


class ServicerContext(Context, Generic[_Request, _Response]):
    def time_remaining(self) -> float | None:
        return self._exchange.time_remaining()

    def details(self) -> str:
        return self._exchange.details or ""

    def cancelled(self) -> bool:
        return self._exchange.is_cancelled

    def done(self) -> bool:
        return not self._exchange.is_active()

    def add_done_callback(self, callback: Callable[[Any], object]) -> None:
        loop = asyncio.get_running_loop()

        def report() -> None:
            post(loop, lambda: callback(self))

        if not self._exchange.watch(report):
            report()

    async def send_initial_metadata(self, initial_metadata: Any) -> None:
        self._exchange.send_head(initial_metadata)

    async def abort(self, code: StatusCode, details: str = "", trailing_metadata: Any = ()) -> NoReturn:
        """The status is sent at once, so a handler that catches the error cannot change it."""
        if self._exchange.is_aborted:
            raise UsageError("Abort already called!")
        self._exchange.is_aborted = True
        self._exchange.code = code
        self._exchange.details = details or self._exchange.details
        self._exchange.trailers = trailing_metadata or self._exchange.trailers
        self._exchange.respond(code, "")
        raise AbortError("Locally aborted.")

    async def abort_with_status(self, status: Status) -> NoReturn:
        await self.abort(status.code, status.details, status.trailing_metadata)


async def _handle(exchange: Exchange, handler: RpcMethodHandler, pool: Executor | None) -> None:
    behavior, deserialize, serialize = handler.unary_unary, *handler[2:4]
    try:
        request = exchange.message() if deserialize is None else deserialize(exchange.message())
        if inspect.iscoroutinefunction(behavior):
            response = await behavior(request, ServicerContext(exchange))
        else:
            context = _server.ServicerContext(exchange)
            response = await asyncio.get_running_loop().run_in_executor(pool, behavior, request, context)
        if exchange.code not in (None, StatusCode.OK):
            response = None
        elif serialize is not None:
            response = serialize(response)
        exchange.respond(StatusCode.OK, "", response)
    except _wire.Failure as failure:
        exchange.respond(failure.code, failure.details)
    except Exception as error:
        if not exchange.is_aborted:
            uncaught.note(error)
            logging.getLogger("grpc._cython.cygrpc").exception(
                "Unexpected [%s] raised by servicer method [%s]", type(error).__name__, exchange.path
            )
            exchange.details = f"Unexpected {type(error)}: {error}"
        exchange.respond(StatusCode.UNKNOWN, "")


class Server(BaseServer):
    def __init__(
        self,
        migration_thread_pool: Executor | None = None,
        handlers: Iterable[GenericRpcHandler] | None = None,
        interceptors: object = None,
        options: GivenOptions = None,
        maximum_concurrent_rpcs: int | None = None,
        compression: object = None,
    ) -> None:
        state = ServerState(options, maximum_concurrent_rpcs, self._dispatch)
        super().__init__(state, handlers, interceptors)
        self._pool = migration_thread_pool
        self._loop = asyncio.get_event_loop()
        self._stopped = asyncio.Event()
        # The event loop does not keep its tasks alive.
        self._tasks: dict[asyncio.Task[None], None] = {}

    def _dispatch(self, exchange: Exchange, handler: RpcMethodHandler, on_end: Callable[[Any], None]) -> None:
        def begin() -> None:
            task = self._loop.create_task(_handle(exchange, handler, self._pool))
            self._tasks[task] = None
            task.add_done_callback(self._tasks.pop)
            task.add_done_callback(on_end)
            if not exchange.watch(lambda: post(self._loop, task.cancel) if exchange.is_cancelled else None):
                task.cancel()

        self._loop.call_soon_threadsafe(begin)

    async def start(self) -> None:
        if self._state.is_stopping:
            raise UsageError("Server not in ready state")
        if not self._state.has_started:
            self._state.start()

    async def stop(self, grace: float | None) -> None:
        if self._state.has_started:
            self._state.stop(grace, lambda: post(self._loop, self._stopped.set))
            await self._stopped.wait()

    async def wait_for_termination(self, timeout: float | None = None) -> bool:
        """True if the timeout passed first."""
        try:
            await asyncio.wait_for(self._stopped.wait(), timeout)
        except asyncio.TimeoutError:
            return True
        return False
