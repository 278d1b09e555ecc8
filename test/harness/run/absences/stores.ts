/** Small stores whose behaviour without a node is set by their first argument. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * n1 leads, and acknowledges a write once one follower has it.
 * - `fixed`: nobody takes over.
 * - `wakes`: the same, but n1 refuses writes for nine seconds, soon after its start.
 * - `splits`: n2 takes over after 8 s of silence, and n1 never steps down.
 * - `by-index`: n2 takes over after 1 s, and n1 steps down when it hears of that. It then acknowledges its waiting writes.
 * - `yields`: the same, but it lets them fail.
 */
const primary = `
const http = require('node:http');
const [mode, followers, id, port, list] = process.argv.slice(2);
const ports = list.split(',');
let [term, leads, table, version, heard, waiting] = [1, id === '1', {}, 0, Date.now(), []];
const post = (to, path, body) => new Promise((done) => {
  const options = { host: '127.0.0.1', port: to, path, method: 'POST', timeout: 500 };
  const request = http.request(options, (reply) => done(reply.resume().statusCode));
  request.on('timeout', () => request.destroy()).on('error', () => done(503)).end(JSON.stringify(body));
});
const send = () => ports.forEach(async (peer) => {
  const sent = version;
  if (await post(peer, '/table', { term, table, version }) !== 200) return;
  for (const write of waiting.filter((one) => one.version <= sent)) write.reply(200);
  waiting = waiting.filter((one) => one.version > sent);
});
setInterval(() => {
  const silenceMs = { fixed: Infinity, wakes: Infinity, splits: 8000 }[mode] ?? 1000;
  if (id === '2' && !leads && Date.now() - heard > silenceMs) [leads, term] = [true, mode === 'splits' ? 1 : 2];
  if (leads) send();
}, 200);
http.createServer(async (request, response) => {
  let text = '';
  try { for await (const chunk of request) text += chunk; } catch { return; }
  const body = JSON.parse(text || '{}');
  const reply = (status, json = {}) => response.writeHead(status).end(JSON.stringify(json));
  const [, route, key] = request.url.split('?')[0].split('/');
  if (route === 'get') return key in table ? reply(200, { value: table[key] }) : reply(404);
  if (route === 'table') {
    if (body.term < term) return reply(409);
    heard = Date.now();
    if (body.term > term) {
      for (const write of waiting.splice(0)) write.reply(mode === 'by-index' ? 200 : 500);
      [leads, version] = [false, -1];
    }
    if (!leads && body.version > version) ({ term, table, version } = body);
    return reply(200);
  }
  if (route !== 'put') return reply(404);
  if (!leads) return reply(followers === 'forward' ? await post(ports[0], '/put', body) : 421);
  if (mode === 'wakes' && Date.now() - heard > 1000 && Date.now() - heard < 10000) return reply(503);
  table[body.key] = body.value;
  waiting.push({ version: ++version, reply });
  send();
}).listen(port, '127.0.0.1');`;

export const api = { operations: { cas: null, delete: null, txn: null } };

export function writePrimary(
  folder: string,
  mode: string,
  fields: object = {},
  followers = 'refuse',
): string {
  writeFileSync(join(folder, 'node.cjs'), primary);
  const run = ['node', 'node.cjs', mode, followers, '{id}', '{port}', '{peerPorts}'];
  const manifest = {
    name: mode,
    model: 'leader-follower',
    options: { reads: 'any' },
    durable: false,
    run,
    api,
  };
  writeFileSync(join(folder, 'submission.json'), JSON.stringify({ ...manifest, ...fields }));
  return folder;
}

/**
 * A line protocol that only the proxy speaks.
 * - `resends`: replicas exchange their whole tables.
 * - `chokes`: the same, but a node crashes on an HTTP request, once that has ended.
 * - `forgets`: a copy that does not arrive is never sent again.
 * - `shards`: there are no copies. The proxy chooses a node by the key, and finds nothing while that node is away. It has sets too.
 */
const replica = `
const net = require('node:net');
const [mode, port, peer] = process.argv.slice(2);
const table = {};
const send = (part) => net.connect(peer, '127.0.0.1').on('error', () => {}).resume().end(JSON.stringify({ part }));
if (mode === 'resends' || mode === 'chokes') setInterval(() => send(table), 500);
net.createServer({ allowHalfOpen: true }, (socket) => {
  let text = '';
  socket.on('error', () => {}).on('data', (chunk) => (text += chunk)).on('end', () => {
    if (text.startsWith('GET') && mode !== 'chokes') return socket.end();
    const { part = {}, key, entry, added } = JSON.parse(text || '{}');
    if (added !== undefined) table[key] = { value: [...(table[key]?.value ?? []), added] };
    if (entry) part[key] = entry;
    for (const [name, one] of Object.entries(part)) if (!(table[name]?.stamp > one.stamp)) table[name] = one;
    if (entry && mode !== 'shards') send(part);
    socket.end(JSON.stringify({ value: table[key]?.value ?? null }));
  });
}).listen(port, '127.0.0.1');`;

const proxy = `
const net = require('node:net');
const mode = process.argv[2];
let stamp = 0;
const ask = (port, body) => new Promise((done) => {
  let text = '';
  net.connect(port, '127.0.0.1').on('error', () => {}).on('data', (chunk) => (text += chunk))
    .on('close', () => done(text)).end(JSON.stringify(body));
});
require('node:http').createServer(async (request, response) => {
  let text = '';
  try { for await (const chunk of request) text += chunk; } catch { return; }
  const [, route, asked] = request.url.split('?')[0].split('/');
  if (!['get', 'put', 'add'].includes(route)) return response.writeHead(404).end();
  const { key = asked, value } = JSON.parse(text || '{}');
  const body = { key, entry: route === 'put' && { value, stamp: ++stamp }, added: route === 'add' ? value : undefined };
  const reply = mode === 'shards'
    ? await ask(6301 + (key.at(-1).charCodeAt() % 2), body) || (route === 'get' ? '{"value": null}' : '')
    : await ask(6301, body) || await ask(6302, body);
  response.writeHead(reply ? 200 : 500).end(reply);
}).listen(6300, '127.0.0.1');`;

export function writeProxied(folder: string, mode: string): string {
  writeFileSync(join(folder, 'node.cjs'), replica);
  writeFileSync(join(folder, 'proxy.cjs'), proxy);
  const runs = [
    ['node', 'node.cjs', mode, '6301', '6302'],
    ['node', 'node.cjs', mode, '6302', '6301'],
    ['node', 'proxy.cjs', mode],
  ];
  const add = { method: 'POST', path: '/add', body: { key: '{key}', value: '{element}' } };
  const manifest = {
    ...{ name: mode, model: 'eventual', nodes: 2, durable: false, run: runs[0] },
    api: { operations: { ...api.operations, add } },
    processes: runs.map((run) => ({ run })),
    proxy: { count: 1, run: runs[2] },
    hosts: runs.map(() => '127.0.0.1'),
    ports: [6301, 6302, 6300],
  };
  writeFileSync(join(folder, 'submission.json'), JSON.stringify(manifest));
  return folder;
}
