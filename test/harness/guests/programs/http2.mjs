/** Prints what a program can observe of node:http2. Its second argument is a free port. */
import { once } from 'node:events';
import http2 from 'node:http2';
import { buffer, text } from 'node:stream/consumers';

const port = Number(process.argv[3]);
const url = `http://127.0.0.1:${port}`;

const refused = http2.connect(url).on('connect', () => console.log('connected to nothing'));
console.log(refused.connecting, (await once(refused, 'error'))[0].code);

const server = http2.createServer((request, response) => {
  if (request.url === '/hang')
    return void request.stream.on('close', () => server.emit('left', request.stream.rstCode));
  response.setHeader('x-peer', request.socket.remoteAddress ?? '');
  response.addTrailers({ 'x-status': '0' });
  request.pipe(response);
});
await once(server.listen(port, '127.0.0.1'), 'listening');
const session = http2.connect(url);

const talking = session.request({ ':method': 'POST', ':path': '/echo' });
talking.write('one');
const [headers] = await once(talking, 'response');
const age = Date.now() - Date.parse(headers.date);
console.log(
  headers[':status'],
  headers['x-peer'],
  age >= 0 && age < 30_000,
  session.socket.remotePort === port,
);
console.log('before either body ends', String((await once(talking, 'data'))[0]));
const trailers = once(talking, 'trailers');
console.log(await text(talking.end('two')), (await trailers)[0]['x-status']);

const large = session.request({ ':method': 'POST' }).end(Buffer.alloc(300_000));
console.log('more than a window', (await buffer(large)).length);

const hanging = session.request({ ':path': '/hang' });
hanging.setTimeout(50, () => hanging.close(http2.constants.NGHTTP2_CANCEL));
console.log('cancelled', await once(server, 'left'));

console.log(
  await new Promise((resolve) => session.ping((error, ms, echo) => resolve([error, ms > 0, echo.length]))),
);
await new Promise((resolve) => session.setTimeout(20, () => resolve(null)));
session.close();
await new Promise((resolve) => server.close(resolve));
console.log('done');
