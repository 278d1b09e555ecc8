"""A counter whose nodes exchange their totals and keep the larger one.

Bug: when two nodes increment concurrently, neither total includes both increments, so the smaller one is lost.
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
total = 0


@app.post("/increment")
def increment():
    global total
    with lock:
        total += request.json["amount"]
        return {"value": total}


@app.get("/value")
def value():
    return {"value": total}


@app.post("/sync")
def sync():
    global total
    with lock:
        total = max(total, request.json["value"])
        return {"value": total}


def tell_peers():
    while True:
        time.sleep(0.5)
        for peer in peers:
            try:
                requests.post(f"{peer}/sync", json={"value": total}, timeout=1)
            except requests.RequestException:
                pass  # The next round retries.


threading.Thread(target=tell_peers, daemon=True).start()
app.run("127.0.0.1", port)
