/**
 * A last-write-wins key–value store. Every node accepts reads and writes. Writes are ordered by Lamport timestamp and
 * then by node id. Each node periodically sends its full state to its peers. An example submission that uses only
 * Node's standard library.
 *
 * `--mistake arrival-order`: a received value always replaces the local one, so replicas keep swapping values.
 */
import { closeSync, existsSync, ftruncateSync, openSync, readFileSync, writeSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { join } from 'node:path';
import { parseArgs } from 'node:util';

const bodyBytesMax = 64 * 1024 * 1024;

/** @typedef {{ value: unknown, counter: number, node: number }} Item */
/** @typedef {[status: number, body: object]} Answer */

const text = /** @type {const} */ ({ type: 'string' });
const { values: flags } = parseArgs({
  options: { id: text, port: text, peers: text, data: text, interval: text, mistake: text },
});
const self = Number(flags.id);
const peers = /** @type {string[]} */ (JSON.parse(flags.peers ?? '[]'));
const takesWhateverArrives = flags.mistake === 'arrival-order';

/** @type {Map<string, Item>} */
const items = new Map();
let counter = 0;

/** @type {(key: string, item: Item) => void} */
function keep(key, item) {
  counter = Math.max(counter, item.counter);
  items.set(key, item);
}

/** @type {(item: Item, than: Item | undefined) => boolean} */
function isNewer(item, than) {
  if (than === undefined || item.counter > than.counter) return true;
  return item.counter === than.counter && item.node > than.node;
}

/** The journal has one line per change. Data written to the kernel survives a process crash. */
const file = join(flags.data ?? '.', 'journal');
const known = existsSync(file) ? readFileSync(file) : Buffer.alloc(0);
const whole = known.subarray(0, known.lastIndexOf('\n') + 1);
for (const line of whole.toString().split('\n').filter(Boolean))
  keep(.../** @type {[string, Item]} */ (JSON.parse(line)));
const journal = openSync(file, 'a');
// A crash during a write can leave a partial line, which was never acknowledged.
ftruncateSync(journal, whole.length);
process.on('exit', () => closeSync(journal));

/** @type {(key: string, item: Item) => void} */
function change(key, item) {
  writeSync(journal, `${JSON.stringify([key, item])}\n`);
  keep(key, item);
}

/** @type {(sent: { key: string, value?: unknown }) => Answer} */
function put({ key, value }) {
  change(key, { value, counter: counter + 1, node: self });
  return [200, { status: 'success', key, value }];
}

/** @type {(theirs: Record<string, Item>) => Answer} */
function receive(theirs) {
  for (const [key, item] of Object.entries(theirs)) {
    const mine = items.get(key);
    const isOther = mine === undefined || mine.counter !== item.counter || mine.node !== item.node;
    if (takesWhateverArrives ? isOther : isNewer(item, mine)) change(key, item);
  }
  return [200, { status: 'sync_received' }];
}

/** @type {(key: string) => Answer} */
function get(key) {
  const item = items.get(key);
  return item === undefined ? [404, { error: 'no such key' }] : [200, { key, value: item.value }];
}

/** @type {(method: string, path: string, body: string) => Answer} */
function answer(method, path, body) {
  if (method === 'GET' && path.startsWith('/get/')) return get(decodeURIComponent(path.slice(5)));
  if (method === 'POST' && path === '/put') {
    const sent = /** @type {{ key: string, value?: unknown }} */ (JSON.parse(body));
    return typeof sent.key === 'string' ? put(sent) : [400, { error: 'a key is a string' }];
  }
  if (method === 'POST' && path === '/sync')
    return receive(/** @type {Record<string, Item>} */ (JSON.parse(body)));
  return [404, { error: `nothing at ${path}` }];
}

createServer((incoming, response) => {
  /** @type {Buffer[]} */
  const chunks = [];
  let bytes = 0;
  incoming.on('data', (/** @type {Buffer} */ chunk) => {
    bytes += chunk.length;
    if (bytes > bodyBytesMax) incoming.destroy();
    else chunks.push(chunk);
  });
  incoming.on('end', () => {
    /** @type {Answer} */
    let [status, body] = [400, { error: 'malformed' }];
    try {
      const { method = '', url = '' } = incoming;
      const [path = ''] = url.split('?');
      [status, body] = answer(method, path, Buffer.concat(chunks).toString());
    } catch {
      // Respond with the 400 above.
    }
    response.writeHead(status, { 'Content-Type': 'application/json' });
    response.end(JSON.stringify(body));
  });
}).listen(Number(flags.port), '127.0.0.1');

/** At most one request per peer is in flight. A request that hangs during a partition times out. */
/** @type {Set<string>} */
const busy = new Set();
setInterval(() => {
  const body = JSON.stringify(Object.fromEntries(items));
  for (const peer of peers) {
    if (busy.has(peer)) continue;
    busy.add(peer);
    const headers = { 'Content-Type': 'application/json', 'Content-Length': Buffer.byteLength(body) };
    const asked = request(`${peer}/sync`, { method: 'POST', headers, timeout: 1000 });
    asked.on('response', (response) => response.resume());
    asked.on('timeout', () => asked.destroy());
    asked.on('error', () => undefined);
    asked.on('close', () => busy.delete(peer));
    asked.end(body);
  }
}, Number(flags.interval));
