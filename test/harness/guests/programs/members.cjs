/** Prints the public members of Node's objects, one a line. It reads each, as a logger might. Whatever Node prints, a guest must print too. */
const fs = require('node:fs');
const http = require('node:http');

const [data = '', port, ...modules] = process.argv.slice(2);
const protocols = new Set([Symbol.iterator, Symbol.asyncIterator, Symbol.dispose, Symbol.asyncDispose]);
/** A guest refuses the times of a file, and JavaScript the others. */
const unreadable = /^\w*Stats\.\w+time|\.(arguments|caller)$/;

function list(name, object) {
  for (let holder = object; holder !== null; holder = Object.getPrototypeOf(holder))
    for (const key of /** @type {any[]} */ (Reflect.ownKeys(holder)))
      if (typeof key === 'symbol' ? protocols.has(key) : !/^_|^prototype$/.test(key)) {
        console.log(`${name}.${String(key)}`);
        if (!unreadable.test(`${name}.${String(key)}`)) Reflect.get(object, key);
      }
}

async function main() {
  const server = http.createServer((_, response) => response.end()).listen(Number(port), '127.0.0.1');
  const objects = {
    globalThis,
    Symbol,
    performance,
    crypto,
    navigator: Reflect.get(globalThis, 'navigator') ?? {},
    module,
    require,
    Timeout: setTimeout(() => undefined),
    Immediate: setImmediate(() => undefined),
    FileHandle: await fs.promises.open(`${data}/file`, 'w'),
    Stats: fs.statSync(data),
    BigIntStats: fs.statSync(data, { bigint: true }),
    stdin: process.stdin,
    stdout: process.stdout,
    Dirent: fs.readdirSync(data, { withFileTypes: true })[0],
    realpath: fs.realpath,
    Server: server,
    Response: await fetch(`http://127.0.0.1:${port}`),
    Socket: new (require('node:net').Socket)(),
    UdpSocket: require('node:dgram').createSocket('udp4'),
    Resolver: new (require('node:dns').Resolver)(),
    Channel: require('node:diagnostics_channel').channel('any'),
    scheduler: require('node:timers/promises').scheduler,
  };
  for (const [name, object] of Object.entries(objects)) list(name, object);
  for (const name of modules) list(name, require(name));
  await objects.FileHandle.close();
  server.close();
}

void main();
