"""Nodes register once with a proxy, which must be running. Followers serve reads from the leader's file."""
import json, os, random, sys, urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

role, port, proxy = sys.argv[1:]
members = {'leader': [], 'follower': []}


def call(url, body=None):
    with urllib.request.urlopen(url, body and json.dumps(body).encode(), timeout=1) as response:
        return json.load(response)


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        if not self.path.startswith('/get/'):
            return self.send_error(404)
        if role == 'proxy':
            return self.respond(call(random.choice(members['follower']) + self.path))
        key = self.path.split('?')[0].removeprefix('/get/')
        with open('leader.log') as log:
            writes = [json.loads(line) for line in log if line.endswith('\n')]
        self.respond({'value': {write['key']: write['value'] for write in writes}.get(key)})

    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers['Content-Length'])))
        if self.path == '/register':
            members[body['role']].append(body['url'])
        elif role == 'proxy':
            call(members['leader'][0] + self.path, body)
        else:
            os.write(log_file, (json.dumps(body) + '\n').encode())
        self.respond({})

    def respond(self, body):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())


if role == 'leader':
    log_file = os.open('leader.log', os.O_WRONLY | os.O_CREAT | os.O_APPEND)
if role != 'proxy':
    call(f'{proxy}/register', {'role': role, 'url': f'http://127.0.0.1:{port}'})
ThreadingHTTPServer(('127.0.0.1', int(port)), Handler).serve_forever()
