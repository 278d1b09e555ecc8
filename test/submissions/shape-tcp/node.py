"""Last write wins, over a line protocol. No node serves requests until one has received OPEN."""
import json, socket, socketserver, sys, threading, time

port, peers = int(sys.argv[1]), sys.argv[2].split(',')
store, lock = {}, threading.Lock()  # key -> [clock, port, value]
opened = threading.Event()


def execute(command, *args):
    if command in ('OPEN', 'GOSSIP'):
        opened.set()
        store.update({key: max(entry, store.get(key, [])) for key, entry in json.loads(''.join(args) or '{}').items()})
    elif not opened.is_set():
        return 'CLOSED'
    elif command == 'SET':
        store[args[0]] = [store.get(args[0], [0])[0] + 1, port, args[1]]
    elif command == 'GET':
        return f'The value is {store[args[0]][-1]}' if args[0] in store else 'There is no such key'
    return 'OK'


class Handler(socketserver.StreamRequestHandler):
    def handle(self):
        for line in self.rfile:
            with lock:
                response = execute(*line.decode().split())
            self.wfile.write(f'{response}\n'.encode())


def gossip(peer):
    while opened.wait():
        with lock:
            line = f'GOSSIP {json.dumps(store)}\n'.encode()
        try:
            with socket.create_connection(('127.0.0.1', int(peer)), timeout=0.5) as connection:
                connection.sendall(line)
                connection.recv(16)
        except OSError:
            pass
        time.sleep(0.1)


for peer in peers:
    threading.Thread(target=gossip, args=[peer], daemon=True).start()
socketserver.ThreadingTCPServer.allow_reuse_address = True
socketserver.ThreadingTCPServer(('127.0.0.1', port), Handler).serve_forever()
