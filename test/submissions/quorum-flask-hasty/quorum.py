"""Registers on three nodes: a read returns the newest value of two nodes, and a write is sent to all.

Bug: writes are acknowledged before they are replicated. An isolated node acknowledges writes that its peers never receive.
"""

import json
import sys
import time
from concurrent.futures import ThreadPoolExecutor, as_completed

import requests
from flask import Flask, request

port, peers = int(sys.argv[1]), json.loads(sys.argv[2])
app = Flask(__name__)
workers = ThreadPoolExecutor(64)
items = {}  # key: [time, port, value]


def ask(peer, path, body):
    try:
        return requests.post(peer + path, json=body, timeout=0.5).json()
    except requests.RequestException:
        return None


@app.post("/client_write")
def client_write():
    key, item = request.json["key"], [time.time(), port, request.json["value"]]
    items[key] = item
    for peer in peers:
        workers.submit(ask, peer, "/write_request", {"key": key, "item": item})
    return {"status": "success"}


@app.get("/client_read/<key>")
def client_read(key):
    for asked in as_completed([workers.submit(ask, peer, "/read_request", {"key": key}) for peer in peers]):
        if asked.result() is not None:
            newest = max(items.get(key, [0]), asked.result()["item"])
            return {"value": newest[2]} if newest != [0] else ({"error": "no such key"}, 404)
    return {"error": "no majority answers"}, 503


@app.post("/write_request")
def write_request():
    key, item = request.json["key"], request.json["item"]
    items[key] = max(items.get(key, [0]), item)
    return {"status": "success"}


@app.post("/read_request")
def read_request():
    return {"item": items.get(request.json["key"], [0])}


app.run("127.0.0.1", port)
