"""A leader with a thread for each follower, which ships the end of the log while a write waits."""
import json
import os
import threading

import web

HEARTBEAT_SECONDS = 2
CONFIRM_SECONDS = 3


class Log:
    def __init__(self, path):
        self.lock = threading.Lock()
        self.file = open(path, "a+")
        self.file.seek(0)
        whole = [line for line in self.file if line.endswith("\n")]
        self.file.truncate(sum(map(len, whole)))
        self.entries = [json.loads(line) for line in whole]

    def write(self, entries):
        self.file.write("".join(json.dumps(entry) + "\n" for entry in entries))
        self.file.flush()
        os.fsync(self.file.fileno())
        self.entries.extend(entries)

    def append(self, entry):
        with self.lock:
            self.write([entry])
            return len(self.entries)

    def extend(self, start, entries):
        """Takes the entries that continue the log, and returns its length."""
        with self.lock:
            known = len(self.entries) - start
            if 0 <= known < len(entries):
                self.write(entries[known:])
            return len(self.entries)

    def since(self, start):
        with self.lock:
            return self.entries[start:]


class Shipper(threading.Thread):
    def __init__(self, url):
        super().__init__(daemon=True)
        self.url = url
        self.wake = threading.Event()
        self.logged = 0

    def ship(self):
        batch = {"start": self.logged, "entries": log.since(self.logged)}
        status, reply = web.send(self.url, "/replicar", batch)
        if status != 200:
            return
        with progress:
            self.logged = reply["length"]
            progress.notify_all()
        if log.since(self.logged):
            self.wake.set()

    def run(self):
        while True:
            self.wake.wait(HEARTBEAT_SECONDS)
            self.wake.clear()
            self.ship()


def is_confirmed(length):
    return 2 * sum(shipper.logged >= length for shipper in shippers) >= len(shippers)


@web.route("POST", "/escribir")
def escribir(request):
    if not is_leader:
        return 403, {"error": "not the leader"}
    length = log.append(request.body)
    for shipper in shippers:
        shipper.wake.set()
    with progress:
        confirmed = progress.wait_for(lambda: is_confirmed(length), CONFIRM_SECONDS)
    if not confirmed:
        return 500, {"error": "too few confirmations"}
    return 200, {"status": "success"}


@web.route("POST", "/replicar")
def replicar(request):
    if is_leader:
        return 403, {"error": "this is the leader"}
    return 200, {"length": log.extend(request.body["start"], request.body["entries"])}


@web.route("GET", "/heartbeat")
def heartbeat(request):
    return 200, {"status": "success"}


is_leader = os.environ["ES_LIDER"] == "1"
log = Log(f"log_{os.environ['NODE_ID']}.txt")
progress = threading.Condition()
shippers = [Shipper(url) for url in json.loads(os.environ["SEGUIDORES"])] if is_leader else []
for shipper in shippers:
    shipper.start()
web.serve(int(os.environ["PUERTO"]))
