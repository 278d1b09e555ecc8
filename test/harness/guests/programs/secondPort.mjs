// A counter whose nodes gossip on a port of their own. Usage: secondPort.mjs ID HOST PORT PEER_PORT PEER_ADDRESSES
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';

const [id, host, port, peerPort, peers] = process.argv.slice(2);
const counts = { [id]: 0 };

createServer(async (request, response) => {
  const theirs = await json(request).catch(() => ({}));
  for (const [node, count] of Object.entries(theirs)) counts[node] = Math.max(count, counts[node] ?? 0);
  response.end();
}).listen(Number(peerPort), host);

createServer(async (request, response) => {
  const { amount = 0 } = await json(request).catch(() => ({}));
  counts[id] += amount;
  response.end(JSON.stringify({ value: Object.values(counts).reduce((sum, count) => sum + count) }));
}).listen(Number(port), host);

setInterval(() => {
  for (const peer of peers.split(','))
    fetch(`http://${peer}`, { method: 'POST', body: JSON.stringify(counts) }).catch(() => undefined);
}, 100);
