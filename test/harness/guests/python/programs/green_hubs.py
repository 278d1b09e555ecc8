"""Threads that stay real, as with grequests. Each has a hub of its own."""
import http.server
import sys
import threading

import gevent
from gevent import monkey

monkey.patch_all(thread=False, select=False)

import urllib.request


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(self.path.encode())


def serve():
    server = http.server.HTTPServer(("127.0.0.1", int(sys.argv[1])), Handler)
    is_listening.set()
    server.serve_forever()


def get(path):
    with urllib.request.urlopen(f"http://127.0.0.1:{sys.argv[1]}/{path}") as response:
        return response.read()


def ask(name):
    jobs = [gevent.spawn(get, f"{name}{index}") for index in range(2)]
    answers[name] = [job.get() for job in jobs]


is_listening, answers = threading.Event(), {}
threading.Thread(target=serve, daemon=True).start()
is_listening.wait()
for names in "ab", "cd":
    askers = [threading.Thread(target=ask, args=[name]) for name in names]
    for asker in askers:
        asker.start()
    for asker in askers:
        asker.join()
print(sorted(answers.items()))
print("done")
