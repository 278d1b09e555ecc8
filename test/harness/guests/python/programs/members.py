"""Prints the public members of what the guest replaces. Whatever Python prints, a guest must print too."""
import _thread
import fcntl
import multiprocessing
import os
import queue
import random
import select
import signal
import socket
import sqlite3
import sys
import threading
import time

MODULES = _thread, fcntl, os, queue, random, select, signal, socket, sqlite3, threading, time
objects: dict[str, object] = {
    **{module.__name__: module for module in MODULES},
    "Lock": threading.Lock(),
    "RLock": threading.RLock(),
    "SemLock": getattr(multiprocessing.get_context("fork").Lock(), "_semlock"),
    "Thread": threading.Thread(),
    "SimpleQueue": queue.SimpleQueue(),
    "Socket": socket.socket(),
    "poll": select.poll(),
    "epoll": getattr(select, "epoll", object)(),
    "scandir": os.scandir(),
    "Connection": sqlite3.connect(":memory:"),
    "stdin": sys.stdin,
    "stdout": sys.stdout,
    "stdin.buffer": sys.stdin.buffer,
    "stdout.buffer": sys.stdout.buffer,
}
PROTOCOLS = "__enter__", "__exit__", "__iter__", "__next__"

for name, one in objects.items():
    for member in dir(one):
        # The guest hides `kqueue`, so that `selectors` takes `poll`.
        if member in PROTOCOLS or not member.startswith(("_", "kqueue")):
            print(f"{name}.{member}")
