#!/usr/bin/env node
/**
 * Maelstrom's kafka workload, on the linearizable store lin-kv. Each log has one key for its list of messages and one for
 * its committed offset. A message's offset is its index in the list. Nodes are stateless, so they survive being killed.
 *
 * `--mistake overwrite`: appends by reading and writing the log without `cas`, so concurrent appends are lost.
 * `--mistake after`: a poll starts after the requested offset, and so skips the message at that offset.
 */
import { createInterface } from 'node:readline';

const [, mistake] = process.argv.slice(process.argv.indexOf('--mistake'));
const answerMs = 1000;
const pageLength = 10;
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
    send('lin-kv', { ...body, msg_id: id });
  }).finally(() => waiting.delete(id));
}

/** A key's value, or undefined if it does not exist. @type {(key: string) => Promise<unknown>} */
async function read(key) {
  const { type, value, code, text } = await ask({ type: 'read', key });
  if (type === 'read_ok') return value;
  if (code === keyDoesNotExist) return undefined;
  throw new Error(String(text));
}

/**
 * Updates a key in a `cas` retry loop, and returns the new value.
 *
 * @template T
 * @param {string} key
 * @param {(value: T | undefined) => T} next
 * @returns {Promise<T>}
 */
async function update(key, next) {
  for (;;) {
    const from = /** @type {T | undefined} */ (await read(key));
    const to = next(from);
    const { type, code, text } = await ask(
      mistake === 'overwrite'
        ? { type: 'write', key, value: to }
        : { type: 'cas', key, from, to, create_if_not_exists: true },
    );
    if (type !== 'error') return to;
    // After a timeout the update may have been applied, so a retry could append the message twice.
    if (code !== preconditionFailed) throw new Error(String(text));
  }
}

/** @type {(key: string, offset: number) => Promise<(readonly [offset: number, message: unknown])[]>} */
async function page(key, offset) {
  const first = mistake === 'after' ? offset + 1 : offset;
  const messages = /** @type {readonly unknown[] | undefined} */ (await read(`log-${key}`)) ?? [];
  return messages.slice(first, first + pageLength).map((message, at) => [first + at, message]);
}

/** @type {(body: Body) => [key: string, offset: number][]} */
function offsetsIn(body) {
  return Object.entries(/** @type {Record<string, number>} */ (body['offsets']));
}

/** @type {(body: Body) => Promise<Body>} */
async function answerTo(body) {
  switch (body.type) {
    case 'init':
      self = String(body['node_id']);
      return { type: 'init_ok' };
    case 'send': {
      /** @type {(before?: readonly unknown[]) => readonly unknown[]} */
      const append = (before = []) => [...before, body['msg']];
      const messages = await update(`log-${String(body['key'])}`, append);
      return { type: 'send_ok', offset: messages.length - 1 };
    }
    case 'poll': {
      /** @type {Record<string, unknown>} */
      const msgs = {};
      for (const [key, offset] of offsetsIn(body)) msgs[key] = await page(key, offset);
      return { type: 'poll_ok', msgs };
    }
    case 'commit_offsets':
      for (const [key, offset] of offsetsIn(body))
        await update(`committed-${key}`, (before) => Math.max(Number(before ?? 0), offset));
      return { type: 'commit_offsets_ok' };
    case 'list_committed_offsets': {
      /** @type {Record<string, unknown>} */
      const offsets = {};
      for (const key of /** @type {readonly string[]} */ (body['keys']))
        offsets[key] = await read(`committed-${key}`);
      return { type: 'list_committed_offsets_ok', offsets };
    }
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
