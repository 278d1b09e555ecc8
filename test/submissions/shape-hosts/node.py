"""Last write wins, written for three machines: one port, hard-coded hosts, and no arguments."""
import json, socket, threading, time, urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

HOSTS, PORT = ['192.0.2.10', '192.0.2.11', 'replica3'], 8080
me = socket.gethostbyname(socket.gethostname())
store, lock = {}, threading.Lock()  # key -> [clock, address, value]


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        key = self.path.split('?')[0].removeprefix('/get/')
        self.respond({'value': store.get(key, [None])[-1]})

    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers['Content-Length'])))
        with lock:
            if self.path == '/put':
                body = {body['key']: [store.get(body['key'], [0])[0] + 1, me, body['value']]}
            store.update({key: max(entry, store.get(key, [])) for key, entry in body.items()})
        self.respond({})

    def respond(self, body):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())


def gossip(host):
    while True:
        time.sleep(0.1)
        with lock:
            state = json.dumps(store).encode()
        try:
            urllib.request.urlopen(f'http://{host}:{PORT}/gossip', state, timeout=0.5).close()
        except OSError:
            pass


if me not in map(socket.gethostbyname, HOSTS):
    raise SystemExit(f'{me} is not one of {HOSTS}')
for host in HOSTS:
    if socket.gethostbyname(host) != me:
        threading.Thread(target=gossip, args=[host], daemon=True).start()
ThreadingHTTPServer((me, PORT), Handler).serve_forever()
