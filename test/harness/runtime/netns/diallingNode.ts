/**
 * A node that dials any address on request: GET /dial/HOST/PORT returns the other side's response, or the error. `GET
 * /` returns the node's id and the caller's address.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ProgramOf } from '../../../../harness/runtime/process/program.ts';

const source = `
import http from 'node:http';
const [id, port, address] = process.argv.slice(2);
http.createServer((request, response) => {
  const [, what, host, port] = request.url.split('/');
  if (what !== 'dial') return response.end('n' + id + ' asked from ' + request.socket.remoteAddress);
  http.get({ host, port, timeout: 500, agent: false }, (peer) => peer.pipe(response))
    .on('timeout', function () { this.destroy(new Error('timeout')); })
    .on('error', (error) => response.end(error.code ?? error.message));
}).listen(Number(port), address);
`;

/** Writes the program into the folder of a test. */
export function diallingNode(folder: string, address = '127.0.0.1'): ProgramOf {
  const file = join(folder, 'dialling.mjs');
  writeFileSync(file, source);
  return ({ number, port }) => ({ command: [process.execPath, file, String(number), String(port), address] });
}
