/** A key-value node without replication. Your task is to add it. */
import { createServer } from 'node:http';
import { parseArgs } from 'node:util';

const text = { type: 'string' };
const { values: flags } = parseArgs({ options: { id: text, port: text, peers: text } });
/** Ports of the other nodes. */
export const peers = (flags.peers ?? '').split(',').filter(Boolean).map(Number);

const values = new Map();

/** Posts JSON to another node. Returns its response, or null on an error or timeout. */
export async function send(port, path, body) {
  try {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
      signal: AbortSignal.timeout(1000),
    });
    return await response.json();
  } catch {
    return null;
  }
}

async function handle(method, path, body) {
  if (method === 'GET' && path.startsWith('/get/')) {
    const key = path.slice('/get/'.length);
    return values.has(key) ? [200, { value: values.get(key) }] : [404, { error: 'not found' }];
  }
  if (method === 'POST' && path === '/put') {
    values.set(body.key, body.value);
    // Your code here: save the update to disk and replicate it, e.g. await send(port, '/replicate', body).
    return [200, { status: 'success' }];
  }
  if (method === 'POST' && path === '/cas') {
    if (values.get(body.key) !== body.from) return [409, { error: 'value does not match' }];
    values.set(body.key, body.to);
    return [200, { status: 'success' }];
  }
  // Ordeal shows this in its report. Add your protocol's variables.
  if (method === 'GET' && path === '/state') return [200, { values: Object.fromEntries(values) }];
  return [404, { error: 'no such route' }];
}

createServer(async (request, response) => {
  let json = '';
  try {
    for await (const chunk of request) json += chunk;
  } catch {
    return; // The connection broke in the middle of the request.
  }
  const [status, body] = await handle(request.method, request.url, JSON.parse(json || '{}'));
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
}).listen(Number(flags.port), '127.0.0.1');
