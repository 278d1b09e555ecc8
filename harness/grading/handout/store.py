"""A key-value node without replication. Your task is to add it."""
import argparse
import json
import threading
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingTCPServer
from urllib.request import Request, urlopen

parser = argparse.ArgumentParser()
parser.add_argument("--id", type=int, required=True)
parser.add_argument("--port", type=int, required=True)
parser.add_argument("--peers", default="", help="ports of the other nodes, e.g. 5002,5003")
args = parser.parse_args()
peers = [int(port) for port in args.peers.split(",") if port]

lock = threading.Lock()
values = {}


def send(port, path, body):
    """Posts JSON to another node. Returns its response, or None on an error or timeout."""
    headers = {"Content-Type": "application/json"}
    request = Request(f"http://127.0.0.1:{port}{path}", json.dumps(body).encode(), headers)
    try:
        with urlopen(request, timeout=1) as response:
            return json.load(response)
    except (OSError, ValueError):
        return None


class Node(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    # Headers and body are sent separately, which would otherwise delay each response by 40 ms.
    disable_nagle_algorithm = True

    def do_GET(self):
        if not self.path.startswith("/get/"):
            return self.respond(404, {"error": "no such route"})
        key = self.path[len("/get/"):]
        with lock:
            if key in values:
                return self.respond(200, {"value": values[key]})
        self.respond(404, {"error": "not found"})

    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "{}")
        if self.path == "/put":
            with lock:
                values[body["key"]] = body["value"]
            # Your code here: save the update to disk and replicate it, e.g. send(port, "/replicate", body).
            return self.respond(200, {"status": "success"})
        if self.path == "/cas":
            with lock:
                if values.get(body["key"]) != body["from"]:
                    return self.respond(409, {"error": "value does not match"})
                values[body["key"]] = body["to"]
            return self.respond(200, {"status": "success"})
        self.respond(404, {"error": "no such route"})

    def respond(self, status, body):
        content = json.dumps(body).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    def log_message(self, *_):
        pass


class Server(ThreadingTCPServer):
    """Unlike HTTPServer, it does not look up its host name, which can take half a minute on macOS."""

    allow_reuse_address = daemon_threads = True
    request_queue_size = 128


Server(("127.0.0.1", args.port), Node).serve_forever()
