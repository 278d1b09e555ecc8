// Shows a test what reached it: its request, its variables, its disk and its peers.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const [host, port, view, folder] = process.argv.slice(2);
const file = `${folder}/note`;
if (process.env.COLOUR === 'none') throw new Error('a colour is needed');

/** @type {Record<string, (request: import('node:http').IncomingMessage, body: string) => unknown>} */
const routes = {
  '/echo': ({ method, url, headers }, body) => JSON.stringify({ method, url, headers, body }),
  '/colour': () => process.env.COLOUR,
  '/view': () => JSON.stringify(view.split(',')),
  '/save': (_, body) => writeFileSync(file, body),
  '/load': () => (existsSync(file) ? readFileSync(file) : 'nothing'),
  '/tell': (_, note) =>
    fetch(`http://${view.split(',')[1]}/save`, { method: 'POST', body: note }).then(
      () => 'told',
      () => 'failed',
    ),
  '/exit': () => process.exit(0),
  '/reach': (_, peer) =>
    fetch(`http://${view.split(',')[Number(peer)]}/colour`, { signal: AbortSignal.timeout(1000) }).then(
      () => 'yes',
      () => 'no',
    ),
};

createServer((request, response) => {
  const [path = ''] = String(request.url).split('?');
  const route = routes[path];
  void text(request)
    .then((body) => route?.(request, body))
    .then((body) => response.writeHead(route ? 200 : 404, { 'X-Node': ['a', 'b'] }).end(body));
}).listen(Number(port), host);
