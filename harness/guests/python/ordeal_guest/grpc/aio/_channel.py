"""The asyncio client."""
from __future__ import annotations

import asyncio
import contextlib
from collections.abc import Callable, Generator
from typing import Any

from ...refusals import refuse
from .. import _wire
from .._calls import BaseChannel, ChannelState, Method, Rpc
from .._settings import GivenOptions
from .._threads import LOCK
from .._types import ChannelConnectivity, StatusCode
from ._types import AioRpcError, Metadata, UsageError, post


async def _until(holds: Callable[[], bool], watchers: list[Any]) -> None:
    """The watchers are called whenever the condition may have changed."""
    loop, event = asyncio.get_running_loop(), asyncio.Event()

    def check(*_: object) -> None:
        if holds():
            post(loop, event.set)

    with LOCK:
        if holds():
            return
        watchers.append(check)
    try:
        await event.wait()
    finally:
        with LOCK:
            watchers.remove(check)


class UnaryUnaryCall:
    def __init__(self, rpc: Rpc) -> None:
        self._rpc = rpc

    async def _ended(self) -> Rpc:
        await _until(self._rpc.is_done, self._rpc.watchers)
        return self._rpc

    def __await__(self) -> Generator[Any, None, Any]:
        try:
            yield from self._ended().__await__()
        except asyncio.CancelledError:
            self.cancel()
            raise
        self._raise_for_status()
        return self._rpc.response

    def _raise_for_status(self) -> None:
        rpc = self._rpc
        if rpc.is_cancelled:
            raise asyncio.CancelledError()
        if rpc.code is not None and rpc.code is not StatusCode.OK:
            metadata = Metadata(*rpc.initial_metadata()), Metadata(*rpc.trailing_metadata())
            raise AioRpcError(rpc.code, *metadata, rpc.details, rpc.debug_error_string())

    def cancel(self) -> bool:
        with LOCK:
            return self._rpc.cancel()

    def cancelled(self) -> bool:
        return self._rpc.code is StatusCode.CANCELLED

    def done(self) -> bool:
        return self._rpc.is_done()

    def time_remaining(self) -> float | None:
        return self._rpc.time_remaining()

    def add_done_callback(self, callback: Callable[[UnaryUnaryCall], object]) -> None:
        loop = asyncio.get_event_loop()
        with LOCK:
            if not self.done():
                self._rpc.watchers.append(lambda: post(loop, lambda: callback(self)) if self.done() else None)
                return
        callback(self)

    async def wait_for_connection(self) -> None:
        await _until(self._rpc.has_head, self._rpc.watchers)
        self._raise_for_status()

    async def initial_metadata(self) -> Metadata:
        await _until(self._rpc.has_head, self._rpc.watchers)
        return Metadata(*self._rpc.initial_metadata())

    async def trailing_metadata(self) -> Metadata:
        return Metadata(*(await self._ended()).trailing_metadata())

    async def code(self) -> StatusCode | None:
        return (await self._ended()).code

    async def details(self) -> str:
        return (await self._ended()).details

    async def debug_error_string(self) -> str:
        return (await self._ended()).debug_error_string()

    def __repr__(self) -> str:
        return self._rpc.describe("_AioCall")


class UnaryUnaryMultiCallable:
    def __init__(self, method: Method) -> None:
        self._method = method

    def __call__(
        self,
        request: Any,
        *,
        timeout: float | None = None,
        metadata: Any = None,
        credentials: object = None,
        wait_for_ready: bool | None = None,
        compression: object = None,
    ) -> UnaryUnaryCall:
        method = self._method
        if method.channel.is_closed:
            raise UsageError("Channel is closed.")
        rpc = method.prepare(timeout, metadata, credentials, wait_for_ready)
        try:
            message = _wire.converted(request, method.serializer, "Exception serializing request!")
        except _wire.Failure:
            # grpcio logs the error and sends an empty message.
            message = b""
        with LOCK:
            method.start(rpc, message)
            rpc.expire_in_background()
        return UnaryUnaryCall(rpc)


class Channel(BaseChannel):
    _callable_type = UnaryUnaryMultiCallable

    def __init__(
        self,
        target: str,
        options: GivenOptions = None,
        compression: object = None,
        interceptors: object = None,
    ) -> None:
        if interceptors:
            refuse("gRPC interceptors")
        self._state = ChannelState(target, options)

    def get_state(self, try_to_connect: bool = False) -> ChannelConnectivity:
        if self._state.is_closed:
            return ChannelConnectivity.SHUTDOWN
        with LOCK:
            state = self._state.subchannel.state
            if try_to_connect:
                self._state.subchannel.connect()
        return state

    async def wait_for_state_change(self, last_observed_state: ChannelConnectivity) -> None:
        if self._state.is_closed:
            raise UsageError("Channel is closed.")
        await _until(lambda: self.get_state() is not last_observed_state, self._state.subchannel.watchers)

    async def channel_ready(self) -> None:
        while (state := self.get_state(try_to_connect=True)) is not ChannelConnectivity.READY:
            await self.wait_for_state_change(state)

    async def close(self, grace: float | None = None) -> None:
        if grace:
            with contextlib.suppress(asyncio.TimeoutError):
                await asyncio.wait_for(self._drain(), grace)
        with LOCK:
            for rpc in list(self._state.rpcs):
                rpc.cancel()
            self._state.close()

    async def _drain(self) -> None:
        for rpc in list(self._state.rpcs):
            await _until(rpc.is_done, rpc.watchers)

    async def __aenter__(self) -> Channel:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.close()
