# en: A counter that does not replicate yet. README.md says what it must do.
# es: Un contador que todavía no replica. README.md explica lo que debe hacer.
import argparse
import threading

import web

parser = argparse.ArgumentParser()
parser.add_argument("--id", type=int, required=True)
parser.add_argument("--port", type=int, required=True)
parser.add_argument("--peers", default="")
parser.add_argument("--num-nodes", type=int, required=True)
args = parser.parse_args()
peers = [f"http://127.0.0.1:{port}" for port in args.peers.split(",") if port]

lock = threading.Lock()
# en: Your code here: two totals cannot be merged. Choose a state that can.
# es: Tu código aquí: dos totales no se pueden fusionar. Elige un estado que sí lo permita.
total = 0


@web.route("GET", "/value")
def value(request):
    with lock:
        return 200, {"value": total}


@web.route("POST", "/increment")
def increment(request):
    global total
    with lock:
        total += request.body.get("amount", 1)
    return 200, {"status": "success"}


@web.route("POST", "/sync")
def sync(request):
    # en: Your code here: merge the state that arrived into yours.
    # es: Tu código aquí: fusiona el estado recibido con el tuyo.
    return 200, {"status": "success"}


def sync_with(peer):
    # en: Your code here: send your state with web.send(peer, "/sync", ...).
    # es: Tu código aquí: envía tu estado con web.send(peer, "/sync", ...).
    pass


for peer in peers:
    web.every(2, sync_with, peer)
web.serve(args.port)
