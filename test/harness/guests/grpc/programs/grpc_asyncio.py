"""Unary calls with grpc.aio."""
import asyncio

import grpc


async def echo(request, context):
    await context.send_initial_metadata((("id", dict(context.invocation_metadata()).get("id", "none")),))
    context.set_trailing_metadata((("left", str(context.time_remaining() is None)),))
    return request


async def abort(request, context):
    await context.abort(grpc.StatusCode.NOT_FOUND, "no such key")


async def set_code(request, context):
    context.set_code(grpc.StatusCode.ABORTED)
    context.set_details("conflict")


async def fail(request, context):
    raise ValueError("boom")


async def show(title, call):
    try:
        print(title, "->", await call)
    except grpc.aio.AioRpcError as error:
        print(title, "raised", error.code(), error.details(), isinstance(error, grpc.RpcError))
    except asyncio.CancelledError:
        print(title, "was cancelled")


async def main():
    events = asyncio.Queue()

    async def hang(request, context):
        events.put_nowait("entered")
        try:
            await asyncio.Event().wait()
        finally:
            events.put_nowait("left")

    behaviors = {"Echo": echo, "Abort": abort, "SetCode": set_code, "Fail": fail, "Hang": hang}
    behaviors["Blocking"] = lambda request, context: request * 2
    handlers = {name: grpc.unary_unary_rpc_method_handler(run) for name, run in behaviors.items()}
    server = grpc.aio.server()
    server.add_generic_rpc_handlers([grpc.method_handlers_generic_handler("T", handlers)])
    target = f"127.0.0.1:{server.add_insecure_port('127.0.0.1:0')}"
    await server.start()
    async with grpc.aio.insecure_channel(target) as channel:
        print(channel.get_state(), await channel.channel_ready(), channel.get_state())
        for name in ("Echo", "Blocking", "Abort", "SetCode", "Fail", "Missing"):
            await show(name, channel.unary_unary(f"/T/{name}")(b"hi"))
        call = channel.unary_unary("/T/Echo")(b"", metadata=grpc.aio.Metadata(("id", "7")), timeout=60)
        print(await call.initial_metadata(), (await call.trailing_metadata())["left"], await call.code())
        print(await asyncio.gather(*(channel.unary_unary("/T/Echo")(bytes([n])) for n in range(5))))

        call = channel.unary_unary("/T/Hang")(b"")
        print(await events.get(), call.cancel(), await events.get(), call.cancelled())
        await show("cancelled", call)
        task = asyncio.ensure_future(channel.unary_unary("/T/Hang")(b""))
        print(await events.get(), task.cancel(), await events.get())
        call = channel.unary_unary("/T/Hang")(b"")
        await events.get()
        print(await channel.unary_unary("/T/Hang")(b"", timeout=0.05).code())
    await show("closed during a call", call)
    print(await server.wait_for_termination(0.01), await server.stop(None))
    print(await server.wait_for_termination())
    async with grpc.aio.insecure_channel(target) as channel:
        print(await channel.unary_unary("/T/Echo")(b"").code())


asyncio.run(main())
print("done")
