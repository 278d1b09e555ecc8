/** Prints what a program can observe of node:net, node:dgram and node:dns. Its second argument is a free port. */
import dgram from 'node:dgram';
import dns from 'node:dns';
import { once } from 'node:events';
import net from 'node:net';
import { buffer, text } from 'node:stream/consumers';

const port = Number(process.argv[3]);
const host = '127.0.0.1';
/** @type {(emitter: NodeJS.EventEmitter) => Promise<string>} */
const codeOf = async (emitter) => (await once(emitter, 'error'))[0].code;
/** @type {(socket: net.Socket) => Promise<string[]>} */
const eventsOf = (socket) =>
  new Promise((resolve) => {
    /** @type {string[]} */
    const seen = [];
    for (const name of ['connect', 'ready', 'end', 'finish']) socket.on(name, () => seen.push(name));
    socket.on('error', (error) => seen.push(error.message.replace(String(port), 'PORT')));
    socket.on('close', (hadError) => resolve([...seen, `close ${hadError}`])).resume();
  });

const client = net.connect(port, host);
console.log(client.connecting, client.pending, client.readyState, await eventsOf(client));

const server = net.createServer({ allowHalfOpen: true });
await once(server.listen(port, host), 'listening');
console.log(server.listening, JSON.stringify(server.address()).replace(String(port), 'PORT'));
console.log(await codeOf(net.createServer().listen(port, host)), server instanceof net.Server);
/** @type {() => Promise<net.Socket>} */
const accepted = async () => (await once(server, 'connection'))[0];

server.once('connection', (socket) => socket.end('bye').resume());
console.log('a closed socket connects again', await eventsOf(client.connect(port, host)), client.bytesRead);

const asking = net.connect({ port, host, allowHalfOpen: true });
const reused = Buffer.from('ab');
asking.write(reused, () => asking.end(reused.fill('c')));
const answering = await accepted();
console.log(answering.remoteAddress, answering.localPort === port, answering instanceof net.Socket);
answering.on('data', (bytes) => answering.write(bytes)).on('end', () => answering.end(' after the end'));
console.log(await text(asking), asking.bytesWritten);

const flooding = net.connect(port, host);
const received = accepted().then(buffer);
await once(flooding, 'connect');
let written = 1024;
while (flooding.write(Buffer.alloc(1024))) written += 1024;
await once(flooding, 'drain');
flooding.end();
console.log('a writer is told to wait', (await received).length === written);

server.once('connection', (socket) => socket.once('data', () => socket.resetAndDestroy()));
const reset = net.connect(port, host, () => reset.write('x'));
console.log(await eventsOf(reset));

const idle = net.connect({ port, host, timeout: 30 });
const other = await accepted();
const before = Date.now();
await once(idle, 'timeout');
console.log('timeout', Date.now() - before < 4000, idle.destroyed);
idle.destroy();
await once(other.resume(), 'end');
other.end();
await once(server.close(), 'close');
console.log(server.listening, server.address());

const [first, second] = [dgram.createSocket('udp4'), dgram.createSocket({ type: 'udp4' })];
await once(first.bind(port, host), 'listening');
const taken = dgram.createSocket('udp4');
console.log(await codeOf(taken.bind({ port, address: host })));
if (process.platform === 'linux') {
  const refused = dgram.createSocket('udp4');
  refused.connect(port, '127.0.0.2', () => refused.send('x'));
  console.log((await once(refused, 'error'))[0].message);
  refused.close();
  const narrow = net.createServer().listen(0, host);
  await once(narrow, 'listening');
  console.log(await codeOf(net.connect(narrow.address().port, '127.0.0.2')));
  narrow.close();
}
first.on('message', (bytes, from) => first.send(['re ', bytes], from.port, from.address));
second.send(Buffer.from('xpingx'), 1, 4, port, host);
const [reply, from] = await once(second, 'message');
console.log(
  String(reply),
  from.address,
  from.family,
  from.size,
  from.port === port,
  second.address().address,
);
const mapped = dgram.createSocket({
  type: 'udp4',
  lookup(name, family, done) {
    console.log('lookup', name, family);
    done(null, host, 4);
  },
});
mapped.send('mapped', port, 'alias');
console.log(String((await once(mapped, 'message'))[0]), mapped.address().address);
mapped.close();
await new Promise((resolve) => second.connect(port, host, () => resolve(null)));
second.send('');
console.log(JSON.stringify(String((await once(second, 'message'))[0])));
console.log(
  await new Promise((resolve) => second.send(Buffer.alloc(70_000), (error) => resolve(Object(error).code))),
);
await Promise.all([first, second, taken].map((socket) => once(socket.close(), 'close')));
console.log(
  await Promise.resolve()
    .then(() => first.send('x', port))
    .catch((error) => error.code),
);

console.log(
  await dns.promises.lookup('localhost', { family: 4 }),
  await dns.promises.lookup(host, { all: true }),
);
console.log(await new Promise((resolve) => dns.lookup('localhost', 4, (...results) => resolve(results))));
console.log('done');
