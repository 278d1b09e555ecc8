"""Statuses, metadata, deadlines and futures of unary gRPC calls."""
import json
import queue
import threading
from concurrent import futures

import grpc

entered, left = queue.Queue(), queue.Queue()


def encode(value):
    if value is None:
        raise TypeError("no message")
    return json.dumps(value).encode()


def fail(request, context):
    raise KeyError(request)


def set_code(request, context):
    context.set_code(grpc.StatusCode.NOT_FOUND)
    context.set_details("no está: 100%")
    context.set_trailing_metadata((("leader", "n2"),))
    return request or None


def describe(request, context):
    context.send_initial_metadata((("first", "1"),))
    context.set_trailing_metadata((("last-bin", b"\0\xff"),))
    seen = [(one.key, repr(one.value)) for one in context.invocation_metadata() if one.key != "user-agent"]
    return [seen, context.peer().startswith("ipv4:127.0.0.1:"), 30 < context.time_remaining() < 62]


def hang(request, context):
    ended = threading.Event()
    if context.add_callback(ended.set):
        entered.put(request)
        ended.wait()
    left.put(context.is_active())
    return request


behaviors = {
    "Echo": lambda request, context: request,
    "Size": lambda request, context: "x" * request,
    "Abort": lambda request, context: context.abort(grpc.StatusCode[request], "stop"),
    "Nothing": lambda request, context: None,
    "Fail": fail,
    "SetCode": set_code,
    "Describe": describe,
    "Hang": hang,
}
handlers = {
    name: grpc.unary_unary_rpc_method_handler(run, json.loads, encode) for name, run in behaviors.items()
}
handlers["Watch"] = grpc.unary_stream_rpc_method_handler(lambda request, context: iter(()))
server = grpc.server(futures.ThreadPoolExecutor(4), [grpc.method_handlers_generic_handler("T", handlers)])
target = f"127.0.0.1:{server.add_insecure_port('127.0.0.1:0')}"
server.start()
channel = grpc.insecure_channel(target)
channel.unary_stream("/T/Watch")


def method(name, serialize=encode, deserialize=json.loads):
    return channel.unary_unary(f"/T/{name}", serialize, deserialize)


def show(title, run, has_details=True):
    try:
        print(title, "->", run())
    except grpc.RpcError as error:
        details = has_details and (error.details(), tuple(map(tuple, error.trailing_metadata() or ())))
        print(title, "raised", type(error).__name__, error.code(), details, isinstance(error, grpc.Call))
    except Exception as error:
        print(title, "raised", type(error).__name__)


show("echo", lambda: method("Echo")({"a": 1}))
show("large", lambda: len(method("Echo")("x" * 200_000)))
show("response too large", lambda: method("Size")(4_200_000), has_details=False)
show("abort", lambda: method("Abort")("ABORTED"))
show("abort with OK", lambda: method("Abort")("OK"))
show("exception", lambda: method("Fail")("k"))
show("no response", lambda: method("Nothing")(1))
show("code", lambda: method("SetCode")(1))
show("code without a response", lambda: method("SetCode")(0))
show("unknown method", lambda: method("Missing")(1))
show("unserializable", lambda: method("Echo")(None))
show("garbled request", lambda: method("Echo", serialize=None)(b"{"))
show("garbled response", lambda: method("Echo", deserialize=int)("a"))
show("invalid metadata", lambda: method("Echo")(1, metadata=(("Upper", "a"),)))
show("expired", lambda: method("Echo")(1, timeout=-1), has_details=False)
show("compressed", lambda: method("Echo")(1, compression=grpc.Compression.Gzip))

response, call = method("Describe").with_call(1, 60, (("id", "7"), ("raw-bin", b"\x01\xfe")))
print(response, call.code(), call.initial_metadata(), call.trailing_metadata(), call.done())
try:
    method("Abort")("NOT_FOUND")
except grpc._channel._InactiveRpcError as error:
    print(str(error).splitlines()[:3])

future = method("Hang").future(1)
entered.get()
show("early result", lambda: future.result(timeout=0.01))
print(str(future), future.running(), future.time_remaining(), future.cancel(), future.cancel(), left.get())
print(future.cancelled(), future.code(), future.details())
show("cancelled result", future.result)

future = method("Hang").future(2)
entered.get()
del future
print("a dropped future is cancelled", left.get())

calls = [method("Echo").future(number) for number in range(20)]
print([call.result() for call in calls], calls[0].exception(), calls[0].cancel())
failed = method("Fail").future(1)
print(failed.exception() is failed, failed.code(), failed.cancelled())
show("failed result", failed.result)

nested = queue.Queue()
method("Echo").future(3).add_done_callback(lambda done: nested.put(method("Echo")(done.result() + 1)))
print("a callback may call", nested.get())

future = method("Hang").future(3)
entered.get()
show("deadline", lambda: method("Hang")(4, timeout=0.05), has_details=False)
show("deadline of a future", method("Hang").future(5, timeout=0.05).result, has_details=False)
channel.close()
print(future.code(), future.details())
show("closed", lambda: method("Echo")(1))
print(server.wait_for_termination(0.01), server.stop(None).wait(), server.wait_for_termination())
print("done")
