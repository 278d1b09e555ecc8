"""Generated stubs mention these functions, and older libraries find `aio` here."""
from . import aio
from ._unsupported import placeholders

__all__ = ["aio"]

__getattr__ = placeholders(
    "grpc.experimental",
    rejected="""
        unary_unary unary_stream stream_unary stream_stream insecure_channel_credentials
        wrap_server_method_handler gevent session_cache""",
)
