// A correct G-Counter, which suffers the damage that DAMAGE names in the share of its starts that SHARE gives.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, request as send } from 'node:http';

const [id, port] = process.argv.slice(2, 4).map(Number);
const peers = process.argv[4].split(',').map(Number);
const damage = Math.random() < Number(process.env.SHARE) ? process.env.DAMAGE : 'none';
// A node dies only once and keeps its counts, so that nothing but its death stands in the way of a pass.
const file = `${process.argv[5]}/counts`;
const hasDied = existsSync(file);
const counts = hasDied ? readFileSync(file, 'utf8').split(',').map(Number) : [0, 0];
let requests = 0;
// The damage ends in time for the final reads, or they alone would prevent a pass.
let recoversAt = Infinity;

function reactionTo(/** @type {boolean} */ isWrite) {
  if (requests++ === 0) recoversAt = Date.now() + 5000;
  if (Date.now() > recoversAt) return 'serve';
  if (damage === 'hangs' || (damage === 'hangs on writes' && isWrite)) return 'hang';
  if (damage === (isWrite ? 'refuses writes' : 'refuses reads')) return 'refuse';
  return damage === 'serves one request' && requests > 1 ? 'hang' : 'serve';
}

function merge(/** @type {string} */ text) {
  if (damage === 'dies on a message' && !hasDied && requests > 10) {
    writeFileSync(file, counts.join());
    throw new Error('unexpected message');
  }
  for (const [node, count] of text.split(',').entries()) counts[node] = Math.max(counts[node], Number(count));
}

setInterval(() => {
  for (const peer of peers) {
    const options = { host: '127.0.0.1', port: peer, method: 'POST', path: '/sync', agent: false };
    const request = send(options, (response) => response.resume());
    request.on('error', () => {}).end(counts.join());
  }
}, 400);

createServer((request, response) => {
  let text = '';
  request.on('data', (chunk) => (text += chunk));
  request.on('end', () => {
    if (request.url === '/sync') {
      merge(text);
      return response.end();
    }
    const isWrite = request.method === 'POST';
    const reaction = reactionTo(isWrite);
    if (reaction === 'hang') return;
    if (reaction === 'refuse') return response.writeHead(503).end('{"error":"busy"}');
    if (!isWrite) return response.end(JSON.stringify({ value: counts[0] + counts[1] }));
    counts[id - 1] += Number(/\d+/.exec(text)?.[0] ?? 1);
    response.end('{"status":"success"}');
  });
}).listen(port, '127.0.0.1');
