# en: A key-value node without replication. Your task is to add it.
# es: Un nodo clave-valor sin replicación. Tu tarea es añadirla.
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
values = {}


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


def handle(method, path, body):
    # en: Returns a status and a JSON body. Each connection has its own thread, so calls can overlap.
    # es: Devuelve un estado y un cuerpo JSON. Cada conexión tiene su hilo, así que puede haber llamadas simultáneas.
    if method == "GET" and path.startswith("/get/"):
        key = path[len("/get/"):]
        with lock:
            return (200, {"value": values[key]}) if key in values else (404, {"error": "not found"})
    if method == "POST" and path == "/put":
        with lock:
            values[body["key"]] = body["value"]
        # en: Your code here: save the update to disk and replicate it, e.g. send(port, "/replicate", body).
        # es: Tu código aquí: guarda el cambio en disco y replícalo, p. ej. send(port, "/replicate", body).
        return 200, {"status": "success"}
    if method == "POST" and path == "/cas":
        with lock:
            if values.get(body["key"]) != body["from"]:
                return 409, {"error": "value does not match"}
            values[body["key"]] = body["to"]
        return 200, {"status": "success"}
    if method == "GET" and path == "/state":
        # en: Ordeal shows this in its report. Add your protocol's variables.
        # es: Ordeal muestra esto en su informe. Añade las variables de tu protocolo.
        with lock:
            return 200, {"values": dict(values)}
    return 404, {"error": "no such route"}


class Node(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    # en: Headers and body are sent separately, which would otherwise delay each response by 40 ms.
    # es: Las cabeceras y el cuerpo van por separado, lo que de otro modo retrasaría cada respuesta 40 ms.
    disable_nagle_algorithm = True

    def do_GET(self):
        self.respond(*handle("GET", self.path, {}))

    def do_POST(self):
        length = int(self.headers.get("Content-Length", 0))
        content = self.rfile.read(length)
        if len(content) < length:
            # en: The connection broke in the middle of the request.
            # es: La conexión se cortó en mitad de la solicitud.
            return
        self.respond(*handle("POST", self.path, json.loads(content or "{}")))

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
