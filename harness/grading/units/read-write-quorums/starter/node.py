# en: A replica that serves clients from its own copy alone. README.md says what it must do.
# es: Una réplica que atiende a los clientes solo con su copia. README.md explica lo que debe hacer.
import argparse
import threading
import time

import web

parser = argparse.ArgumentParser()
parser.add_argument("--id", type=int, required=True)
parser.add_argument("--port", type=int, required=True)
parser.add_argument("--peers", default="")
parser.add_argument("--read-quorum", type=int, default=2)
parser.add_argument("--write-quorum", type=int, default=2)
args = parser.parse_args()
peers = [f"http://127.0.0.1:{port}" for port in args.peers.split(",") if port]

lock = threading.Lock()
records = {}


def load(key):
    with lock:
        return records.get(key)


def store(record):
    with lock:
        stored = records.get(record["key"])
        if stored is None or record["timestamp"] > stored["timestamp"]:
            records[record["key"]] = record


def response_with(record):
    if record is None:
        return 404, {"error": "key not found"}
    return 200, record


@web.route("GET", "/read_request")
def read_request(request):
    return response_with(load(request.key))


@web.route("POST", "/write_request")
def write_request(request):
    store(request.body)
    return 200, {"status": "success"}


@web.route("GET", "/client_read")
def client_read(request):
    # en: Your code here: gather R copies with web.send(peer, "/read_request/..."), and return the newest.
    # es: Tu código aquí: reúne R copias con web.send(peer, "/read_request/...") y devuelve la más reciente.
    return response_with(load(request.key))


@web.route("POST", "/client_write")
def client_write(request):
    record = {"key": request.body["key"], "value": request.body["value"], "timestamp": time.time()}
    store(record)
    # en: Your code here: gather W confirmations with web.send(peer, "/write_request", record).
    # es: Tu código aquí: reúne W confirmaciones con web.send(peer, "/write_request", record).
    return 200, {"status": "success"}


web.serve(args.port)
