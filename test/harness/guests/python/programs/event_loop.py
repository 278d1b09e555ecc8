"""asyncio: tasks, streams, datagrams, threads, stdin and signals."""
import asyncio
import os
import signal
import sys

port = int(sys.argv[1])


async def after(seconds, value):
    await asyncio.sleep(seconds)
    return value


async def shout(reader, writer):
    writer.writelines([(await reader.readline()).upper(), b"!"])
    await writer.drain()
    writer.close()


class Echo(asyncio.DatagramProtocol):
    def __init__(self):
        self.received = asyncio.Queue()

    def datagram_received(self, data, source):
        self.received.put_nowait(data)


async def main():
    loop = asyncio.get_running_loop()
    print(await asyncio.gather(after(0.02, "a"), after(0, "b")))
    print(sorted([await one for one in asyncio.as_completed([after(0.01, 1), after(0.01, 2)])]))
    slow = asyncio.create_task(after(30, None))
    print(isinstance(slow, asyncio.Task), isinstance(slow, asyncio.Future), len(asyncio.all_tasks()))
    try:
        await asyncio.wait_for(slow, 0.01)
    except asyncio.TimeoutError:
        print("timed out", slow.cancelled())
    print(await asyncio.to_thread(lambda: asyncio.run_coroutine_threadsafe(after(0, "back"), loop).result()))
    timer = asyncio.create_task(after(0.02, None))
    while not timer.done():
        await asyncio.sleep(0)

    try:
        await asyncio.open_connection("127.0.0.1", port)
    except ConnectionRefusedError:
        print("refused")
    async with await asyncio.start_server(shout, "127.0.0.1", port):
        reader, writer = await asyncio.open_connection("localhost", port)
        writer.write(b"hello\n")
        print(await reader.read())
        writer.close()
    transport, echo = await loop.create_datagram_endpoint(Echo, local_addr=("127.0.0.1", 0))
    transport.sendto(b"datagram", transport.get_extra_info("sockname"))
    print(await echo.received.get())

    stdin = asyncio.StreamReader()
    await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(stdin), sys.stdin)
    print([line async for line in stdin])
    stopped = asyncio.Event()
    loop.add_signal_handler(signal.SIGTERM, stopped.set)
    os.kill(os.getpid(), signal.SIGTERM)
    await stopped.wait()
    stdout, _ = await loop.connect_write_pipe(asyncio.Protocol, os.fdopen(os.dup(1), "wb"))
    stdout.write(b"done\n")


asyncio.run(main())
