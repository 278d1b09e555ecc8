// A correct replicated store, whose ordinary habits can be switched on one by one. This file starts a node.
import fs from 'node:fs';
import http from 'node:http';
import net from 'node:net';
import { admit } from './admission.mjs';
import * as gossip from './gossip.mjs';
import { rewrite } from './journal.mjs';
import * as log from './log.mjs';
import { isOperation } from './operations.mjs';
import { rawMark, readAll, replyTo } from './peers.mjs';
import * as quorum from './quorum.mjs';
import { responseTo } from './responses.mjs';
import { dataFolder, has, port, protocol } from './settings.mjs';

const { start, execute, leadership } = { log, quorum, gossip }[protocol];
const idleMs = 100;
const drainMs = 300;

function isRunning(pid) {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

/** The usual guard against two servers on one folder. A crash leaves the file behind. */
function writePidFile() {
  const file = `${dataFolder}/pid`;
  const pid = fs.existsSync(file) ? Number(fs.readFileSync(file, 'utf8')) : 0;
  if (pid > 0 && isRunning(pid)) throw new Error('already running');
  fs.writeFileSync(file, String(process.pid));
}

/** As Redis does, it moves its variables elsewhere, and gives their memory to the title. Node's own title leaves them. */
function setTitle() {
  process.title = 'store';
  if (!fs.existsSync('/proc/self/mem')) return;
  Object.assign(process.env, { ...process.env });
  const [from, to] = fs.readFileSync('/proc/self/stat', 'latin1').split(' ').slice(49, 51).map(Number);
  const memory = fs.openSync('/proc/self/mem', 'r+');
  fs.writeSync(memory, Buffer.alloc(to - from), 0, to - from, from);
  fs.closeSync(memory);
}

async function respond(path, bytes) {
  const url = new URL(path, 'http://node');
  const kind = url.pathname.slice(1);
  if (kind === 'peer') return { status: 200, body: await replyTo(bytes) };
  if (kind === 'leader' && leadership && !has('hides-leader')) return { status: 200, body: leadership() };
  if (!isOperation(kind)) return { status: 404, body: 'no such route' };
  const fields = bytes.length > 0 ? JSON.parse(bytes.toString()) : Object.fromEntries(url.searchParams);
  const startedAt = performance.now();
  const outcome = await admit({ ...fields, kind }, execute);
  return responseTo({ kind, path, tookMs: performance.now() - startedAt }, outcome);
}

function send(response, { status, body, location }) {
  const isJson = typeof body === 'object' && !Buffer.isBuffer(body);
  response.statusCode = status;
  if (isJson) response.setHeader('content-type', 'application/json');
  if (location !== undefined) response.setHeader('location', location);
  response.end(isJson ? JSON.stringify(body) : body);
}

const idleTimers = new WeakMap();

const httpServer = http.createServer((request, response) => {
  const { socket } = request;
  clearTimeout(idleTimers.get(socket));
  readAll(request, async (bytes) => {
    send(response, await respond(request.url, bytes));
    if (!has('closes-idle-connections') || request.url === '/peer') return;
    const timer = setTimeout(() => socket.destroy(), idleMs);
    idleTimers.set(socket, timer);
  });
});

/** Clients and peers share the port, so the first byte of a connection tells whose it is. */
function sortConnection(socket) {
  socket.on('error', () => socket.destroy());
  socket.once('data', (first) => {
    socket.pause();
    socket.unshift(first);
    if (first.toString('latin1', 0, 1) !== rawMark) httpServer.emit('connection', socket);
    else readAll(socket, async (bytes) => socket.end(await replyTo(bytes.subarray(1))));
    socket.resume();
  });
}

const server = has('ends-with-connection')
  ? net.createServer({ allowHalfOpen: true }, sortConnection)
  : httpServer;

/** Accepts no more connections, and serves the open ones a little longer. */
function shutDown() {
  server.close();
  setTimeout(() => {
    rewrite();
    process.exit(0);
  }, drainMs);
}

if (has('titled-daemon')) setTitle();
if (has('pid-file')) writePidFile();
if (has('saves-at-shutdown')) process.on('SIGTERM', shutDown);
start();
server.listen(port, '127.0.0.1');
