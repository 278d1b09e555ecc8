/** Prints the options that each function looks at, one a line. */
const dgram = require('node:dgram');
const dns = require('node:dns/promises');
const { once } = require('node:events');
const fs = require('node:fs/promises');
const http = require('node:http');
const net = require('node:net');
const { Readable } = require('node:stream');
const timers = require('node:timers/promises');

const [data = '', port] = process.argv.slice(2);
const host = '127.0.0.1';

/** @type {(name: string, options?: object) => any} */
const watched = (name, options = {}) =>
  new Proxy(options, {
    get(target, key) {
      if (typeof key === 'string' && !key.startsWith('_')) console.log(`${name}.${key}`);
      return Reflect.get(target, key);
    },
  });

async function main() {
  await fs.stat(data, watched('stat'));
  await fs.mkdir(`${data}/folder`, watched('mkdir'));
  const file = await fs.open(`${data}/file`, 'w+');
  await file.write(Buffer.from('x'), watched('write'));
  await file.read(watched('read'));
  await file.stat(watched('fstat'));
  await file.close();
  await timers.setTimeout(1, null, watched('setTimeout'));
  await dns.lookup('localhost', watched('lookup'));

  const server = http.createServer((_, response) => response.writeHead(302, { location: '/' }).end());
  await once(server.listen(watched('listen', { host, port })), 'listening');
  const socket = new net.Socket().connect(watched('connect', { host, port }));
  await once(socket, 'connect');
  socket.destroy();
  const upload = {
    method: 'PUT',
    body: Readable.from(['x']),
    duplex: 'half',
    redirect: 'manual',
    dispatcher: undefined,
  };
  await fetch(`http://${host}:${port}`, watched('fetch', upload));
  server.close();

  const udp = dgram.createSocket(watched('createSocket', { type: 'udp4' }));
  await once(udp.bind(watched('bind', { address: host })), 'listening');
  udp.close();
}

void main();
