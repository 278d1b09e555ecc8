"""A channel and its calls, as the blocking and the asyncio interface both need them."""
from __future__ import annotations

import threading
from collections.abc import Callable
from typing import Any, NoReturn

from ..refusals import refuse
from . import _hpack, _wire
from ._settings import GivenOptions, Options, authority_of
from ._subchannel import Request, Subchannel
from ._threads import LOCK, Callbacks, Timer
from ._types import Codec, StatusCode
from ._utilities import VERSION


class Rpc(Request):
    """Its methods need LOCK."""

    def __init__(self, head: bytes, body: bytes, deserializer: Codec, timeout: float | None) -> None:
        super().__init__(head, body, deserializer, timeout)
        self.details = ""
        self.response: Any = None
        self.is_cancelled = False
        self.channel: ChannelState | None = None
        self.changed = threading.Condition(LOCK)
        # Each is called with LOCK held, when the call makes progress and when it ends.
        self.watchers: list[Callable[[], object]] = []
        self._timer: Timer | None = None

    def is_done(self) -> bool:
        return self.code is not None

    def has_head(self) -> bool:
        return self.is_done() or bool(self.header_blocks)

    def initial_metadata(self) -> _wire.Metadata:
        # A response without a message may have only trailers.
        heads = [block for block in self.header_blocks if "grpc-status" not in dict(block)]
        return _wire.metadata_of(heads[0] if heads else ())

    def trailing_metadata(self) -> _wire.Metadata:
        trailers = [block for block in self.header_blocks if "grpc-status" in dict(block)]
        return _wire.metadata_of(trailers[0] if trailers else ())

    def debug_error_string(self) -> str:
        if self.code is None or self.code is StatusCode.OK:
            return ""
        status = f'grpc_status:{self.code.value[0]}, grpc_message:"{self.details}"'
        return f"UNKNOWN:Error received from peer  {{{status}}}"

    def describe(self, name: str) -> str:
        if self.code is None:
            return f"<{name} object>"
        status = f'\tstatus = {self.code}\n\tdetails = "{self.details}"\n'
        if self.code is not StatusCode.OK:
            status += f'\tdebug_error_string = "{self.debug_error_string()}"\n'
        return f"<{name} of RPC that terminated with:\n{status}>"

    def expire_in_background(self) -> None:
        left = self.time_remaining()
        if left is not None and not self.is_done():
            self._timer = Timer(left, self.expire)

    def expire(self) -> None:
        self.abort(StatusCode.DEADLINE_EXCEEDED, "Deadline Exceeded")

    def cancel(self, details: str = "Locally cancelled by application!") -> bool:
        if self.is_done():
            return False
        self.is_cancelled = True
        self.abort(StatusCode.CANCELLED, details)
        return True

    def abort(self, code: StatusCode, details: str) -> None:
        if self.channel is None:
            self.finish(code, details)
        else:
            self.channel.subchannel.cancel(self, code, details)

    def on_progress(self) -> None:
        for watcher in self.watchers:
            watcher()

    def finish(self, code: StatusCode, details: str, response: object = None) -> None:
        if self.is_done():
            return
        self.code, self.details, self.response = code, details, response
        if self._timer is not None:
            self._timer.cancel()
        self.on_progress()
        self.watchers = []
        self.changed.notify_all()
        channel, self.channel = self.channel, None
        if channel is not None:
            del channel.rpcs[self]


class ChannelState:
    """A channel, its stubs and its open calls refer to this. It closes when the last of them is gone."""

    is_closed = True

    def __init__(self, target: str, options: GivenOptions) -> None:
        self.authority = authority_of(_wire.text_of(target))
        self.callbacks = Callbacks()
        # A dictionary has an order, unlike a set.
        self.rpcs: dict[Rpc, None] = {}
        parsed = Options(options)
        with LOCK:
            self.subchannel = Subchannel.acquire(self.authority, parsed)
        self.is_closed = False

    def close(self) -> None:
        with LOCK:
            if not self.is_closed:
                self.is_closed = True
                for rpc in list(self.rpcs):
                    rpc.abort(StatusCode.CANCELLED, "Channel closed!")
                self.subchannel.release()

    def __del__(self) -> None:
        self.close()


class Method:
    """A unary method of a stub."""

    def __init__(self, channel: ChannelState, path: str, serializer: Codec, deserializer: Codec) -> None:
        self.channel, self.serializer = channel, serializer
        self._path, self._deserializer = path, deserializer
        # Programs often create a stub for one call, so most methods are never used.
        self._head = b""

    def prepare(self, timeout: float | None, metadata: Any, credentials: object, is_patient: object) -> Rpc:
        if credentials is not None:
            refuse("gRPC credentials")
        self._head = self._head or _hpack.encode([
            (":method", "POST"),
            (":scheme", "http"),
            (":path", self._path),
            (":authority", self.channel.authority.encode().decode("latin-1")),
            ("content-type", "application/grpc"),
            ("te", "trailers"),
            ("user-agent", f"grpc-python/{VERSION}"),
        ])
        rpc = Rpc(self._head + _hpack.encode(_wire.headers_of(metadata)), b"", self._deserializer, timeout)
        rpc.waits_for_ready = bool(is_patient)
        return rpc

    def start(self, rpc: Rpc, message: bytes) -> None:
        """Needs LOCK."""
        try:
            rpc.body = _wire.framed(message, self.channel.subchannel.options.send_limit)
        except _wire.Failure as failure:
            return rpc.finish(failure.code, failure.details)
        if rpc.time_remaining() == 0:
            return rpc.expire()
        rpc.channel = self.channel
        self.channel.rpcs[rpc] = None
        self.channel.subchannel.start(rpc)


class StreamingMethod:
    """A stub may have streaming methods, as long as they are not called."""

    def __init__(self, method: str, *_: object, **__: object) -> None:
        self._path = method

    def __call__(self, *_: object, **__: object) -> NoReturn:
        refuse(f"gRPC streams ({self._path})")

    with_call = future = __call__


class BaseChannel:
    _state: ChannelState
    _callable_type: Any

    def unary_unary(
        self,
        method: str,
        request_serializer: Codec = None,
        response_deserializer: Codec = None,
        _registered_method: bool = False,
    ) -> Any:
        return self._callable_type(Method(self._state, method, request_serializer, response_deserializer))

    unary_stream = stream_unary = stream_stream = StreamingMethod
