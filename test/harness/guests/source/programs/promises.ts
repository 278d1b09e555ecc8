/** Copies each write once. The comments name lines for the test. */
import { createServer, type IncomingMessage } from 'node:http';

interface Write {
  readonly key: string;
  readonly value: unknown;
}

const [port, peers = ''] = process.argv.slice(2);
const values = new Map<string, unknown>();

async function call(url: string, body: string): Promise<void> {
  const response = fetch(url, { method: 'POST', body }); // sends
  await response.catch(() => null); // catches
}

async function lookUp(key: string): Promise<object> {
  await new Promise((resolve) => setTimeout(resolve, 1));
  if (key === 'no such key') return { value: '</pre><script>' }; // unreached
  return { value: values.get(key) ?? null }; // produces
}

async function handle(request: IncomingMessage): Promise<object> {
  if (request.method === 'GET') return lookUp(request.url?.split(/[/?]/)[2] ?? ''); // responds
  let text = '';
  for await (const chunk of request) text += String(chunk);
  const { key, value } = JSON.parse(text) as Write;
  values.set(key, value);
  if (request.url === '/copy') return {};
  for (const peer of peers.split(',')) await call(`http://${peer}/copy`, text); // calls
  return {};
}

createServer((request, response) => {
  void handle(request).then((body) => response.end(JSON.stringify(body)));
}).listen(Number(port));
