"""Serves JSON over HTTP, with a thread for each connection."""
import json
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingTCPServer
from typing import Any, Callable

from cluster import HOST, PORT, Json, Response


class Server(ThreadingTCPServer):
    allow_reuse_address = True
    daemon_threads = True
    request_queue_size = 128


def serve(handle: Callable[[str, Json], Response]) -> None:
    """Calls `handle` with the path and body of each request. Never returns."""

    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"
        disable_nagle_algorithm = True

        def handle(self) -> None:
            try:
                super().handle()
            except ConnectionError:
                pass  # The other side has given up.

        def do_GET(self) -> None:
            self.do_POST()

        def do_POST(self) -> None:
            length = int(self.headers.get("Content-Length", 0))
            content = self.rfile.read(length)
            if len(content) == length:
                self.respond(*handle(self.path.split("?")[0], json.loads(content or "{}")))

        def respond(self, status: int, body: Json) -> None:
            content = json.dumps(body).encode()
            self.send_response(status)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(content)))
            if "location" in body:
                self.send_header("Location", body["location"])
            self.end_headers()
            self.wfile.write(content)

        def log_message(self, format: str, *args: Any) -> None:
            pass

    Server((HOST, PORT), Handler).serve_forever()
