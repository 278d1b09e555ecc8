#!/usr/bin/env node
/**
 * Maelstrom's g-counter workload, on the sequentially consistent store seq-kv. One key holds the sum, and a node adds to it
 * in a `cas` retry loop. Nodes are stateless, so they survive being killed.
 *
 * seq-kv may return stale reads, but never older than the reader's own last operation. So each read is preceded by a write
 * of a unique value.
 *
 * `--mistake overwrite`: reads the sum and writes a new one without `cas`, so concurrent additions are lost.
 */
import { randomUUID } from 'node:crypto';
import { createInterface } from 'node:readline';

const overwrites = process.argv.includes('--mistake');
const answerMs = 1000;
const keyDoesNotExist = 20;
const preconditionFailed = 22;

/** @typedef {{ type: string, msg_id?: number, in_reply_to?: number, [member: string]: unknown }} Body */

let self = '';
let lastId = 0;
/** Reply callbacks by message id. @type {Map<number, (answer: Body) => void>} */
const waiting = new Map();

/** @type {(dest: string, body: Body) => void} */
function send(dest, body) {
  process.stdout.write(`${JSON.stringify({ src: self, dest, body })}\n`);
}

/** Calls the store. A timeout resolves to an error reply. @type {(body: Body) => Promise<Body>} */
function ask(body) {
  const id = ++lastId;
  return new Promise((resolve) => {
    const timer = setTimeout(() => resolve({ type: 'error', code: 0, text: 'no answer' }), answerMs);
    waiting.set(id, (answer) => {
      clearTimeout(timer);
      resolve(answer);
    });
    send('seq-kv', { ...body, msg_id: id });
  }).finally(() => waiting.delete(id));
}

/** Reads an up-to-date sum. @type {() => Promise<number>} */
async function currentSum() {
  await ask({ type: 'write', key: `seen-by-${self}`, value: randomUUID() });
  const { type, value, code, text } = await ask({ type: 'read', key: 'sum' });
  if (type === 'read_ok') return Number(value);
  if (code === keyDoesNotExist) return 0;
  throw new Error(String(text));
}

/** @type {(delta: number) => Promise<void>} */
async function add(delta) {
  for (;;) {
    const from = await currentSum();
    const to = from + delta;
    const { type, code, text } = await ask(
      overwrites
        ? { type: 'write', key: 'sum', value: to }
        : { type: 'cas', key: 'sum', from, to, create_if_not_exists: true },
    );
    if (type !== 'error') return;
    // After a timeout the update may have been applied, so a retry could count it twice.
    if (code !== preconditionFailed) throw new Error(String(text));
  }
}

/** @type {(body: Body) => Promise<Body>} */
async function answerTo(body) {
  switch (body.type) {
    case 'init':
      self = String(body['node_id']);
      return { type: 'init_ok' };
    case 'add':
      await add(Number(body['delta']));
      return { type: 'add_ok' };
    case 'read':
      return { type: 'read_ok', value: await currentSum() };
    default:
      return { type: 'error', code: 10, text: `there is no ${body.type}` };
  }
}

/** @type {(line: string) => Promise<void>} */
async function take(line) {
  const { src, body } = /** @type {{ src: string, body: Body }} */ (JSON.parse(line));
  if (body.in_reply_to !== undefined) return waiting.get(body.in_reply_to)?.(body);
  const { msg_id: id = 0 } = body;
  try {
    send(src, { ...(await answerTo(body)), in_reply_to: id });
  } catch (error) {
    send(src, { type: 'error', code: 13, text: String(error), in_reply_to: id });
  }
}

createInterface({ input: process.stdin }).on('line', (line) => void take(line));
