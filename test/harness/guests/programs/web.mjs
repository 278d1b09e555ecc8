/** Prints what a program can observe of node:http and fetch. Its second argument is a free port. */
import { once } from 'node:events';
import http from 'node:http';
import { text } from 'node:stream/consumers';

const port = Number(process.argv[3]);
const url = `http://127.0.0.1:${port}`;

const server = http.createServer((request, response) => {
  if (request.url === '/hang') return;
  if (request.url === '/twice') return void setTimeout(() => response.end('late'), 10, response.end('first'));
  if (request.url === '/hook') {
    const writeHead = response.writeHead.bind(response);
    response.writeHead = (status) => writeHead(status, { 'X-Hook': 'called' });
    return void response.end();
  }
  if (request.url?.startsWith('/sleep/'))
    return void setTimeout(() => response.end(request.url), Number(request.url.slice(7)));
  if (request.url === '/reset') return void request.socket.destroy();
  if (request.url === '/moved') return void response.writeHead(307, { Location: '/echo' }).end();
  void text(request).then((body) => {
    response.statusCode = 201;
    response.setHeader('X-Seen', request.headers['x-given'] ?? 'none');
    response.write(`{"method":"${request.method}","url":"${request.url}",`);
    response.end(`"type":"${request.headers['content-type']}","body":${JSON.stringify(body)}}`);
  });
});
await once(server.listen(port, '127.0.0.1'), 'listening');

const fetched = await fetch(`${url}/moved`, { method: 'POST', headers: { 'X-Given': '1' }, body: 'ñ' });
console.log(
  fetched.status,
  fetched.ok,
  fetched.redirected,
  fetched.headers.get('x-seen'),
  await fetched.json(),
);
console.log(await fetched.text().catch((error) => error.name));
console.log(await fetch(`${url}/hang`, { signal: AbortSignal.timeout(20) }).catch((error) => error.name));
console.log(await fetch(`${url}/reset`).catch((error) => [error instanceof TypeError, error.message]));

const posted = http.request(`${url}/echo?a=1`, {
  method: 'put',
  headers: { 'content-type': 'text/x' },
  agent: false,
});
posted.write('a');
const [response] = await once(posted.end('b'), 'response');
console.log(response.req === posted);
console.log(response.statusCode, response.statusMessage, response.headers['x-seen'], await text(response));

console.log(await (await fetch(`${url}/twice`)).text(), (await fetch(`${url}/hook`)).headers.get('x-hook'));

const agent = new http.Agent({ maxSockets: 1 });
await Promise.all(
  [40, 1].map(async (ms) => {
    const [inOrder] = await once(http.get(`${url}/sleep/${ms}`, { agent }), 'response');
    console.log(await text(inOrder));
  }),
);

const hanging = http.get({ host: '127.0.0.1', port, path: '/hang', timeout: 20, agent: false });
await once(hanging, 'timeout');
console.log((await once(hanging.destroy(), 'error'))[0].code);

server.closeAllConnections();
await once(server.close(), 'close');
console.log((await once(http.get(url, { agent: false }), 'error'))[0].code);
console.log('done');
