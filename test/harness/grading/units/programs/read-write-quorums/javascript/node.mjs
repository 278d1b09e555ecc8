// A quorum store on an event loop. The node itself is one of the replicas, behind the same two methods as its peers.
import { parseArgs } from 'node:util';
import { post, serve } from './web.mjs';

const string = { type: 'string' };
const { values: flags } = parseArgs({
  options: { id: string, port: string, peers: string, 'read-quorum': string, 'write-quorum': string },
});

const noQuorum = [503, { error: 'no quorum' }];

function isNewer(record, other) {
  if (!record || !other) return Boolean(record);
  return record.time === other.time ? record.writer > other.writer : record.time > other.time;
}

class OwnCopy {
  records = new Map();

  async read(key) {
    return { record: this.records.get(key) };
  }

  async write(records) {
    for (const record of records)
      if (isNewer(record, this.records.get(record.key))) this.records.set(record.key, record);
    return {};
  }
}

class Peer {
  hints = new Set();

  constructor(port) {
    this.port = port;
    setInterval(() => this.handOff(), 3000);
  }

  read(key) {
    return post(this.port, '/read_request', { key });
  }

  async write(records) {
    const reply = await post(this.port, '/write_request', records);
    if (!reply) for (const record of records) this.hints.add(record);
    return reply;
  }

  async handOff() {
    const records = [...this.hints];
    this.hints.clear();
    if (records.length > 0) await this.write(records);
  }
}

const own = new OwnCopy();
const replicas = [own, ...flags.peers.split(',').map((port) => new Peer(port))];

function needed(level, quorum) {
  return { ONE: 1, ALL: replicas.length }[level] ?? Number(quorum);
}

/** The first `count` replies, or undefined if fewer come. */
function gather(calls, count) {
  const { promise, resolve } = Promise.withResolvers();
  const replies = [];
  const counted = calls.map(async (call) => {
    const reply = await call;
    if (reply) replies.push(reply);
    if (replies.length >= count) resolve([...replies]);
  });
  void Promise.all(counted).then(() => resolve(undefined));
  return promise;
}

function newest(replies) {
  return replies.reduce((best, reply) => (isNewer(reply?.record, best) ? reply.record : best), undefined);
}

/** Repairs each replica as soon as it and the quorum have replied. */
async function repair(replica, call, record) {
  const reply = await call;
  if (reply && isNewer(record, reply.record)) await replica.write([record]);
}

let lastTime = 0;

function timestamp() {
  lastTime = Math.max(Date.now(), lastTime + 0.01);
  return lastTime;
}

serve(flags.port, {
  read_request: async ({ body }) => [200, await own.read(body.key)],
  write_request: async ({ body }) => [200, await own.write(body)],

  async client_read({ key, query }) {
    const reads = replicas.map((replica) => replica.read(key));
    const replies = await gather(reads, needed(query.level, flags['read-quorum']));
    if (!replies) return noQuorum;
    const record = newest(replies);
    replicas.forEach((replica, index) => void repair(replica, reads[index], record));
    return record ? [200, { value: record.value }] : [404, { error: 'key not found' }];
  },

  async client_write({ body }) {
    const record = { key: body.key, value: body.value, time: timestamp(), writer: flags.id };
    const writes = replicas.map((replica) => replica.write([record]));
    const confirmed = await gather(writes, needed(body.level, flags['write-quorum']));
    return confirmed ? [200, { status: 'success' }] : noQuorum;
  },
});
