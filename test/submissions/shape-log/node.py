"""A leader appends writes to its log file and forwards them to its followers. There is no read route."""
import os, sys, urllib.request
from http.server import BaseHTTPRequestHandler, HTTPServer

port, role, peers = sys.argv[1:]
log = os.open('writes.log', os.O_WRONLY | os.O_CREAT | os.O_APPEND)


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        entry = self.rfile.read(int(self.headers['Content-Length']))
        if role == 'follower' and self.path != '/replicate':
            return self.send_error(403)
        os.write(log, entry + b'\n')
        for peer in peers.split(',') if role == 'leader' else []:
            try:
                urllib.request.urlopen(f'{peer}/replicate', entry, timeout=0.2).close()
            except OSError:
                pass
        self.send_response(204)
        self.end_headers()


HTTPServer(('127.0.0.1', int(port)), Handler).serve_forever()
