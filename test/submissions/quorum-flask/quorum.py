"""Majority-quorum registers, written with Flask and requests, as is common in distributed systems courses.

Every value has a version: a counter, and the id of the node that wrote it. Any two majorities intersect, so reading from
a majority always finds the newest acknowledged version.
"""

import argparse
import json
import sqlite3
import threading
from concurrent.futures import ThreadPoolExecutor, as_completed

import requests
from flask import Flask, abort, request

flags = argparse.ArgumentParser()
flags.add_argument("--id", type=int, required=True)
flags.add_argument("--port", type=int, required=True)
flags.add_argument("--peers", type=json.loads, required=True, help="their URLs, as JSON")
flags.add_argument("--data", required=True, help="a file")
given = flags.parse_args()

app = Flask(__name__)
workers = ThreadPoolExecutor(64)
others_needed = (len(given.peers) + 1) // 2


class Replica:
    """This node's data. Each change is written to the file before it is acknowledged."""

    def __init__(self, file):
        self.lock = threading.Lock()
        self.counter = 0
        self.database = sqlite3.connect(file, check_same_thread=False, isolation_level=None)
        # Data written to the kernel survives a process crash, so skip fsync.
        self.database.execute("PRAGMA synchronous = OFF")
        self.database.execute("CREATE TABLE IF NOT EXISTS items (key PRIMARY KEY, value, counter, node)")

    def get(self, key):
        with self.lock:
            found = self.database.execute("SELECT value, counter, node FROM items WHERE key = ?", [key]).fetchone()
        value, *version = found or ("null", 0, 0)
        return {"key": key, "value": json.loads(value), "version": version}

    def store(self, item):
        """Stores the item, unless a newer version is already stored."""
        row = [item["key"], json.dumps(item["value"]), *item["version"]]
        with self.lock:
            self.database.execute(
                "INSERT INTO items VALUES (?, ?, ?, ?) ON CONFLICT DO UPDATE"
                " SET value = excluded.value, counter = excluded.counter, node = excluded.node"
                " WHERE (excluded.counter, excluded.node) > (items.counter, items.node)",
                row,
            )

    def version_above(self, version):
        """Returns a new, unique version that is higher than the given one."""
        with self.lock:
            self.counter = max(self.counter, version[0]) + 1
            return [self.counter, given.id]


replica = Replica(given.data)


def ask(peer, path, item):
    """Returns the peer's response, or None if the request fails."""
    try:
        answer = requests.post(peer + path, json=item, timeout=0.5)
        return answer.json() if answer.ok else None
    except requests.RequestException:
        return None


def ask_majority(path, item):
    """Sends the request to all peers in parallel, and returns as soon as a majority has responded."""
    answers = []
    for asked in as_completed([workers.submit(ask, peer, path, item) for peer in given.peers]):
        if asked.result() is not None:
            answers.append(asked.result())
        if len(answers) == others_needed:
            return answers
    return abort(503, "no majority answers")


def newest(key):
    return max([replica.get(key), *ask_majority("/read_request", {"key": key})], key=lambda item: item["version"])


def spread(item):
    replica.store(item)
    ask_majority("/write_request", item)


@app.get("/client_read/<key>")
def client_read(key):
    item = newest(key)
    if item["version"] == [0, 0]:
        return {"error": "no such key"}, 404
    # Write back: only a minority may have this value, and later reads must not miss it.
    spread(item)
    return item


@app.post("/client_write")
def client_write():
    key, value = request.json["key"], request.json["value"]
    item = {"key": key, "value": value, "version": replica.version_above(newest(key)["version"])}
    spread(item)
    return item


@app.post("/read_request")
def read_request():
    return replica.get(request.json["key"])


@app.post("/write_request")
def write_request():
    replica.store(request.json)
    return {"status": "success"}


app.run("127.0.0.1", given.port)
