/** A store of one node, with the arguments and routes of the small Raft. With TRAITS=in-memory, it forgets on a restart. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';

const [, port, , folder] = process.argv.slice(2);
const file = `${folder}/log.json`;
const log = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : [];

function submit(command) {
  const { op, key, from, to, value = to } = command;
  const newest = log.findLast((entry) => entry.key === key);
  if (op === 'get') return newest ? [200, { value: newest.value }] : [404, { error: 'not found' }];
  if (op === 'cas' && newest?.value !== from) return [409, { error: 'mismatch' }];
  log.push({ ...command, value });
  if (process.env.TRAITS !== 'in-memory') writeFileSync(file, JSON.stringify(log));
  return [200, { status: 'success' }];
}

function handle(path, body) {
  if (path.startsWith('/get/')) return submit({ op: 'get', key: path.slice('/get/'.length) });
  if (path === '/put' || path === '/cas') return submit({ ...body, op: path.slice(1) });
  return [404, { error: 'no such route' }];
}

async function serve(request, response) {
  let json = '';
  try {
    for await (const chunk of request) json += chunk;
  } catch {
    return;
  }
  const [status, body] = handle(request.url.split('?')[0], JSON.parse(json || '{}'));
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
}

createServer((request, response) => void serve(request, response)).listen(Number(port), '127.0.0.1');
