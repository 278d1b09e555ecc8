"""A set of lines that saves itself in one of several ways. `late` ways reply after the next periodic sync."""
import os, select, socket, sys, time, zlib

way, address, folder = sys.argv[1:]
path = folder + '/items'
is_log = way.startswith('append')


def sealed(text):
    return '%s|%d' % (text, zlib.crc32(text.encode()))


def unsealed(line):
    text = line.rpartition('|')[0]
    return text if sealed(text) == line else None


def load():
    text = open(path, encoding='latin1', newline='').read() if os.path.exists(path) else ''
    if not is_log:
        return [item for item in (unsealed(text.strip()) or '').split(',') if item]
    found, size = [], 0
    for line in text.split('\n')[:-1]:
        if unsealed(line) is None:
            break
        found.append(unsealed(line))
        size += len(line) + 1
    # Without this, later records follow a half-written one, and the next start never reaches them.
    if way != 'append-late-keeps-tail' and size < len(text):
        os.truncate(path, size)
    return found


def write(name, mode, text):
    with open(name, mode, buffering=0) as file:
        if way == 'shrink-sync' and text:
            file.truncate(0)
        file.write(text.encode())
        if 'sync' in way:
            os.fsync(file)


def sync(name):
    fd = os.open(name, os.O_RDONLY)
    os.fsync(fd)
    os.close(fd)


def save(item):
    whole = sealed(','.join(one.strip().ljust(200) for one in reversed(items)))
    if is_log:
        write(path, 'ab', sealed(item) + '\n')
    elif way.startswith('rename'):
        write(path + '.new', 'wb', whole)
        os.rename(path + '.new', path)
        if way == 'rename-sync-folder':
            sync(folder)
    else:
        write(path, 'wb' if way.startswith('truncate') else 'r+b', whole)


items = load()
write(path, 'ab', '')
sync(path)
sync(folder)
server = socket.create_server((address, 8080))
clients, waiting, due = [], [], 0
while True:
    for ready in select.select([server, *clients], [], [], 0.05)[0]:
        if ready is server:
            clients.append(server.accept()[0])
            continue
        try:
            request = ready.recv(999).decode().strip()
        except OSError:
            request = ''
        if not request:
            clients.remove(ready)
            ready.close()
        elif '=' in request:
            items.append(request)
            save(request)
            waiting.append((ready, 'ok'))
        else:
            waiting.append((ready, ' '.join(one.strip().split('=')[1] for one in items if one.startswith(request + '='))))
    if 'late' in way:
        if time.monotonic() < due:
            continue
        sync(path)
        due = time.monotonic() + 0.15
    for client, reply in waiting:
        try:
            client.sendall(reply.encode() + b'\n')
        except OSError:
            pass
    waiting = []
