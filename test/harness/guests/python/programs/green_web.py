"""Sockets and servers after `patch_all`."""
from gevent import monkey

monkey.patch_all()

import select
import socket
import sys
import threading
import time

import flask
import gevent
import requests
from gevent.pywsgi import WSGIServer
from gevent.server import DatagramServer, StreamServer
from showing import attempt, await_port

port = int(sys.argv[1])
address, url = ("127.0.0.1", port), f"http://127.0.0.1:{port}"
attempt("nobody listens", lambda: socket.create_connection(address))


def echo(connection, _):
    for line in connection.makefile("rb"):
        connection.sendall(line.upper())


server = StreamServer(address, echo)
server.start()
with socket.create_connection(address, timeout=0.3) as client:
    attempt("silence", lambda: client.recv(9))
    print(select.select([client], [], [], 0.01)[0])
    client.sendall(b"one\n")
    print(select.select([client], [], [], 5)[0] == [client], client.recv(9))
    reader = gevent.spawn(attempt, "closed meanwhile", lambda: client.recv(9))
    gevent.sleep(0.01)
reader.join()
server.stop()

server = DatagramServer(address, lambda data, source: server.sendto(data * 2, source))
server.start()
with socket.socket(type=socket.SOCK_DGRAM) as client:
    client.sendto(b"ab", address)
    print(client.recv(9))
server.stop()

app = flask.Flask(__name__)


@app.post("/<int:milliseconds>")
def answer(milliseconds):
    time.sleep(milliseconds / 1000)
    return flask.request.json


def ask(milliseconds, timeout=10):
    return requests.post(f"{url}/{milliseconds}", json={"after": milliseconds}, timeout=timeout).json()


def ask_at_once():
    print([job.value for job in gevent.iwait([gevent.spawn(ask, 600), gevent.spawn(ask, 0)])])
    attempt("too slow", lambda: ask(600, timeout=0.1))


server = WSGIServer(address, app, log=None)
server.start()
ask_at_once()
server.stop()
threading.Thread(target=app.run, args=address, daemon=True).start()
await_port(port)
ask_at_once()
print("done")
