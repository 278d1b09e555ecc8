"""Bound addresses, ports that connections hold, and closed UDP ports."""
import select
import socket

from showing import attempt


def bound(kind, host="127.0.0.1"):
    one = socket.socket(type=kind)
    one.bind((host, 0))
    return one


for closes_first in "server", "client":
    listener = socket.create_server(("127.0.0.1", 0))
    address = listener.getsockname()
    attempt("other address", lambda: socket.create_connection(("127.0.0.2", address[1])))
    client = socket.create_connection(address)
    server, _ = listener.accept()
    listener.close()
    attempt("while connected", lambda: socket.socket().bind(address))
    first, second = (server, client) if closes_first == "server" else (client, server)
    first.close()
    second.recv(1)
    second.close()
    if closes_first == "server":
        attempt("in TIME_WAIT", lambda: socket.socket().bind(address))
    attempt("reused", lambda: socket.create_server(address).close())

receiver, sender = bound(socket.SOCK_DGRAM), bound(socket.SOCK_DGRAM)
elsewhere = "127.0.0.2", receiver.getsockname()[1]
sender.sendto(b"lost", elsewhere)
sender.sendto(b"found", receiver.getsockname())
print(receiver.recv(9))
sender.connect(elsewhere)
sender.send(b"x")
attempt("receive", lambda: sender.recv(1))
sender.send(b"x")
select.select([sender], [], [])
attempt("send", lambda: sender.send(b"x"))
attempt("reported once", lambda: sender.send(b"x"))
print("done")
