"""
Stands in for grpcio, whose C core has its own threads, clocks and sockets. It makes and serves unary calls
over cleartext HTTP/2, with the standard library, and runs generated stubs unchanged.
"""
import logging
import sys

from . import _channel, _server, _utilities, aio, experimental
from ._channel import Channel, UnaryUnaryMultiCallable, channel_ready_future
from ._server import Server, ServicerContext
from ._types import (
    Call, ChannelConnectivity, Compression, Future, FutureCancelledError, FutureTimeoutError,
    GenericRpcHandler, HandlerCallDetails, RpcContext, RpcError, RpcMethodHandler, ServiceRpcHandler, Status,
    StatusCode, method_handlers_generic_handler, stream_stream_rpc_method_handler,
    stream_unary_rpc_method_handler, unary_stream_rpc_method_handler, unary_unary_rpc_method_handler,
)
from ._unsupported import placeholders
from ._utilities import VERSION

__all__ = [
    "Call", "Channel", "ChannelConnectivity", "Compression", "Future", "FutureCancelledError",
    "FutureTimeoutError", "GenericRpcHandler", "HandlerCallDetails", "RpcContext", "RpcError",
    "RpcMethodHandler", "Server", "ServiceRpcHandler", "ServicerContext", "Status", "StatusCode",
    "UnaryUnaryMultiCallable", "channel_ready_future", "insecure_channel", "method_handlers_generic_handler",
    "server", "stream_stream_rpc_method_handler", "stream_unary_rpc_method_handler",
    "unary_stream_rpc_method_handler", "unary_unary_rpc_method_handler",
]
__version__ = VERSION

insecure_channel = Channel
server = Server

# As in grpcio, a handler's exception is logged only if the program has set up logging.
logging.getLogger("grpc").addHandler(logging.NullHandler())

__getattr__ = placeholders(
    "grpc",
    rejected="""
        access_token_call_credentials alts_channel_credentials alts_server_credentials
        composite_call_credentials composite_channel_credentials compute_engine_channel_credentials
        dynamic_ssl_server_credentials insecure_server_credentials intercept_channel local_channel_credentials
        local_server_credentials metadata_call_credentials protos protos_and_services secure_channel services
        ssl_channel_credentials ssl_server_certificate_configuration ssl_server_credentials
        xds_channel_credentials xds_server_credentials LocalConnectionType""",
    inert="""
        AuthMetadataContext AuthMetadataPlugin AuthMetadataPluginCallback CallCredentials ChannelCredentials
        ClientCallDetails ServerCertificateConfiguration ServerCredentials ServerInterceptor
        StreamStreamClientInterceptor StreamStreamMultiCallable StreamUnaryClientInterceptor
        StreamUnaryMultiCallable UnaryStreamClientInterceptor UnaryStreamMultiCallable
        UnaryUnaryClientInterceptor""",
)

# This package is imported under another name. The import system would run its modules again for these.
for _module in _channel, _server, _utilities, aio, experimental:
    sys.modules["grpc" + _module.__name__.removeprefix(__name__)] = _module
