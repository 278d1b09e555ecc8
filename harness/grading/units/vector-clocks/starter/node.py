# en: A store that does not replicate yet. README.md says what it must do.
# es: Un almacén que todavía no replica. README.md explica lo que debe hacer.
import argparse
import threading

import web

parser = argparse.ArgumentParser()
parser.add_argument("--id", type=int, required=True)
parser.add_argument("--port", type=int, required=True)
parser.add_argument("--peers", default="")
args = parser.parse_args()
peers = [f"http://127.0.0.1:{port}" for port in args.peers.split(",") if port]

lock = threading.Lock()
versions = {}


@web.route("GET", "/get")
def get(request):
    with lock:
        version = versions.get(request.key)
    if version is None:
        return 404, {"error": "key not found"}
    return 200, version


@web.route("POST", "/put")
def put(request):
    with lock:
        # en: Your code here: give the write a clock that follows the stored one and the client's.
        # es: Tu código aquí: da a la escritura un reloj posterior al guardado y al del cliente.
        clock = {}
        versions[request.body["key"]] = {"value": request.body["value"], "vector_clock": clock}
    return 200, {"status": "success", "vector_clock": clock}


@web.route("POST", "/sync")
def sync(request):
    # en: Your code here: for each key, choose between your version and the one that arrived.
    # es: Tu código aquí: para cada clave, elige entre tu versión y la recibida.
    return 200, {"status": "success"}


def sync_with(peer):
    # en: Your code here: send your versions with web.send(peer, "/sync", ...).
    # es: Tu código aquí: envía tus versiones con web.send(peer, "/sync", ...).
    pass


for peer in peers:
    web.every(2, sync_with, peer)
web.serve(args.port)
