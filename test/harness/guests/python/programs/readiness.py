"""`select`, `poll` and the selectors, on non-blocking sockets."""
import errno
import select
import selectors
import socket
import sys
import threading

from showing import attempt

address = "127.0.0.1", int(sys.argv[1])
failing = socket.socket()
failing.setblocking(False)
code = failing.connect_ex(address)
if code == errno.EINPROGRESS:
    select.select([], [failing], [])
    code = failing.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR)
print(errno.errorcode[code])
failing.close()
attempt("closed", lambda: select.select([failing], [], [], 0))

listener = socket.create_server(address)
listener.setblocking(False)
attempt("accept", listener.accept)
for kind in selectors.SelectSelector, selectors.PollSelector, selectors.DefaultSelector:
    with kind() as selector:
        def ready(timeout=None):
            return [(key.data, events) for key, events in selector.select(timeout)]

        selector.register(listener, selectors.EVENT_READ, "listener")
        print(ready(0), ready(0.01))
        client = socket.create_connection(address)
        print(ready())
        server = listener.accept()[0]
        selector.register(server, selectors.EVENT_READ | selectors.EVENT_WRITE, "server")
        print(ready())
        selector.modify(server, selectors.EVENT_READ, "server")
        threading.Timer(0.01, client.send, [b"data"]).start()
        print(ready(), server.recv(10))
        client.close()
        print(ready(), server.recv(10))
        selector.unregister(server)
print("done")
