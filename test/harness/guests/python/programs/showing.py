"""Prints results and errors in a form that is the same on every platform."""
import errno
import socket
import time


def attempt(label, action):
    try:
        print(label, repr(action()))
    except Exception as error:
        print(label, "raises", type(error).__name__, errno.errorcode.get(getattr(error, "errno", None), ""))


def await_port(port):
    while True:
        try:
            return socket.create_connection(("127.0.0.1", port)).close()
        except ConnectionRefusedError:
            time.sleep(0.02)
