"""The blocking server, whose handlers run in the program's thread pool."""
from __future__ import annotations

import logging
import math
import threading
import traceback
from collections.abc import Callable, Iterable
from concurrent.futures import Executor
from typing import Any, NoReturn

from .. import uncaught
from ..refusals import refuse
from . import _wire
from ._serving import BaseServer, Context, Exchange, ServerState
from ._settings import GivenOptions
from ._threads import Callbacks
from ._types import GenericRpcHandler, RpcMethodHandler, Status, StatusCode

_LOGGER = logging.getLogger("grpc._server")
# What grpcio reports as the time remaining of a call without a deadline.
_FOREVER = float(2**63)
_callbacks = Callbacks()


class ServicerContext(Context):
    def is_active(self) -> bool:
        return self._exchange.is_active()

    def time_remaining(self) -> float:
        left = self._exchange.time_remaining()
        return _FOREVER if left is None else left

    def cancel(self) -> None:
        self._exchange.cancel()

    def add_callback(self, callback: Callable[[], object]) -> bool:
        return self._exchange.watch(lambda: _callbacks.add(callback))

    def send_initial_metadata(self, initial_metadata: Any) -> None:
        self._exchange.send_head(initial_metadata)

    def details(self) -> bytes | None:
        return None if self._exchange.details is None else self._exchange.details.encode()

    def abort(self, code: StatusCode, details: str) -> NoReturn:
        if code is StatusCode.OK:
            _LOGGER.error("abort() called with StatusCode.OK; returning UNKNOWN")
            code, details = StatusCode.UNKNOWN, ""
        self.set_code(code)
        self.set_details(details)
        self._exchange.is_aborted = True
        raise Exception()

    def abort_with_status(self, status: Status) -> NoReturn:
        self.set_trailing_metadata(status.trailing_metadata)
        self.abort(status.code, status.details)


def _handle(exchange: Exchange, handler: RpcMethodHandler) -> None:
    try:
        exchange.respond(*_outcome(exchange, handler))
    except Exception:
        # As in grpcio, invalid trailers leave the call unanswered.
        traceback.print_exc()


def _outcome(exchange: Exchange, handler: RpcMethodHandler) -> tuple[StatusCode, str, bytes | None]:
    # The call may have ended while it waited for a thread.
    if not exchange.is_active():
        return StatusCode.CANCELLED, "", None
    try:
        message = exchange.message()
        request = _wire.converted(message, handler.request_deserializer, "Exception deserializing request!")
        try:
            response = handler.unary_unary(request, ServicerContext(exchange))
        except Exception as error:
            details = f"Exception calling application: {error}"
            if not exchange.is_aborted:
                uncaught.note(error)
                _LOGGER.exception(details)
            return StatusCode.UNKNOWN, details, None
        message = _wire.converted(response, handler.response_serializer, "Failed to serialize response!")
        return StatusCode.OK, "", message
    except _wire.Failure as failure:
        return failure.code, failure.details, None


class Server(BaseServer):
    _is_running = False

    def __init__(
        self,
        thread_pool: Executor,
        handlers: Iterable[GenericRpcHandler] | None = None,
        interceptors: object = None,
        options: GivenOptions = None,
        maximum_concurrent_rpcs: int | None = None,
        compression: object = None,
        xds: bool = False,
    ) -> None:
        if xds:
            refuse("gRPC's xDS")

        def dispatch(exchange: Exchange, handler: RpcMethodHandler, on_end: Callable[[Any], None]) -> None:
            pool = getattr(handler.unary_unary, "experimental_thread_pool", None) or thread_pool
            future = pool.submit(_handle, exchange, handler)
            if maximum_concurrent_rpcs is not None:
                future.add_done_callback(on_end)

        super().__init__(ServerState(options, maximum_concurrent_rpcs, dispatch), handlers, interceptors)
        self._stopped = threading.Event()

    def start(self) -> None:
        if self._state.has_started:
            raise ValueError("Cannot start already-started server!")
        self._is_running = True
        self._state.start()

    def wait_for_termination(self, timeout: float | None = None) -> bool:
        """True if the timeout passed first."""
        return not self._stopped.wait(timeout)

    def stop(self, grace: float | None) -> threading.Event:
        if not self._state.has_started:
            never_started = threading.Event()
            never_started.set()
            return never_started
        self._is_running = False
        self._state.stop(grace, self._stopped.set)
        return self._stopped

    def __del__(self) -> None:
        # As in grpcio, a server that the program no longer refers to stops.
        if self._is_running:
            self.stop(math.inf)
