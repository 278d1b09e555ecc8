"""TCP and UDP with blocking calls."""
import fcntl
import os
import socket
import struct
import sys
import threading
import time

from showing import attempt

address = "127.0.0.1", int(sys.argv[1])
attempt("refused", lambda: socket.create_connection(address))
listener = socket.create_server(address)
attempt("taken", lambda: socket.socket().bind(address))
attempt("text port", lambda: socket.socket().connect((address[0], "1")))
attempt("unconnected", lambda: socket.socket().recv(1))
listener.settimeout(0.01)
attempt("accept", listener.accept)
listener.settimeout(None)
print(socket.gethostbyname("localhost"), socket.getaddrinfo("127.0.0.1", "80", type=socket.SOCK_STREAM))


def connect():
    near = socket.create_connection(("localhost", address[1]))
    far, source = listener.accept()
    assert source == near.getsockname() == far.getpeername() and near.getpeername() == address
    return near, far


client, server = connect()
attempt("text", lambda: client.send("text"))
client.sendall(bytes(range(256)))
print(server.recv(2, socket.MSG_PEEK), server.recv(256, socket.MSG_WAITALL) == bytes(range(256)))
server.settimeout(0.01)
attempt("timeout", lambda: server.recv(1))
server.setblocking(False)
attempt("would block", lambda: server.recv(1))
server.setblocking(True)
threading.Thread(target=lambda: (client.sendall(b"x" * 300_000), client.shutdown(socket.SHUT_WR))).start()
print(len(server.makefile("rb").read()), server.recv(1))
server.sendall(b"still open")
print(client.recv(100))
attempt("after shutdown", lambda: client.send(b"x"))
client.close()
attempt("after close", lambda: client.recv(1))

client, server = connect()
server.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
server.close()
attempt("reset", lambda: client.recv(1))

client, server = connect()
del server
print(client.recv(1))
try:
    while True:
        client.send(b"x")
        time.sleep(0.01)
except ConnectionError:
    print("the peer is gone")

client, server = connect()
shared, lines = server.makefile("rb"), []
readers = [threading.Thread(target=lambda: lines.append(shared.read(4))) for _ in range(2)]
for reader in readers:
    reader.start()
client.sendall(b"one\ntwo\n")
for reader in readers:
    reader.join()
print(sorted(lines))

if sys.platform == "linux":
    client, server = connect()
    reader = threading.Thread(target=attempt, args=["closed meanwhile", lambda: server.recv(10)])
    reader.start()
    time.sleep(0.5)
    server.close()
    client.sendall(b"late")
    reader.join()
    print(client.recv(1))

    old = socket.create_server(("127.0.0.1", 0))
    place = old.getsockname()
    acceptor = threading.Thread(target=attempt, args=["shut down meanwhile", old.accept])
    acceptor.start()
    time.sleep(0.5)
    old.shutdown(socket.SHUT_RDWR)
    old.close()
    new, rival = socket.socket(), socket.socket()
    for each in new, rival:
        each.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        each.bind(place)
    acceptor.join()
    new.listen()
    attempt("second listener", rival.listen)
    rival.close()
    print(socket.create_connection(place).getsockname() == new.accept()[1])

    late, eager = socket.socket(), socket.socket()
    late.bind(("127.0.0.1", 0))
    eager.setblocking(False)
    for step in range(5):
        if step == 2:
            late.listen()
        attempt("connect again", lambda: eager.connect(late.getsockname()))
        time.sleep(0.05)
    print(eager.send(b"x"))

client = socket.create_connection(address, source_address=("127.0.0.1", 0))
print(listener.accept()[1] == client.getsockname())

client, server = connect()
fcntl.fcntl(server, fcntl.F_SETFL, os.O_NONBLOCK)
attempt("non-blocking descriptor", lambda: server.recv(1))

one, other = socket.socketpair()
one.sendall(b"paired")
one.close()
print(other.recv(10), other.recv(10))

receiver, sender = (socket.socket(type=socket.SOCK_DGRAM) for _ in range(2))
receiver.bind(("127.0.0.1", 0))
sender.sendto(b"truncated", receiver.getsockname())
data, source = receiver.recvfrom(5)
print(data, source == ("127.0.0.1", sender.getsockname()[1]))
receiver.connect(source)
receiver.send(b"")
print(sender.recv(10))
attempt("too long", lambda: receiver.send(bytes(70_000)))
sender.settimeout(0.01)
attempt("no datagram", lambda: sender.recv(1))
print("done")
