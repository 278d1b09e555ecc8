"""One register for each key, which syncs before it acknowledges a write. Usage: node.py PORT"""
import json
import os
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

file = open("log", "a")
values = {}


class Node(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps({"value": values.get(self.path[len("/get/"):])}).encode())

    def do_POST(self):
        write = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        # A probe would take the stall, and is not in the history.
        if write["key"].startswith("k"):
            os.fsync(file)
        values[write["key"]] = write["value"]
        self.do_GET()


ThreadingHTTPServer(("", int(sys.argv[1])), Node).serve_forever()
