"""witness.mjs for the simulator's Python and native guests. It prints the same notes, but starts no further processes."""
import asyncio
import errno
import json
import os
import pathlib
import re
import signal
import time
from urllib.parse import urlsplit

ID, PORT, DATA = int(os.environ['ID']), int(os.environ['PORT']), os.environ['DATA']
PEERS = {f'n{pair.split("=")[0]}': urlsplit(pair.split('=')[1]) for pair in os.environ['PEERS'].split(',')}
EVERY = 0.05
table, streams, tasks = {}, {}, set()


def now_ms():
    return time.monotonic_ns() // 1000 / 1000


def note(saw, **fields):
    print(json.dumps({'saw': saw, 'ms': now_ms(), **fields}), flush=True)


def spawn(coroutine):
    task = asyncio.ensure_future(coroutine)
    tasks.add(task)
    task.add_done_callback(tasks.discard)


def on_ping(line):
    ping = json.loads(line)
    note('ping', way=ping['way'], peer=ping['peer'], sentMs=ping['sentMs'], bytes=len(line))
    table.update({key: entry for key, entry in ping['entries'].items() if entry[0] > table.get(key, [0])[0]})
    return ping


def response_to(path, body):
    if path.startswith('/get/'):
        return 200, {'value': table.get(path[5:], [0, None])[1]}
    if path != '/put':
        return 404, {}
    write = json.loads(body)
    table[write['key']] = [int(table.get(write['key'], [0])[0]) + 1 + ID / 100, write['value']]
    return 200, {}


async def serve(reader, writer):
    peer, ending = None, 'orderly-end'
    try:
        while line := await reader.readline():
            if not line.startswith(b'{'):
                length = re.search(rb'content-length: (\d+)', await reader.readuntil(b'\r\n\r\n'), re.I)
                request = await reader.readexactly(int(length[1]) if length else 0)
                status, result = response_to(line.split()[1].decode(), request)
                body = json.dumps(result)
                writer.write(f'HTTP/1.1 {status} -\r\nContent-Length: {len(body)}\r\n\r\n{body}'.encode())
            elif (ping := on_ping(line))['way'] == 'request':
                writer.write(b'ok')
            else:
                peer = ping['peer']
    except OSError:
        ending = 'reset-at-receiver'
    if peer is not None:
        note(ending, way='stream', peer=peer)
    writer.close()


class Datagrams(asyncio.DatagramProtocol):
    def datagram_received(self, data, address):
        on_ping(data)


async def keep_stream(peer, pings):
    """One connection for all pings. The next ping after its end opens another."""
    async def send(writer):
        while True:
            writer.write(await pings.get())

    sending = None
    try:
        reader, writer = await asyncio.open_connection(PEERS[peer].hostname, PEERS[peer].port)
        sending = asyncio.ensure_future(send(writer))
        await reader.read()
        writer.close()
    except ConnectionRefusedError:
        pass
    except OSError:
        note('reset-at-sender', way='stream', peer=peer)
    if sending is not None:
        sending.cancel()
    del streams[peer]


async def connect_once(way, peer, ping, sent_ms):
    try:
        reader, writer = await asyncio.open_connection(PEERS[peer].hostname, PEERS[peer].port)
        if way == 'connection':
            note('opened', way=way, peer=peer, sentMs=sent_ms)
        else:
            writer.write(ping)
            if await reader.read(2):
                note('response', way=way, peer=peer, sentMs=sent_ms)
        writer.close()
    except OSError:
        pass


def send_ping(udp, way, peer):
    sent_ms = now_ms()
    note('sent', way=way, peer=peer, sentMs=sent_ms)
    ping = json.dumps({'way': way, 'peer': f'n{ID}', 'sentMs': sent_ms, 'entries': table}).encode() + b'\n'
    if way == 'datagram':
        udp.sendto(ping, (PEERS[peer].hostname, PEERS[peer].port))
    elif way == 'stream':
        if peer not in streams:
            streams[peer] = asyncio.Queue()
            spawn(keep_stream(peer, streams[peer]))
        streams[peer].put_nowait(ping)
    else:
        spawn(connect_once(way, peer, ping, sent_ms))


def tried(call, action, *args):
    """None if the call fails."""
    try:
        return action(*args)
    except OSError as error:
        note('failed', call=call, error=errno.errorcode[error.errno])
        return None


async def keep_writing(name):
    """Notes what is left of the file, and then keeps appending to a new one."""
    path = f'{DATA}/{name}'
    left = tried('read', pathlib.Path(path).read_bytes) if os.path.exists(path) else None
    if left is not None:
        zeroed = left.count(0)
        altered = len(left) - left.count(b'x') - zeroed
        intact = len(left) - len(left.lstrip(b'x'))
        note('found', file=name, bytes=len(left), zeroed=zeroed, altered=altered, intact=intact)
    descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC)
    os.fsync(descriptor)
    os.fsync(os.open(DATA, os.O_RDONLY))
    size = 0
    while True:
        await asyncio.sleep(EVERY)
        size += tried('write', os.write, descriptor, b'x' * 600) or 0
        if name == 'synced':
            tried('sync', os.fsync, descriptor)
        note('wrote', file=name, bytes=size)


async def shut_down():
    note('sigterm', who='main')
    await asyncio.sleep(int(os.environ.get('SHUTDOWN_MS', 20)) / 1000)
    note('finished', who='main')
    os._exit(0)


async def main():
    loop = asyncio.get_running_loop()
    note('start', who='main')
    loop.add_signal_handler(signal.SIGTERM, lambda: spawn(shut_down()))
    for name in ['synced', 'unsynced'] if 'FILES' in os.environ else []:
        spawn(keep_writing(name))
    udp, _ = await loop.create_datagram_endpoint(Datagrams, local_addr=('0.0.0.0', PORT))
    await asyncio.start_server(serve, '0.0.0.0', PORT)
    while True:
        for _ in range(2):
            await asyncio.sleep(EVERY)
            note('tick', who='main', wallMs=time.time() * 1000)
        for way in os.environ['WAYS'].split(','):
            for peer in PEERS:
                send_ping(udp, way, peer)


asyncio.run(main())
