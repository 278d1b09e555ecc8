#!/usr/bin/env node
/**
 * Maelstrom's echo workload. A node appends each request to a log file, and then echoes it.
 *
 * `--mistake shared`: handlers share a variable, which the next request overwrites while a handler awaits the log.
 */
import { appendFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';

const isShared = process.argv.includes('--mistake');
/** @typedef {{ src: string, dest: string, body: { type: string, msg_id: number, echo?: unknown } }} Message */

/** @type {Message} */
let latest;

/** @type {(line: string) => Promise<void>} */
async function answer(line) {
  const message = /** @type {Message} */ (JSON.parse(line));
  latest = message;
  await appendFile('requests.log', `${line}\n`);
  const { src, dest, body } = message;
  const { echo } = (isShared ? latest : message).body;
  const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id, echo };
  process.stdout.write(`${JSON.stringify({ src: dest, dest: src, body: reply })}\n`);
}

createInterface({ input: process.stdin }).on('line', (line) => void answer(line));
