"""Serves JSON over HTTP with asyncio, one request on each connection. Handlers run in a pool of threads."""
import asyncio
import json
from concurrent.futures import ThreadPoolExecutor
from http import HTTPStatus
from typing import Callable

from cluster import HOST, PORT, Json, Response


async def read_request(reader: asyncio.StreamReader) -> tuple[str, Json]:
    first, *lines = (await reader.readuntil(b"\r\n\r\n")).decode().strip().split("\r\n")
    headers = dict(line.lower().split(":", 1) for line in lines)
    content = await reader.readexactly(int(headers.get("content-length", 0)))
    return first.split()[1].split("?")[0], json.loads(content or "{}")


def encode(status: int, body: Json) -> bytes:
    content = json.dumps(body)
    lines = [
        f"HTTP/1.1 {status} {HTTPStatus(status).phrase}",
        "Connection: close",
        "Content-Type: application/json",
        f"Content-Length: {len(content)}",
    ]
    if "location" in body:
        lines.append(f"Location: {body['location']}")
    return "\r\n".join([*lines, "", content]).encode()


def serve(handle: Callable[[str, Json], Response]) -> None:
    """Calls `handle` with the path and body of each request. Never returns."""
    pool = ThreadPoolExecutor(100)

    async def respond(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            path, body = await read_request(reader)
            writer.write(encode(*await asyncio.wrap_future(pool.submit(handle, path, body))))
            await writer.drain()
        except (ConnectionError, asyncio.IncompleteReadError):
            pass  # The other side has given up.
        finally:
            writer.close()

    async def listen() -> None:
        server = await asyncio.start_server(respond, HOST, PORT)
        await server.serve_forever()

    asyncio.run(listen())
