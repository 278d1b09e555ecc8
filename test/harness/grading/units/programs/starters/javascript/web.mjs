// JSON over HTTP, as web.py offers it to programs in Python.
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

/** Each route takes `{ key, query, body }` and returns `[status, body]`. For /get/x, the route is `get` and the key `x`. */
export function serve(port, routes) {
  createServer(async (request, response) => {
    const url = new URL(request.url, 'http://127.0.0.1');
    const [, name, key = ''] = url.pathname.split('/');
    const content = await text(request).catch(() => undefined);
    if (content === undefined) return;
    const route = routes[name] ?? (() => [404, { error: 'no such route' }]);
    const [status, body] = await route({
      key: decodeURIComponent(key),
      query: Object.fromEntries(url.searchParams),
      body: JSON.parse(content || '{}'),
    });
    response.writeHead(status, { 'Content-Type': 'application/json' }).end(JSON.stringify(body));
  }).listen(Number(port), '127.0.0.1');
}

/** Undefined unless a response with status 200 arrives. The request may have been handled all the same. */
export async function post(port, path, body, timeoutMs = 1000) {
  try {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, {
      method: 'POST',
      body: JSON.stringify(body),
      signal: AbortSignal.timeout(timeoutMs),
    });
    const reply = await response.json();
    return response.ok ? reply : undefined;
  } catch {
    return undefined;
  }
}
