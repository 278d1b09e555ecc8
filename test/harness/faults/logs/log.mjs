// One node with a write-ahead log. A record is the length of its body, a checksum and the body, which spans sectors.
// MISTAKE names what it gets wrong, if anything. log.py and log.go are the same.
import { existsSync, fsyncSync, openSync, readFileSync, renameSync, writeFileSync, writeSync } from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const [host, port, folder] = process.argv.slice(2);
const { MISTAKE } = process.env;
const [headerBytes, bodyBytes] = [8, 1000];
const table = new Map();

const sumOf = (bytes) => bytes.reduce((sum, byte) => (Math.imul(sum, 31) + byte) >>> 0, 7);

function bodyAt(data, at) {
  const body = data.subarray(at + headerBytes, at + headerBytes + bodyBytes);
  if (body.length < bodyBytes || data.readUInt32BE(at) !== bodyBytes) return undefined;
  return MISTAKE === 'no-checksum' || sumOf(body) === data.readUInt32BE(at + 4) ? body : undefined;
}

/** Replaces the log with its intact records. */
function recover() {
  const data = existsSync(`${folder}/log`) ? readFileSync(`${folder}/log`) : Buffer.alloc(0);
  let size = 0;
  for (let body; (body = bodyAt(data, size)); size += headerBytes + bodyBytes)
    table.set(body.toString('latin1', 0, 32).trim(), body.readUInt32BE(bodyBytes - 4));
  // Only the last record can be torn.
  if (data.length > size + headerBytes + bodyBytes && MISTAKE !== 'corrupt-is-end')
    throw new Error('corrupt log');
  writeFileSync(`${folder}/log.new`, data.subarray(0, size), { flush: true });
  renameSync(`${folder}/log.new`, `${folder}/log`);
  if (MISTAKE !== 'no-folder-sync') fsyncSync(openSync(folder, 'r'));
}

function append(key, value) {
  const record = Buffer.alloc(headerBytes + bodyBytes, ' ');
  record.write(key, headerBytes);
  record.writeUInt32BE(value, record.length - 4);
  record.writeUInt32BE(bodyBytes, 0);
  record.writeUInt32BE(sumOf(record.subarray(headerBytes)), 4);
  try {
    if (writeSync(log, record) < record.length) throw new Error('short write');
  } catch (error) {
    if (MISTAKE !== 'ignores-full-disk' || error.code === 'EIO') process.exit(1);
  }
  try {
    fsyncSync(log);
  } catch {
    if (MISTAKE !== 'ignores-sync-error') process.exit(1);
  }
}

recover();
const log = openSync(`${folder}/log`, 'a');

createServer(async (request, response) => {
  if (request.method === 'GET') {
    const value = table.get(request.url.slice('/get/'.length));
    return void response.writeHead(value === undefined ? 404 : 200).end(JSON.stringify({ value }));
  }
  const { key, value } = JSON.parse(await text(request).catch(() => '{}'));
  if (key === undefined) return;
  append(key, value);
  table.set(key, value);
  response.end('{}');
}).listen(port, host);
