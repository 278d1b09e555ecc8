# en: A counter node without replication. Your task is to add it.
# es: Un nodo contador sin replicación. Tu tarea es añadirla.
import argparse
import json
import threading
from http.client import HTTPException
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingTCPServer
from urllib.request import Request, urlopen

parser = argparse.ArgumentParser()
parser.add_argument("--id", type=int, required=True)
parser.add_argument("--port", type=int, required=True)
parser.add_argument("--peers", default="", metavar="5002,5003")
args = parser.parse_args()
peers = [int(port) for port in args.peers.split(",") if port]

lock = threading.Lock()
total = 0


def send(port, path, body):
    # en: Posts JSON to another node. Returns its response, or None on an error or timeout.
    # es: Envía JSON a otro nodo. Devuelve su respuesta, o None si falla o tarda demasiado.
    headers = {"Content-Type": "application/json"}
    request = Request(f"http://127.0.0.1:{port}{path}", json.dumps(body).encode(), headers)
    try:
        with urlopen(request, timeout=1) as response:
            return json.load(response)
    except (OSError, HTTPException, ValueError):
        return None


class Node(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    # en: Headers and body are sent separately, which would otherwise delay each response by 40 ms.
    # es: Las cabeceras y el cuerpo van por separado, lo que de otro modo retrasaría cada respuesta 40 ms.
    disable_nagle_algorithm = True

    def do_GET(self):
        with lock:
            value = total
        if self.path == "/state":
            # en: Ordeal shows this in its report. Add your protocol's variables.
            # es: Ordeal muestra esto en su informe. Añade las variables de tu protocolo.
            return self.respond(200, {"total": value})
        if self.path != "/value":
            return self.respond(404, {"error": "no such route"})
        self.respond(200, {"value": value})

    def do_POST(self):
        global total
        body = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "{}")
        if self.path != "/increment":
            return self.respond(404, {"error": "no such route"})
        with lock:
            total += body.get("amount", 1)
        # en: Your code here: save the update to disk and replicate it, e.g. send(port, "/merge", body).
        # es: Tu código aquí: guarda el cambio en disco y replícalo, p. ej. send(port, "/merge", body).
        self.respond(200, {"status": "success"})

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
    # en: Unlike HTTPServer, it does not look up its host name, which can take half a minute on macOS.
    # es: A diferencia de HTTPServer, no busca su nombre de host, lo que en macOS puede tardar medio minuto.

    allow_reuse_address = daemon_threads = True
    request_queue_size = 128


Server(("127.0.0.1", args.port), Node).serve_forever()
