/**
 * A last-write-wins key–value store over gRPC. Every node accepts reads and writes. Writes are ordered by Lamport
 * timestamp and then by node id. Each node periodically sends its full state to its peers, through a separate service.
 * Values are JSON strings, stored unparsed. An example submission that uses the standard gRPC libraries: `npm install`
 * fetches them, unless a parent folder has them.
 *
 * `--mistake arrival-order`: a received value always replaces the local one, so replicas keep swapping values.
 */
const grpc = require('@grpc/grpc-js');
const { loadSync } = require('@grpc/proto-loader');
const { closeSync, existsSync, ftruncateSync, openSync, readFileSync, writeSync } = require('node:fs');
const path = require('node:path');
const { parseArgs } = require('node:util');

/** @typedef {{ key: string, value: string, counter: number, node: number }} Item An empty value is a tombstone. */
/** @typedef {grpc.sendUnaryData<object>} Answer */

const text = /** @type {const} */ ({ type: 'string' });
const { values: flags } = parseArgs({
  options: { id: text, port: text, peers: text, data: text, interval: text, mistake: text },
});
const self = Number(flags.id);
const takesWhateverArrives = flags.mistake === 'arrival-order';
/** @type {(file: string) => unknown} */
const load = (file) => grpc.loadPackageDefinition(loadSync(path.join(__dirname, file), { defaults: true }));
/** @typedef {grpc.ServiceClientConstructor} Service */
const { KeyValue } = /** @type {{ ordeal: { KeyValue: Service } }} */ (load('kv.proto')).ordeal;
/** @typedef {{ Sync(sent: { items: Item[] }, options: grpc.CallOptions, answer: () => void): void }} Peer */
/** @typedef {{ new (...its: ConstructorParameters<Service>): Peer, service: Service['service'] }} PeerService */
const { Peers } = /** @type {{ store: { Peers: PeerService } }} */ (load('peers.proto')).store;

/** @type {Map<string, Item>} */
const items = new Map();
let counter = 0;

/** @param {Item} item */
function keep(item) {
  counter = Math.max(counter, item.counter);
  items.set(item.key, item);
}

/** @type {(item: Item, than: Item | undefined) => boolean} */
function isNewer(item, than) {
  if (than === undefined || item.counter > than.counter) return true;
  return item.counter === than.counter && item.node > than.node;
}

/** The journal has one line per change. Data written to the kernel survives a process crash. */
const file = path.join(flags.data ?? '.', 'journal');
const known = existsSync(file) ? readFileSync(file) : Buffer.alloc(0);
const whole = known.subarray(0, known.lastIndexOf('\n') + 1);
for (const line of whole.toString().split('\n').filter(Boolean)) keep(/** @type {Item} */ (JSON.parse(line)));
const journal = openSync(file, 'a');
// A crash during a write can leave a partial line, which was never acknowledged.
ftruncateSync(journal, whole.length);
process.on('exit', () => closeSync(journal));

/** @param {Item} item */
function change(item) {
  writeSync(journal, `${JSON.stringify(item)}\n`);
  keep(item);
}

/** @type {(answer: Answer, code: grpc.status, details: string) => void} */
const refuse = (answer, code, details) => answer({ code, details });

/**
 * The value "null" deletes the key.
 * @type {(key: string, value: string, answer: Answer) => void}
 */
function put(key, value, answer) {
  if (key === '') return refuse(answer, grpc.status.INVALID_ARGUMENT, 'a key is not empty');
  change({ key, value: value === 'null' ? '' : value, counter: counter + 1, node: self });
  answer(null, {});
}

/** @type {Record<string, (call: { request: { key: string, value: string } }, answer: Answer) => void>} */
const keyValue = {
  Read({ request: { key } }, answer) {
    const value = items.get(key)?.value ?? '';
    if (value === '') return refuse(answer, grpc.status.NOT_FOUND, 'no such key');
    answer(null, { value });
  },
  Write({ request: { key, value } }, answer) {
    if (value === '') return refuse(answer, grpc.status.INVALID_ARGUMENT, 'a value is a JSON text');
    put(key, value, answer);
  },
  Delete: ({ request: { key } }, answer) => put(key, 'null', answer),
};

const peers = {
  /** @type {(call: { request: { items: Item[] } }, answer: Answer) => void} */
  Sync({ request }, answer) {
    for (const item of request.items) {
      const mine = items.get(item.key);
      const isOther = mine === undefined || mine.counter !== item.counter || mine.node !== item.node;
      if (takesWhateverArrives ? isOther : isNewer(item, mine)) change(item);
    }
    answer(null, {});
  },
};

const server = new grpc.Server();
server.addService(KeyValue.service, keyValue);
server.addService(Peers.service, peers);
server.bindAsync(`127.0.0.1:${flags.port}`, grpc.ServerCredentials.createInsecure(), (error) => {
  if (error) throw error;
});

/** Reconnect quickly after a connection breaks. */
const eager = { 'grpc.initial_reconnect_backoff_ms': 200, 'grpc.max_reconnect_backoff_ms': 500 };
const others = (flags.peers ?? '')
  .split(',')
  .filter(Boolean)
  .map((port) => new Peers(`127.0.0.1:${port}`, grpc.credentials.createInsecure(), eager));
/** At most one call per peer is in flight. A call that hangs during a partition times out. */
/** @type {Set<Peer>} */
const busy = new Set();
setInterval(() => {
  for (const peer of others) {
    if (busy.has(peer)) continue;
    busy.add(peer);
    peer.Sync({ items: [...items.values()] }, { deadline: Date.now() + 1000 }, () => busy.delete(peer));
  }
}, Number(flags.interval));
