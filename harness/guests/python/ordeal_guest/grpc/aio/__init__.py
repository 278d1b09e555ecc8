"""Unary calls with asyncio. They use the same connections and threads as blocking calls."""
from .._unsupported import placeholders
from ._channel import Channel, UnaryUnaryCall, UnaryUnaryMultiCallable
from ._server import Server, ServicerContext
from ._types import AbortError, AioRpcError, BaseError, InternalError, Metadata, UsageError

__all__ = [
    "AbortError", "AioRpcError", "BaseError", "Call", "Channel", "InternalError", "Metadata", "Server",
    "ServicerContext", "UnaryUnaryCall", "UnaryUnaryMultiCallable", "UsageError", "insecure_channel",
    "server",
]

Call = UnaryUnaryCall
insecure_channel = Channel
server = Server

__getattr__ = placeholders(
    "grpc.aio",
    rejected="secure_channel init_grpc_aio shutdown_grpc_aio",
    inert="""
        ClientCallDetails ClientInterceptor EOF InterceptedUnaryUnaryCall RpcContext ServerInterceptor
        StreamStreamCall StreamStreamClientInterceptor StreamStreamMultiCallable StreamUnaryCall
        StreamUnaryClientInterceptor StreamUnaryMultiCallable UnaryStreamCall UnaryStreamClientInterceptor
        UnaryStreamMultiCallable UnaryUnaryClientInterceptor""",
)
