// Requests between nodes. Each is sent once, and gets one reply or none.
import http from 'node:http';
import net from 'node:net';
import { gunzipSync, gzipSync } from 'node:zlib';
import { has, id, peerUrls } from './settings.mjs';

/** The first byte of a message that is not sent by HTTP. No HTTP request starts with it. */
export const rawMark = '#';

const backOffMs = 2000;
const agent = new http.Agent({ keepAlive: true });
const handlers = new Map();
/** When each unreachable peer may be tried again. */
const retryAt = new Map();
/** The peers whose last message failed. */
const suspects = new Set();

function encode(message) {
  const bytes = Buffer.from(JSON.stringify(message));
  return has('compressed-messages') ? gzipSync(bytes) : bytes;
}

function decode(bytes) {
  return JSON.parse((has('compressed-messages') ? gunzipSync(bytes) : bytes).toString());
}

/** Calls back with all that a stream delivers, unless it breaks. */
export function readAll(stream, onEnd) {
  const chunks = [];
  stream.on('data', (chunk) => chunks.push(chunk));
  stream.on('end', () => onEnd(Buffer.concat(chunks)));
  stream.on('error', () => stream.destroy());
}

function sendByHttp(url, bytes, onReply) {
  const request = http.request(`${url}/peer`, { method: 'POST', agent }, (reply) => readAll(reply, onReply));
  return request.end(bytes);
}

/** A message is small and written at once, so a sender that is killed has sent all of it or nothing. */
function sendRaw(url, bytes, onReply) {
  const { hostname, port } = new URL(url);
  const socket = net.connect({ host: hostname, port: Number(port) });
  readAll(socket, onReply);
  return socket.end(Buffer.concat([Buffer.from(rawMark), bytes]));
}

/** Resolves to the bytes of the reply, or to undefined. */
function exchange(url, bytes, timeoutMs) {
  const send = has('ends-with-connection') ? sendRaw : sendByHttp;
  return new Promise((resolve) => {
    const giveUp = () => {
      connection.destroy();
      resolve(undefined);
    };
    const timer = setTimeout(giveUp, timeoutMs);
    const connection = send(url, bytes, (reply) => {
      clearTimeout(timer);
      resolve(reply);
    });
    connection.on('error', giveUp);
  });
}

/** Resolves to whether a connection opens. Nothing is sent on it. */
function accepts(url, timeoutMs) {
  const { hostname, port } = new URL(url);
  return new Promise((resolve) => {
    const socket = net.connect({ host: hostname, port: Number(port) });
    const end = (isOpen) => {
      clearTimeout(timer);
      socket.destroy();
      resolve(isOpen);
    };
    const timer = setTimeout(end, timeoutMs, false);
    socket.on('connect', () => end(true));
    socket.on('error', () => end(false));
  });
}

/** Resolves to the reply, or to undefined. The peer may have acted on the message either way. */
export async function ask(peer, type, message, timeoutMs = 400) {
  if (performance.now() < (retryAt.get(peer) ?? 0)) return undefined;
  if (suspects.has(peer) && !(await accepts(peerUrls.get(peer), timeoutMs))) return undefined;
  suspects.delete(peer);
  const reply = await exchange(peerUrls.get(peer), encode({ type, from: id, message }), timeoutMs);
  if (reply?.length > 0) return decode(reply);
  if (has('checks-by-connecting')) suspects.add(peer);
  if (has('backs-off')) retryAt.set(peer, performance.now() + backOffMs);
  return undefined;
}

/** Registers the function that replies to one type of message. It also gets the sender's id. */
export function onMessage(type, handler) {
  handlers.set(type, handler);
}

export async function replyTo(bytes) {
  const { type, from, message } = decode(bytes);
  retryAt.delete(from);
  return encode(await handlers.get(type)(message, from));
}
