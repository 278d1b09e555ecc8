/** A replicated store in the stages of a student's repair. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

interface Design {
  /** Otherwise writes are sent every second. */
  readonly sendsAtOnce: boolean;
  /** Otherwise the last write to arrive wins, so two that cross leave the replicas different. */
  readonly resolvesConflicts: boolean;
}

export const broken: Design = { sendsAtOnce: false, resolvesConflicts: false };
export const onlyFaster: Design = { sendsAtOnce: true, resolvesConflicts: false };
export const fixed: Design = { sendsAtOnce: true, resolvesConflicts: true };

export function writeStore(folder: string, design: Design): void {
  const run = ['node', 'store.mjs', '{id}', '{port}', '{peerUrls}'];
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'submission.json'), JSON.stringify({ name: 'store', model: 'eventual', run }));
  writeFileSync(join(folder, 'store.mjs'), `const design = ${JSON.stringify(design)};\n${source}`);
}

const source = `import { createServer } from 'node:http';
const [id, port, peers] = process.argv.slice(2).map((word) => JSON.parse(word));
const items = new Map();
const unsent = [];
let clock = 0;

function send() {
  if (unsent.length === 0) return;
  const body = JSON.stringify(unsent.splice(0));
  for (const peer of peers) fetch(peer + '/sync', { method: 'POST', body }).then((reply) => reply.text(), () => {});
}

function receive(item) {
  clock = Math.max(clock, item.clock);
  const mine = items.get(item.key);
  const isNewer = mine === undefined || (item.clock - mine.clock || item.id - mine.id) > 0;
  if (isNewer || !design.resolvesConflicts) items.set(item.key, item);
}

function put({ key, value }) {
  const item = { key, value, clock: ++clock, id };
  items.set(key, item);
  unsent.push(item);
  if (design.sendsAtOnce) send();
}

function answer(url, body) {
  if (url === '/put') put(JSON.parse(body));
  else if (url === '/sync') JSON.parse(body).forEach(receive);
  else return items.get(url.slice('/get/'.length));
  return { status: 'success' };
}

setInterval(send, 1000);
createServer(async (request, response) => {
  let body = '';
  for await (const chunk of request) body += chunk;
  const found = answer(request.url, body);
  response.writeHead(found ? 200 : 404, { 'Content-Type': 'application/json' });
  response.end(JSON.stringify(found ?? {}));
}).listen(port, '127.0.0.1');
`;
