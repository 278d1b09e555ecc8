"""A store that keeps concurrent versions side by side, with a thread and a set of keys for each peer."""
import argparse
import threading
import time

import web

RETRY_SECONDS = 1


def covers(clock, other):
    return all(clock.get(node, 0) >= count for node, count in other.items())


def joined(clocks):
    result = {}
    for clock in clocks:
        for node, count in clock.items():
            result[node] = max(result.get(node, 0), count)
    return result


class Store:
    def __init__(self, name):
        self.name = name
        self.lock = threading.Lock()
        self.siblings = {}

    def versions(self, key):
        with self.lock:
            return self.siblings.get(key, [])

    def write(self, key, value, seen):
        with self.lock:
            clock = joined([seen, *(version["clock"] for version in self.siblings.get(key, []))])
            clock[self.name] = clock.get(self.name, 0) + 1
            self.siblings[key] = [{"value": value, "clock": clock, "writer": self.name}]
        return clock

    def merge(self, key, version):
        with self.lock:
            held = self.siblings.get(key, [])
            if any(covers(each["clock"], version["clock"]) for each in held):
                return
            concurrent = [each for each in held if not covers(version["clock"], each["clock"])]
            self.siblings[key] = [*concurrent, version]


class Courier(threading.Thread):
    def __init__(self, url):
        super().__init__(daemon=True)
        self.url = url
        self.changed = threading.Condition()
        self.owed = set()

    def owe(self, keys):
        with self.changed:
            self.owed = self.owed.union(keys)
            self.changed.notify()

    def take(self):
        with self.changed:
            self.changed.wait_for(lambda: self.owed)
            keys = sorted(self.owed)
            self.owed = set()
        return keys

    def deliver(self, keys):
        status, _ = web.send(self.url, "/sync", {key: store.versions(key) for key in keys})
        return status == 200

    def run(self):
        while True:
            keys = self.take()
            if not self.deliver(keys):
                self.owe(keys)
                time.sleep(RETRY_SECONDS)


@web.route("GET", "/get")
def get(request):
    versions = store.versions(request.key)
    if not versions:
        return 404, {"error": "key not found"}
    winner = max(versions, key=lambda version: version["writer"])
    return 200, {"value": winner["value"], "vector_clock": joined(each["clock"] for each in versions)}


@web.route("POST", "/put")
def put(request):
    key = request.body["key"]
    clock = store.write(key, request.body["value"], request.body.get("vector_clock") or {})
    for courier in couriers:
        courier.owe([key])
    return 200, {"status": "success", "vector_clock": clock}


@web.route("POST", "/sync")
def sync(request):
    for key, versions in request.body.items():
        for version in versions:
            store.merge(key, version)
    return 200, {"status": "success"}


parser = argparse.ArgumentParser()
parser.add_argument("--id", required=True)
parser.add_argument("--port", type=int, required=True)
parser.add_argument("--peers", required=True)
args = parser.parse_args()
store = Store(args.id)
couriers = [Courier(f"http://127.0.0.1:{port}") for port in args.peers.split(",")]
for courier in couriers:
    courier.start()
web.serve(args.port)
