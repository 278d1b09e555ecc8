"""The blocking client. Programs name this module's private classes in `except` clauses."""
from __future__ import annotations

import functools
from collections.abc import Callable
from types import TracebackType
from typing import Any

from .. import retries
from . import _wire
from ._calls import BaseChannel, ChannelState, Method, Rpc
from ._settings import GivenOptions
from ._threads import LOCK, Callbacks, Timer
from ._types import (
    Call, ChannelConnectivity, Future, FutureCancelledError, FutureTimeoutError, RpcError, StatusCode,
)

_Subscriber = Callable[[ChannelConnectivity], object]
# A real server nearly always starts the handler of a dropped call before it hears of the cancellation.
_HEAD_START_SECONDS = 0.02


class _RpcFuture(Future):
    def __init__(self, rpc: Rpc, callbacks: Callbacks) -> None:
        self._rpc = rpc
        self._callbacks = callbacks

    def _ended(self, timeout: float | None = None) -> Rpc:
        with LOCK:
            if not self._rpc.changed.wait_for(self._rpc.is_done, timeout):
                raise FutureTimeoutError()
        return self._rpc

    def cancel(self) -> bool:
        with LOCK:
            return self._rpc.cancel()

    def cancelled(self) -> bool:
        return self._rpc.is_cancelled

    def running(self) -> bool:
        return not self._rpc.is_done()

    def done(self) -> bool:
        return self._rpc.is_done()

    def exception(self, timeout: float | None = None) -> RpcError | None:
        rpc = self._ended(timeout)
        if rpc.is_cancelled:
            raise FutureCancelledError()
        return self if rpc.code is not StatusCode.OK and isinstance(self, RpcError) else None

    def result(self, timeout: float | None = None) -> Any:
        error = self.exception(timeout)
        if error is not None:
            raise error
        return self._rpc.response

    def traceback(self, timeout: float | None = None) -> TracebackType | None:
        try:
            self.result(timeout)
        except RpcError as error:
            return error.__traceback__
        return None

    def add_callback(self, callback: Callable[[], object]) -> bool:
        rpc, callbacks = self._rpc, self._callbacks
        with LOCK:
            if rpc.is_done():
                return False
            rpc.watchers.append(lambda: callbacks.add(callback) if rpc.is_done() else None)
            return True

    def add_done_callback(self, fn: Callable[[Any], object]) -> None:
        if not self.add_callback(functools.partial(fn, self)):
            fn(self)

    def __del__(self) -> None:
        # As in grpcio, a call ends if the program keeps neither its future nor a callback.
        if self._rpc.is_done():
            return
        cancel = functools.partial(self._rpc.cancel, "Cancelled upon garbage collection!")
        with LOCK:
            if self._rpc.connection is None:
                cancel()
            else:
                Timer(_HEAD_START_SECONDS, cancel)


class _CallView(_RpcFuture, RpcError, Call):
    """As in grpcio, one object is the call, its future and its error."""

    def __init__(self, rpc: Rpc, callbacks: Callbacks) -> None:
        RpcError.__init__(self)
        _RpcFuture.__init__(self, rpc, callbacks)

    def is_active(self) -> bool:
        return self.running()

    def time_remaining(self) -> float | None:
        return self._rpc.time_remaining()

    def initial_metadata(self) -> _wire.Metadata:
        with LOCK:
            self._rpc.watchers.append(self._rpc.changed.notify_all)
            self._rpc.changed.wait_for(self._rpc.has_head)
        return self._rpc.initial_metadata()

    def trailing_metadata(self) -> _wire.Metadata:
        return self._ended().trailing_metadata()

    def code(self) -> StatusCode | None:
        return self._ended().code

    def details(self) -> str:
        return self._ended().details

    def debug_error_string(self) -> str:
        return self._ended().debug_error_string()

    def __repr__(self) -> str:
        return self._rpc.describe(type(self).__name__)

    __str__ = __repr__


