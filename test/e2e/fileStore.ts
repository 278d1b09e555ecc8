/** A user's test of one server that keeps sets in a file, as the text of a definition. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** With `brittle`, it replaces its file without a sync, and cannot start if the file is empty. */
const server = `
import * as fs from 'node:fs';
import { createServer } from 'node:http';
const [host, file, mode] = process.argv.slice(2);
const lines = fs.existsSync(file) ? fs.readFileSync(file, 'utf8').split('\\n').slice(0, -1) : [];
if (mode === 'brittle' && fs.existsSync(file) && lines.length === 0) throw new Error('the snapshot is empty');
createServer((request, response) => {
  const [, key, element] = request.url.split('/');
  if (element === undefined)
    return response.end(JSON.stringify(lines.filter((line) => line.startsWith(key + ' ')).map((line) => Number(line.split(' ')[1]))));
  lines.push(key + ' ' + element);
  const fd = fs.openSync(file, mode === 'brittle' ? 'w' : 'a');
  fs.writeSync(fd, (mode === 'brittle' ? lines.join('\\n') : lines.at(-1)) + '\\n');
  if (mode === 'synced') fs.fdatasyncSync(fd);
  fs.closeSync(fd);
  response.end('null');
}).listen(8080, host);
`;

const definition = `
const get = async (url) => (await fetch(url)).json();
export default {
  options: { mode: ['synced', 'unsynced', 'brittle'], file: ['log', '../../elsewhere'] },
  nodes: { store: { port: 8080, command: (n) => ['node', 'server.mjs', n.address, n.folder + '/' + n.options.file, n.options.mode] } },
  connect: (node) => node.url,
  workload: 'set',
  guarantee: 'no-lost-writes',
  operations: {
    add: (url, { key, element }) => get(url + '/' + key + '/' + element),
    elements: (url, { key }) => get(url + '/' + key),
  },
};
`;

/** Returns the path of the definition. */
export function writeStore(folder: string): string {
  writeFileSync(join(folder, 'server.mjs'), server);
  writeFileSync(join(folder, 'store.mjs'), definition);
  return join(folder, 'store.mjs');
}
