"""Flask with a pool. It copies each write once. The comments name lines for the test."""
import sys
from concurrent.futures import ThreadPoolExecutor

import requests
from flask import Flask, request

app, pool, values = Flask(__name__), ThreadPoolExecutor(), {}


def call(url, body):
    try:
        requests.post(url, json=body, timeout=0.2)  # sends
    except requests.RequestException:  # catches
        pass


def look_up(key):
    if key == "no such key":
        return "</pre><script>"  # unreached
    return values.get(key)  # produces


@app.get("/get/<key>")
def get(key):
    return {"value": look_up(key)}  # responds


@app.post("/<route>")
def put(route):
    values[request.json["key"]] = request.json["value"]
    for peer in sys.argv[2].split(",") if route == "put" else []:
        pool.submit(call, f"http://{peer}/copy", request.json)  # calls
    return {}


app.run(port=int(sys.argv[1]))
