// en: A key-value node without replication. Your task is to add it.
// es: Un nodo clave-valor sin replicación. Tu tarea es añadirla.
import { createServer } from 'node:http';
import { parseArgs } from 'node:util';

const text = { type: 'string' };
const { values: flags } = parseArgs({ options: { id: text, port: text, peers: text } });
// en: Ports of the other nodes.
// es: Puertos de los demás nodos.
export const peers = (flags.peers ?? '').split(',').filter(Boolean).map(Number);

const values = new Map();

// en: Posts JSON to another node. Returns its response, or null on an error or timeout.
// es: Envía JSON a otro nodo. Devuelve su respuesta, o null si falla o tarda demasiado.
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
    // en: Your code here: save the update to disk and replicate it, e.g. await send(port, '/replicate', body).
    // es: Tu código aquí: guarda el cambio en disco y replícalo, p. ej. await send(port, '/replicate', body).
    return [200, { status: 'success' }];
  }
  if (method === 'POST' && path === '/cas') {
    if (values.get(body.key) !== body.from) return [409, { error: 'value does not match' }];
    values.set(body.key, body.to);
    return [200, { status: 'success' }];
  }
  // en: Ordeal shows this in its report. Add your protocol's variables.
  // es: Ordeal muestra esto en su informe. Añade las variables de tu protocolo.
  if (method === 'GET' && path === '/state') return [200, { values: Object.fromEntries(values) }];
  return [404, { error: 'no such route' }];
}

createServer(async (request, response) => {
  let json = '';
  try {
    for await (const chunk of request) json += chunk;
  } catch {
    // en: The connection broke in the middle of the request.
    // es: La conexión se cortó en mitad de la solicitud.
    return;
  }
  const [status, body] = await handle(request.method, request.url, JSON.parse(json || '{}'));
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
}).listen(Number(flags.port), '127.0.0.1');
