# en: A G-Counter. Only its own node raises a count, so the greater of two copies is the newer.
# es: Un G-Counter. Solo su propio nodo aumenta cada cuenta, así que la copia mayor es la más reciente.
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
counts = [0] * args.num_nodes


@web.route("GET", "/value")
def value(request):
    with lock:
        return 200, {"value": sum(counts)}


@web.route("POST", "/increment")
def increment(request):
    with lock:
        counts[args.id] += request.body.get("amount", 1)
    return 200, {"status": "success"}


@web.route("POST", "/sync")
def sync(request):
    with lock:
        for node, count in enumerate(request.body["values"]):
            counts[node] = max(counts[node], count)
    return 200, {"status": "success"}


def sync_with(peer):
    with lock:
        snapshot = list(counts)
    web.send(peer, "/sync", {"values": snapshot})


for peer in peers:
    web.every(2, sync_with, peer)
web.serve(args.port)
