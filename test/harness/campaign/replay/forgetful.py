"""A register that loses its values in a restart. Threads serve the requests, and asyncio tasks do the writes."""
import asyncio
import json
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

values = {}
loop = asyncio.new_event_loop()


async def store(key, value):
    await asyncio.sleep(0.05)
    values[key] = value


async def tick():
    ticks = 0
    while True:
        await asyncio.sleep(0.04)
        ticks += 1


def look_up(key):
    return values.get(key)


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        value = look_up(self.path.rpartition("/")[2].partition("?")[0])
        self.answer(200, {"value": value})

    def do_POST(self):
        sent = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        asyncio.run_coroutine_threadsafe(store(sent["key"], sent["value"]), loop).result()
        self.answer(200, {"status": "success"})

    def answer(self, status, body):
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())


server = ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Handler)
threading.Thread(target=server.serve_forever, daemon=True).start()
loop.run_until_complete(tick())