class _InactiveRpcError(_CallView):
    """What a blocking call raises."""


class _Rendezvous(_CallView):
    """The base of what `future` and `with_call` return."""


class _MultiThreadedRendezvous(_Rendezvous):
    """What `future` and `with_call` return."""


class UnaryUnaryMultiCallable:
    def __init__(self, method: Method) -> None:
        self._method = method

    def __call__(self, request: Any, *args: Any, **named: Any) -> Any:
        return self._complete(self._start(request, *args, **named)).response

    def with_call(self, request: Any, *args: Any, **named: Any) -> tuple[Any, Call]:
        rpc = self._complete(self._start(request, *args, **named))
        return rpc.response, _MultiThreadedRendezvous(rpc, self._method.channel.callbacks)

    def future(self, request: Any, *args: Any, **named: Any) -> _MultiThreadedRendezvous:
        rpc = self._start(request, *args, **named)
        with LOCK:
            rpc.expire_in_background()
        return _MultiThreadedRendezvous(rpc, self._method.channel.callbacks)

    def _start(
        self,
        request: Any,
        timeout: float | None = None,
        metadata: Any = None,
        credentials: object = None,
        wait_for_ready: bool | None = None,
        compression: object = None,
    ) -> Rpc:
        method = self._method
        rpc = method.prepare(timeout, metadata, credentials, wait_for_ready)
        try:
            message = _wire.converted(request, method.serializer, "Exception serializing request!")
        except _wire.Failure as failure:
            rpc.code, rpc.details = failure.code, failure.details
            raise _InactiveRpcError(rpc, method.channel.callbacks) from None
        with LOCK:
            if method.channel.is_closed:
                raise ValueError("Cannot invoke RPC on closed channel!")
            method.start(rpc, message)
        if rpc.is_done():
            retries.on_failure(method.channel.authority)
        return rpc

    def _complete(self, rpc: Rpc) -> Rpc:
        with LOCK:
            if not rpc.changed.wait_for(rpc.is_done, rpc.time_remaining()):
                rpc.expire()
        if rpc.code is not StatusCode.OK:
            raise _InactiveRpcError(rpc, self._method.channel.callbacks)
        return rpc


class Channel(BaseChannel):
    _callable_type = UnaryUnaryMultiCallable

    def __init__(self, target: str, options: GivenOptions = None, compression: object = None) -> None:
        self._subscriptions: list[tuple[_Subscriber, _Subscriber]] = []
        self._state = ChannelState(target, options)

    def subscribe(self, callback: _Subscriber, try_to_connect: bool | None = None) -> None:
        callbacks, subchannel = self._state.callbacks, self._state.subchannel

        def watcher(state: ChannelConnectivity) -> None:
            callbacks.add(functools.partial(callback, state))

        with LOCK:
            self._subscriptions.append((callback, watcher))
            subchannel.watchers.append(watcher)
            watcher(subchannel.state)
            if try_to_connect:
                subchannel.connect()

    def unsubscribe(self, callback: _Subscriber) -> None:
        with LOCK:
            for subscription in [pair for pair in self._subscriptions if pair[0] == callback][:1]:
                self._subscriptions.remove(subscription)
                self._state.subchannel.watchers.remove(subscription[1])

    def close(self) -> None:
        self._unsubscribe_all()
        self._state.close()

    def _unsubscribe_all(self) -> None:
        for callback, _ in list(self._subscriptions):
            self.unsubscribe(callback)

    __del__ = _unsubscribe_all

    def __enter__(self) -> Channel:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


def channel_ready_future(channel: Channel) -> Future:
    readiness = Rpc(b"", b"", None, None)

    def update(state: ChannelConnectivity) -> None:
        if state is ChannelConnectivity.READY:
            with LOCK:
                readiness.finish(StatusCode.OK, "")

    readiness.watchers.append(lambda: channel.unsubscribe(update))
    channel.subscribe(update, try_to_connect=True)
    return _RpcFuture(readiness, Callbacks())
