# en: JSON over HTTP, with the standard library. You need not change this file.
# es: JSON sobre HTTP, con la biblioteca estándar. No necesitas cambiar este archivo.
import json
import threading
import time
import traceback
from http.client import HTTPConnection, HTTPException
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingTCPServer
from urllib.parse import parse_qsl, unquote, urlsplit

routes = {}


# en: Registers a function that takes a Request and returns (status, body). Calls overlap, in threads.
# es: Registra una función que recibe un Request y devuelve (estado, cuerpo). Se ejecuta en varios hilos.
def route(method, path):
    def register(function):
        routes[method, path] = function
        return function
    return register


# en: For /get/x?level=ONE, `route` is "/get", `key` is "x" and `query` is {"level": "ONE"}.
# es: En /get/x?level=ONE, `route` es "/get", `key` es "x" y `query` es {"level": "ONE"}.
class Request:
    def __init__(self, path, body):
        url = urlsplit(path)
        name, _, key = url.path[1:].partition("/")
        self.route = "/" + name
        self.key = unquote(key)
        self.query = dict(parse_qsl(url.query))
        self.body = body


# en: Sends a POST, or a GET if there is no body. Returns (status, body), or (None, None) if no
# en: response arrives. The other node may have handled the request all the same.
# es: Envía un POST, o un GET si no hay cuerpo. Devuelve (estado, cuerpo), o (None, None) si no llega
# es: respuesta. Aun así, el otro nodo puede haber atendido la solicitud.
def send(node_url, path, body=None, timeout=1):
    connection = HTTPConnection(urlsplit(node_url).netloc, timeout=timeout)
    try:
        if body is None:
            connection.request("GET", path)
        else:
            connection.request("POST", path, json.dumps(body).encode(), {"Content-Type": "application/json"})
        response = connection.getresponse()
        return response.status, json.load(response)
    except (OSError, HTTPException, ValueError):
        return None, None
    finally:
        connection.close()


# en: Calls work(*args) again and again in a thread of its own, with this pause before each call.
# es: Llama a work(*args) una y otra vez en un hilo propio, con esta pausa antes de cada llamada.
def every(seconds, work, *args):
    def repeat():
        while True:
            time.sleep(seconds)
            work(*args)
    threading.Thread(target=repeat, daemon=True).start()


def serve(port):
    Server(("127.0.0.1", port), Handler).serve_forever()


# en: An exception becomes a 500 that names it, so that the tests can show it to you.
# es: Una excepción se convierte en un 500 que la nombra, para que las pruebas puedan mostrártela.
def response_of(function, request):
    try:
        status, body = function(request)
        return status, body
    except Exception as error:
        traceback.print_exc()
        return 500, {"error": f"{type(error).__name__} in {function.__name__}: {error}"}


class Server(ThreadingTCPServer):
    allow_reuse_address = True
    daemon_threads = True
    request_queue_size = 128


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def handle(self):
        try:
            super().handle()
        except ConnectionError:
            # en: The other side has given up.
            # es: El otro extremo dejó de esperar.
            pass

    def do_GET(self):
        self.do_POST()

    def do_POST(self):
        length = int(self.headers.get("Content-Length", 0))
        content = self.rfile.read(length)
        if len(content) < length:
            return
        request = Request(self.path, json.loads(content or "{}"))
        function = routes.get((self.command, request.route))
        if function is None:
            self.respond(404, {"error": "no such route"})
        else:
            self.respond(*response_of(function, request))

    def respond(self, status, body):
        content = json.dumps(body).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    def log_message(self, *_):
        pass
