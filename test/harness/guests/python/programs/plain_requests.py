"""What requests sends, and what it makes of every kind of response. plain_requests.py PORT"""
import re
import socket
import sys
import threading
import time

import requests

port = int(sys.argv[1])
listener = socket.create_server(("127.0.0.1", port))
received = []
OK = b"HTTP/1.1 200 OK\r\n"
RESPONSES = {
    "plain": [OK + b'Content-Type: application/json\r\nContent-Length: 8\r\n\r\n{"a": 1}'],
    "text": [b"HTTP/1.0 404 NOT FOUND\r\nContent-Type: text/html\r\nContent-Length: 2\r\n\r\n\xc3\xa9"],
    "pieces": [OK, b"Content-Length: 4\r\n\r\nab", b"cd"],
    "chunked": [OK + b"Transfer-Encoding: chunked\r\n\r\n2\r\nab\r\n", b"0\r\n\r\n"],
    "unsized": [OK + b"\r\nab", b"cd"],
    "bare": [b"HTTP/1.1 200 OK\nContent-Length: 2\n\nab"],
    "cookie": [OK + b"Set-Cookie: a=b\r\nContent-Length: 0\r\n\r\n"],
    "moved": [b"HTTP/1.1 307 Moved\r\nLocation: /plain\r\nConnection: close\r\nContent-Length: 0\r\n\r\n"],
    "empty": [b"HTTP/1.1 204 No Content\r\nContent-Length: 0\r\n\r\n"],
    "cut": [OK + b"Content-Length: 9\r\n\r\nab"],
    "closed": [],
    "garbage": [b"hello\r\n"],
    "silent": [None],
}


def serve(connection):
    with connection, connection.makefile("rb") as reader:
        head = b"".join(iter(reader.readline, b"\r\n"))
        length = re.search(rb"Content-Length: (\d+)", head)
        received.append((head + reader.read(int(length[1]) if length else 0)).replace(b"%d" % port, b"PORT"))
        for piece in RESPONSES[re.search(r"/(\w+)", head.decode())[1]]:
            if piece is None:
                reader.read()
            else:
                connection.sendall(piece)
                time.sleep(0.01)


def accept():
    while True:
        threading.Thread(target=serve, args=[listener.accept()[0]], daemon=True).start()


def show(call, path, **options):
    received.clear()
    try:
        response = call(f"http://127.0.0.1:{port}/{path}", **options)
        print(path, response.status_code, response.reason, dict(response.headers), ascii(response.text))
        print(" ", response.ok, response.cookies.get_dict(), response.history, dict(response.request.headers))
    except requests.RequestException as error:
        print(path, type(error).__name__, re.sub(rf"{port}|0x\w+", "", str(error)))
    if path != "silent":
        print(" ", received)


threading.Thread(target=accept, daemon=True).start()
for name in RESPONSES:
    show(requests.post, name, json={"key": "é"}, timeout=0.3 if name == "silent" else 30)
show(requests.get, "plain?a=b&c=d")
show(requests.get, "plain", params={"a": "b c"})
show(requests.post, "plain")
show(requests.put, "plain", json={})
show(requests.post, "plain", json=float("nan"))
try:
    requests.get("http://127.0.0.1:999/plain")
except requests.ConnectionError as error:
    print("Max retries exceeded" in str(error), "Connection refused" in str(error))
print("done")
