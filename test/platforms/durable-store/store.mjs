/** A store on one node, which keeps each key in a file of its data folder. */
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';

const [port, folder = ''] = process.argv.slice(2);
const fileOf = (key) => join(folder, `${encodeURIComponent(key)}.json`);

async function answer(request, response) {
  if (request.method === 'POST') {
    const body = await text(request);
    writeFileSync(join(folder, 'draft'), body, { flush: true });
    renameSync(join(folder, 'draft'), fileOf(JSON.parse(body).key));
    return response.end('{}');
  }
  const file = fileOf(request.url.split('?')[0].slice('/get/'.length));
  return existsSync(file) ? response.end(readFileSync(file)) : response.writeHead(404).end('{}');
}

createServer((request, response) => void answer(request, response)).listen(Number(port), '127.0.0.1');
