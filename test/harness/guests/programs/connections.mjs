/** Prints what a program can observe of HTTP's connections: streams, keep-alive, aborts and timeouts. */
import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';

const port = Number(process.argv[3]);
const host = '127.0.0.1';
const url = `http://${host}:${port}`;

const server = http.createServer({ connectionsCheckingInterval: 50 }, (request, response) => {
  if (request.url === '/echo') return void request.pipe(response);
  if (request.url === '/feed') return void response.on('close', () => server.emit('left')).write('first');
  if (request.url === '/cut') return void response.write('part', () => response.destroy());
  if (request.url === '/slow') return void response.setTimeout(20, () => response.end('timed out'));
  if (request.url === '/large') return void response.end(Buffer.alloc(300_000));
  response.end('ok');
});
let connections = 0;
server.on('connection', () => connections++);
server.on('upgrade', (_, socket) =>
  socket.end('HTTP/1.1 101 Go\r\nConnection: Upgrade\r\nUpgrade: x\r\n\r\nraw'),
);
await once(server.listen(port, host), 'listening');

/** @type {(request: http.ClientRequest) => Promise<http.IncomingMessage>} */
const responseTo = async (request) => (await once(request, 'response'))[0];
/** @type {(bytes: string) => Promise<string | undefined>} */
const statusAfter = async (bytes) => {
  const socket = net.connect(port, host);
  socket.write(bytes);
  return (await text(socket)).match(/HTTP\/1.1 \d+/g)?.at(-1);
};

for (let round = 0; round < 2; round++) {
  const request = http.get(url);
  const response = await responseTo(request);
  const age = Date.now() - Date.parse(response.headers.date ?? '');
  console.log(await text(response), request.reusedSocket, connections, age >= 0 && age < 30_000);
  console.log(Object.keys(response.headers).join());
  await new Promise(setImmediate);
}

const talking = http.request(`${url}/echo`, { method: 'POST' });
talking.write('one');
const echoed = await responseTo(talking);
console.log('before either body ends', String((await once(echoed, 'data'))[0]));
talking.end('two');
console.log(await text(echoed));

console.log('several chunks', (await (await responseTo(http.get(`${url}/large`))).toArray()).length > 1);
console.log(await text(await responseTo(http.get(`${url}/slow`))));
console.log(await text(await responseTo(http.get(`${url}/cut`))).catch((error) => error.code));
const [, upgraded, head] = await once(
  http.get(url, { headers: { connection: 'upgrade', upgrade: 'x' } }),
  'upgrade',
);
console.log(String(head) + (await text(upgraded)));

const controller = new AbortController();
const feed = await fetch(`${url}/feed`, { signal: controller.signal });
const reader = feed.body?.getReader();
console.log(feed instanceof Response, new TextDecoder().decode((await reader?.read())?.value));
const left = once(server, 'left');
controller.abort();
console.log(await reader?.read().catch((error) => error.name), 'and the server learns of it', await left);
console.log(await (await fetch(`${url}/cut`)).text().catch((error) => error.message));
const streamed = {
  method: 'POST',
  body: Readable.from([Buffer.from('a'), Buffer.from('b')]),
  duplex: 'half',
};
console.log(await (await fetch(`${url}/echo`, Object(streamed))).text());
const copied = await fetch(new Request(`${url}/echo`, { method: 'PUT', body: 'from a Request' }));
console.log(await copied.clone().text(), await copied.text());

console.log(await statusAfter('DELETE / HTTP/1.1\r\nHost: x\r\n\r\n{"a body":"without a length"}'));
server.headersTimeout = 100;
console.log(await statusAfter('GET / HTTP/1.1\r\nHost:'));
server.headersTimeout = 60_000;
server.keepAliveTimeout = 10;
console.log('an idle connection is closed', await statusAfter('GET / HTTP/1.1\r\nHost: x\r\n\r\n'));

server.closeAllConnections();
await once(server.close(), 'close');
console.log(await fetch(url).catch((error) => error.message), http.maxHeaderSize);
console.log('done');
