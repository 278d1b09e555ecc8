"""A last-write-wins store whose nodes periodically exchange their full state.

Bug: writes are ordered by wall clock. On a node with a slow clock, new writes look older than existing values and are lost.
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
items = {}  # key: [time, port, value]; no two are equal, so all nodes agree on the order


def keep(key, item):
    with lock:
        if key not in items or item > items[key]:
            items[key] = item


@app.post("/put")
def put():
    keep(request.json["key"], [time.time(), port, request.json["value"]])
    return {"status": "success"}


@app.get("/get/<key>")
def get(key):
    return {"value": items[key][2]} if key in items else ({"error": "no such key"}, 404)


@app.post("/sync")
def sync():
    for key, item in request.json.items():
        keep(key, item)
    return {"status": "success"}


def tell_peers():
    while True:
        time.sleep(0.5)
        with lock:
            known = dict(items)
        for peer in peers:
            try:
                requests.post(f"{peer}/sync", json=known, timeout=1)
            except requests.RequestException:
                pass  # The next round retries.


threading.Thread(target=tell_peers, daemon=True).start()
app.run("127.0.0.1", port)
