// store.py in JavaScript.
import fs from 'node:fs';
import { createServer } from 'node:net';

const [way, address, folder] = process.argv.slice(2);
const path = `${folder}/items`;
const isLog = way.startsWith('append');
function sealed(text) {
  let sum = 7;
  for (let at = 0; at < text.length; at++) sum = (Math.imul(sum, 31) + text.charCodeAt(at)) >>> 0;
  return `${text}|${sum}`;
}
function unsealed(line) {
  const text = line.slice(0, line.lastIndexOf('|'));
  return sealed(text) === line ? text : null;
}
function load() {
  const text = fs.existsSync(path) ? fs.readFileSync(path, 'latin1') : '';
  if (!isLog) return (unsealed(text.trim()) ?? '').split(',').filter(Boolean);
  const found = [];
  let size = 0;
  for (const line of text.split('\n').slice(0, -1)) {
    if (unsealed(line) === null) break;
    found.push(unsealed(line));
    size += line.length + 1;
  }
  if (way !== 'append-late-keeps-tail' && size < text.length) fs.truncateSync(path, size);
  return found;
}
function write(name, flags, text) {
  const fd = fs.openSync(name, flags);
  if (way === 'shrink-sync' && text !== '') fs.ftruncateSync(fd, 0);
  fs.writeSync(fd, text);
  if (way.includes('sync')) fs.fsyncSync(fd);
  fs.closeSync(fd);
}
function sync(name) {
  const fd = fs.openSync(name, 'r');
  fs.fsyncSync(fd);
  fs.closeSync(fd);
}
function save(item) {
  if (isLog) return write(path, 'a', `${sealed(item)}\n`);
  const whole = sealed(
    items
      .map((one) => one.trim().padEnd(200))
      .reverse()
      .join(','),
  );
  if (!way.startsWith('rename')) return write(path, way.startsWith('truncate') ? 'w' : 'r+', whole);
  write(`${path}.new`, 'w', whole);
  fs.renameSync(`${path}.new`, path);
  if (way === 'rename-sync-folder') sync(folder);
}

const items = load();
write(path, 'a', '');
sync(path);
sync(folder);
const waiting = [];
const reply = () => waiting.splice(0).forEach(([socket, text]) => socket.write(`${text}\n`));
if (way.includes('late')) setInterval(() => (sync(path), reply()), 150);
createServer((socket) => {
  socket
    .on('error', () => {})
    .on('data', (bytes) => {
      const request = String(bytes).trim();
      if (request.includes('=')) {
        items.push(request);
        save(request);
        waiting.push([socket, 'ok']);
      } else
        waiting.push([
          socket,
          items
            .filter((one) => one.startsWith(`${request}=`))
            .map((one) => one.trim().split('=')[1])
            .join(' '),
        ]);
      if (!way.includes('late')) reply();
    });
}).listen(8080, address);
