"""A store with a version counter per key. Nodes exchange their full state, and the higher version wins.

Bug: a node adopts a peer's value but keeps its own version. Its next write looks stale to the peers, which send back the
value that it overwrote.
"""

import json
import sys
import threading
import time

import requests
from flask import Flask, request

port, peers = int(sys.argv[1]), json.loads(sys.argv[2])
app = Flask(__name__)
lock = threading.Lock()
values = {}
versions = {}  # key: [count, port]


@app.post("/put")
def put():
    key = request.json["key"]
    with lock:
        values[key] = request.json["value"]
        versions[key] = [versions.get(key, [0])[0] + 1, port]
    return {"status": "success"}


@app.get("/get/<key>")
def get(key):
    return {"value": values[key]} if key in values else ({"error": "no such key"}, 404)


@app.post("/sync")
def sync():
    theirs = request.json
    with lock:
        for key, version in theirs["versions"].items():
            if version > versions.get(key, [0]):
                values[key] = theirs["values"][key]
    return {"status": "success"}


def tell_peers():
    while True:
        time.sleep(0.5)
        with lock:
            known = {"values": dict(values), "versions": dict(versions)}
        for peer in peers:
            try:
                requests.post(f"{peer}/sync", json=known, timeout=1)
            except requests.RequestException:
                pass  # The next round retries.


threading.Thread(target=tell_peers, daemon=True).start()
app.run("127.0.0.1", port)
