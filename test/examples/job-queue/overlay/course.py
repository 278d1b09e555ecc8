"""The course's library: JSON over HTTP. Grading replaces your copy."""
import json
import os
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.request import urlopen

PEERS = os.environ["PEERS"].split(",")
DATA = Path(os.environ["DATA"])


def post(peer, path):
    """Returns the body of a successful response, or None."""
    try:
        with urlopen(f"http://{peer}{path}", b"", timeout=1) as response:
            return json.load(response)
    except OSError:
        return None


def serve(routes):
    """A route takes a request's body, and returns a status and a body."""

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            text = self.rfile.read(int(self.headers["Content-Length"]))
            status, body = routes[self.path](json.loads(text or "{}"))
            self.send_response(status)
            self.end_headers()
            self.wfile.write(json.dumps(body).encode())

    address = (os.environ["HOST"], int(os.environ["PORT"]))
    ThreadingHTTPServer(address, Handler).serve_forever()
