# en: A store whose versions carry vector clocks. A version never changes once it is written.
# es: Un almacén con relojes vectoriales. Una versión no cambia una vez escrita.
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


def merged(one, other):
    return {node: max(one.get(node, 0), other.get(node, 0)) for node in {**one, **other}}


def includes(one, other):
    return all(one["vector_clock"].get(node, 0) >= count for node, count in other["vector_clock"].items())


# en: A later clock has a greater sum, so this order never contradicts that of the clocks.
# es: Un reloj posterior tiene una suma mayor, así que este orden nunca contradice al de los relojes.
def rank(version):
    return sum(version["vector_clock"].values()), version["writer"]


def winner(own, received):
    if includes(own, received):
        return own
    if includes(received, own):
        return received
    return max(own, received, key=rank)


@web.route("GET", "/get")
def get(request):
    with lock:
        version = versions.get(request.key)
    if version is None:
        return 404, {"error": "key not found"}
    return 200, version


@web.route("POST", "/put")
def put(request):
    key = request.body["key"]
    with lock:
        stored = versions[key]["vector_clock"] if key in versions else {}
        clock = merged(stored, request.body.get("vector_clock", {}))
        clock[str(args.id)] = clock.get(str(args.id), 0) + 1
        versions[key] = {"value": request.body["value"], "vector_clock": clock, "writer": args.id}
    return 200, {"status": "success", "vector_clock": clock}


@web.route("POST", "/sync")
def sync(request):
    with lock:
        for key, received in request.body.items():
            versions[key] = winner(versions.get(key, received), received)
    return 200, {"status": "success"}


def sync_with(peer):
    with lock:
        snapshot = dict(versions)
    web.send(peer, "/sync", snapshot)


for peer in peers:
    web.every(2, sync_with, peer)
web.serve(args.port)
