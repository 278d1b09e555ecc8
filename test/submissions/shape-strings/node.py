"""Last write wins. Reads are GETs with a body, values must be strings, and writes carry the client's clock."""
import json, sys, threading, time, urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

port, peers = int(sys.argv[1]), sys.argv[2].split(',')
store, lock = {}, threading.Lock()  # key -> [clock, port, value]


class Handler(BaseHTTPRequestHandler):
    def handle_request(self):
        body = json.loads(self.rfile.read(int(self.headers['Content-Length'])))
        with lock:
            status, response = self.apply(body)
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(response).encode())

    def apply(self, body):
        if self.command == 'POST':
            store.update({key: max(entry, store.get(key, [])) for key, entry in body.items()})
            return 200, {}
        clock, _, value = store.get(body['key'], [0, 0, None])
        if self.command == 'GET':
            return 200, {'value': value, 'clock': clock}
        if not isinstance(body['value'], str):
            return 400, {'error': 'value must be a string'}
        store[body['key']] = [max(clock, body['clock']) + 1, port, body['value']]
        return 200, {'clock': store[body['key']][0]}

    do_GET = do_PUT = do_POST = handle_request


def gossip(peer):
    while True:
        time.sleep(0.1)
        with lock:
            state = json.dumps(store).encode()
        try:
            urllib.request.urlopen(f'{peer}/gossip', state, timeout=0.5).close()
        except OSError:
            pass


for peer in peers:
    threading.Thread(target=gossip, args=[peer], daemon=True).start()
ThreadingHTTPServer(('127.0.0.1', port), Handler).serve_forever()
