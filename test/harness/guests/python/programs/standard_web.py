"""HTTP and XML-RPC with the standard library."""
import http.client
import http.server
import sys
import threading
import urllib.request
import xmlrpc.client
import xmlrpc.server

from showing import attempt

port = int(sys.argv[1])
finished = threading.Event()


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if self.path == "/slow":
            finished.wait()
        if self.path == "/broken":
            raise ValueError
        self.send_response(404 if self.path == "/missing" else 200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


def post(path, timeout=30):
    return urllib.request.urlopen(f"http://127.0.0.1:{port}{path}", b"body", timeout).read()


attempt("down", lambda: post("/"))
server = http.server.ThreadingHTTPServer(("127.0.0.1", port), Handler)
threading.Thread(target=server.serve_forever, args=[0.05]).start()
for path in "/", "/missing", "/broken":
    attempt(path, lambda: post(path))
attempt("slow", lambda: post("/slow", 0.3))
finished.set()
connection = http.client.HTTPConnection("localhost", port)
for text in "first", "second":
    connection.request("POST", "/", text)
    print(connection.getresponse().read())
connection.close()
server.shutdown()

rpc = xmlrpc.server.SimpleXMLRPCServer(("127.0.0.1", 0))
rpc.register_function(lambda one, other: one / other, "divide")
threading.Thread(target=rpc.serve_forever, daemon=True).start()
proxy = xmlrpc.client.ServerProxy(f"http://127.0.0.1:{rpc.server_address[1]}")
attempt("call", lambda: proxy.divide(6, 3))
attempt("fault", lambda: proxy.divide(6, 0))
print("done")
