// A node that notes what happens to it: to its messages, connections, processes, clock and files. WAYS lists how it pings its
// peers. It is also just enough of a store for a run to take place.
import { createSocket } from 'node:dgram';
import * as fs from 'node:fs';
import { connect, createServer } from 'node:net';
import { everyMs, live, note, nowMs } from './notes.mjs';

const { ID, PORT, PEERS, DATA, WAYS = '', SHUTDOWN_MS = '20', HELPERS, FILES } = process.env;
const self = `n${ID}`;
const pingEveryMs = 2 * everyMs;
const ignore = () => {};

/** By key, a pair of a version and a value. Every ping carries all of them, and the highest version wins. */
const table = {};

function onPing(text) {
  const { way, peer, sentMs, entries } = JSON.parse(text);
  note('ping', { way, peer, sentMs, bytes: text.length });
  for (const [key, entry] of Object.entries(entries))
    if (entry[0] > (table[key]?.[0] ?? 0)) table[key] = entry;
}

function responseTo(path, body) {
  if (path.startsWith('/get/')) return { status: 200, result: { value: table[path.slice(5)]?.[1] ?? null } };
  if (path !== '/put') return { status: 404, result: {} };
  const { key, value } = JSON.parse(body);
  note('write', { key, value });
  table[key] = [Math.floor(table[key]?.[0] ?? 0) + 1 + Number(ID) / 100, value];
  return { status: 200, result: {} };
}

/** Handles the first ping or client's request in the text. Returns the rest, or null if it is incomplete. */
function consume(text, socket) {
  if (text.startsWith('{')) {
    const end = text.indexOf('\n');
    if (end === -1) return null;
    const line = text.slice(0, end);
    onPing(line);
    const { way, peer } = JSON.parse(line);
    if (way === 'request') socket.end('ok');
    else socket.streamPeer = peer;
    return text.slice(end + 1);
  }
  const start = text.indexOf('\r\n\r\n') + 4;
  const end = start + Number(/content-length: (\d+)/i.exec(text.slice(0, start))?.[1] ?? 0);
  if (start < 4 || text.length < end) return null;
  const { status, result } = responseTo(text.split(' ')[1], text.slice(start, end));
  const body = JSON.stringify(result);
  socket.write(`HTTP/1.1 ${status} -\r\nContent-Length: ${body.length}\r\n\r\n${body}`);
  return text.slice(end);
}

function serve(socket) {
  let text = '';
  const noteEnd = (saw) => () => socket.streamPeer && note(saw, { way: 'stream', peer: socket.streamPeer });
  socket.on('end', noteEnd('orderly-end')).on('error', noteEnd('reset-at-receiver'));
  socket.on('data', (chunk) => {
    text += chunk;
    for (let rest = consume(text, socket); rest !== null; rest = consume(text, socket)) text = rest;
  });
}

const udp = createSocket('udp4');
udp.on('message', (bytes) => onPing(String(bytes))).on('error', ignore);
const streams = new Map();
const dial = ({ hostname, port }) => connect({ host: hostname, port: Number(port), noDelay: true });

const ways = {
  datagram: ({ url }, ping) => udp.send(ping, Number(url.port), url.hostname),
  /** One connection for all pings, which is opened again once it has closed. */
  stream({ peer, url }, ping) {
    if (!streams.has(peer)) {
      const socket = dial(url).resume();
      socket.on(
        'error',
        ({ code }) => code !== 'ECONNREFUSED' && note('reset-at-sender', { way: 'stream', peer }),
      );
      socket.on('close', () => streams.delete(peer));
      streams.set(peer, socket);
    }
    streams.get(peer).write(`${ping}\n`);
  },
  /** A connection for each ping, which gets a response. */
  request({ peer, url }, ping, sentMs) {
    const socket = dial(url).on('error', ignore);
    socket.once('data', () => note('response', { way: 'request', peer, sentMs }));
    socket.write(`${ping}\n`);
  },
  /** A connection that is closed as soon as it is open, as in a health check. */
  connection({ peer, url }, _, sentMs) {
    const socket = dial(url).on('error', ignore);
    socket.on('connect', () => {
      note('opened', { way: 'connection', peer, sentMs });
      socket.end();
    });
  },
};

function pingAll(peers) {
  for (const way of WAYS.split(',').filter(Boolean))
    for (const target of peers) {
      const sentMs = nowMs();
      note('sent', { way, peer: target.peer, sentMs });
      ways[way](target, JSON.stringify({ way, peer: self, sentMs, entries: table }), sentMs);
    }
}

/** Undefined if the call fails. */
function tried(call, action) {
  try {
    return action();
  } catch ({ code }) {
    note('failed', { call, error: code });
    return undefined;
  }
}

/** Notes what is left of the file, and then keeps appending to a new one. */
function keepWriting(file) {
  const path = `${DATA}/${file}`;
  const block = Buffer.alloc(600, 'x');
  const left = fs.existsSync(path) && tried('read', () => fs.readFileSync(path));
  if (left) {
    const zeroed = left.filter((byte) => byte === 0).length;
    const altered = left.filter((byte) => byte !== block[0]).length - zeroed;
    const intact = /^x*/.exec(left.toString('latin1'))[0].length;
    note('found', { file, bytes: left.length, zeroed, altered, intact });
  }
  const descriptor = fs.openSync(path, 'w');
  fs.fsyncSync(descriptor);
  fs.fsyncSync(fs.openSync(DATA, 'r'));
  let bytes = 0;
  setInterval(() => {
    bytes += tried('write', () => fs.writeSync(descriptor, block)) ?? 0;
    if (file === 'synced') tried('sync', () => fs.fsyncSync(descriptor));
    note('wrote', { file, bytes });
  }, everyMs);
}

/** The daemon has no parent, session or environment of the node's, like a server that detaches and sets its process title. */
async function startHelpers() {
  const { spawn } = await import('node:child_process');
  const stdio = ['ignore', 1, 2];
  spawn(process.execPath, ['descendant.mjs', 'child', SHUTDOWN_MS], { stdio });
  const daemon = `'${process.execPath}' descendant.mjs daemon ${SHUTDOWN_MS} &`;
  spawn('/bin/sh', ['-c', daemon], { stdio, detached: true, env: {} });
}

live('main', Number(SHUTDOWN_MS));
if (FILES) ['synced', 'unsynced'].forEach(keepWriting);
if (HELPERS && self === 'n1') void startHelpers();
udp.bind(Number(PORT));
createServer(serve).listen(Number(PORT));
const peers = PEERS.split(',').map((pair) => ({
  peer: `n${pair.split('=')[0]}`,
  url: new URL(pair.split('=')[1]),
}));
setInterval(() => pingAll(peers), pingEveryMs);
