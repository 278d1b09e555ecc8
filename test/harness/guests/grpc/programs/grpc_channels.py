"""How gRPC channels connect, fail and recover, and how servers stop."""
import queue
import socket
import threading
from concurrent import futures

import grpc

entered, release = queue.Queue(), threading.Event()
slow_retries = [("grpc.initial_reconnect_backoff_ms", 60_000)]
fast_retries = [("grpc.initial_reconnect_backoff_ms", 100), ("grpc.max_reconnect_backoff_ms", 100)]


def hold(request, context):
    entered.put(request)
    release.wait()
    return request


def serve(target, **named):
    handlers = {
        "Echo": grpc.unary_unary_rpc_method_handler(lambda request, context: request),
        "Hold": grpc.unary_unary_rpc_method_handler(hold),
    }
    server = grpc.server(futures.ThreadPoolExecutor(4), **named)
    server.add_generic_rpc_handlers([grpc.method_handlers_generic_handler("T", handlers)])
    server.add_insecure_port(target)
    server.start()
    return server


def free_target():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return f"127.0.0.1:{probe.getsockname()[1]}"


def echo(channel, **named):
    return channel.unary_unary("/T/Echo").future(b"hi", **named).code()


target = free_target()
patient, eager = grpc.insecure_channel(target, slow_retries), grpc.insecure_channel(target, fast_retries)
print("nothing listens", echo(patient), echo(eager), echo(eager, wait_for_ready=True, timeout=0.05))
print(patient.unary_unary("/T/Echo").future(b"").details().startswith("failed to connect to all addresses"))
try:
    grpc.channel_ready_future(eager).result(timeout=0.05)
except grpc.FutureTimeoutError:
    print("not ready")
waiting = eager.unary_unary("/T/Echo").future(b"waited", wait_for_ready=True)
server = serve(target)
print(waiting.result(), grpc.channel_ready_future(eager).result())
print("still backing off", echo(patient))
with grpc.insecure_channel(target, slow_retries) as twin:
    print("an equal channel shares the back-off", echo(twin, timeout=0.1) is not grpc.StatusCode.OK)
for form in (target, f"ipv4:{target}", f"dns:///{target}"):
    with grpc.insecure_channel(form) as fresh:
        print("a fresh channel connects", echo(fresh))
with grpc.insecure_channel(target, [("grpc.max_send_message_length", 1)]) as narrow:
    print("too large to send", echo(narrow))

held = eager.unary_unary("/T/Hold").future(b"finished")
entered.get()
stopped = server.stop(60)
print("a grace period waits for calls", stopped.wait(0.05))
release.set()
print(held.result(), stopped.wait(), echo(eager))

release.clear()
server = serve(target, maximum_concurrent_rpcs=1)
held = eager.unary_unary("/T/Hold").future(b"", wait_for_ready=True)
entered.get()
print("over the limit", echo(eager))
server.stop(None).wait()
print("stopped during a call", held.code())
release.set()

with socket.socket() as mute:
    mute.bind(("127.0.0.1", 0))
    mute.listen()
    target = f"127.0.0.1:{mute.getsockname()[1]}"
    with grpc.insecure_channel(target) as channel:
        print("no handshake", echo(channel, timeout=0.05))
    try:
        serve(target)
    except RuntimeError as error:
        print(str(error).startswith("Failed to bind to address"))
print("done")
