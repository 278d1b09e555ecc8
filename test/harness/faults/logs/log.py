"""The same node as log.mjs."""
import errno
import json
import os
import struct
import sys
import threading
import zlib
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

HOST, PORT, FOLDER = sys.argv[1:]
MISTAKE = os.environ.get("MISTAKE")
HEADER, BODY = 8, 1000
table = {}
lock = threading.Lock()


def recover():
    with open(f"{FOLDER}/log", "a+b") as file:
        file.seek(0)
        data = file.read()
    size = 0
    while size + HEADER + BODY <= len(data):
        length, checksum = struct.unpack_from(">II", data, size)
        body = data[size + HEADER:size + HEADER + BODY]
        if length != BODY or (MISTAKE != "no-checksum" and zlib.crc32(body) != checksum):
            break
        table[body[:32].decode("latin1").strip()] = int.from_bytes(body[-4:], "big")
        size += HEADER + BODY
    # Only the last record can be torn.
    if len(data) > size + HEADER + BODY and MISTAKE != "corrupt-is-end":
        sys.exit("corrupt log")
    with open(f"{FOLDER}/log.new", "wb") as file:
        file.write(data[:size])
        file.flush()
        os.fsync(file.fileno())
    os.replace(f"{FOLDER}/log.new", f"{FOLDER}/log")
    if MISTAKE != "no-folder-sync":
        os.fsync(os.open(FOLDER, os.O_RDONLY))


def append(key, value):
    body = key.encode().ljust(BODY - 4) + value.to_bytes(4, "big")
    try:
        if os.write(LOG, struct.pack(">II", BODY, zlib.crc32(body)) + body) < HEADER + BODY:
            raise OSError(errno.ENOSPC, "short write")
    except OSError as error:
        if MISTAKE != "ignores-full-disk" or error.errno == errno.EIO:
            os._exit(1)
    try:
        os.fsync(LOG)
    except OSError:
        if MISTAKE != "ignores-sync-error":
            os._exit(1)


class Node(BaseHTTPRequestHandler):
    def do_GET(self):
        value = table.get(self.path.removeprefix("/get/"))
        self.reply(404 if value is None else 200, {"value": value})

    def do_POST(self):
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        with lock:
            append(request["key"], request["value"])
            table[request["key"]] = request["value"]
        self.reply(200, {})

    def reply(self, status, body):
        self.send_response_only(status)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())


recover()
LOG = os.open(f"{FOLDER}/log", os.O_WRONLY | os.O_APPEND)
ThreadingHTTPServer((HOST, int(PORT)), Node).serve_forever()
