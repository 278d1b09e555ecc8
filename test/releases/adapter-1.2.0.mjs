// A client adapter, which init wrote from what your commands sent. You may edit it.
// See "Client adapters" in harness/docs/your-program.md. Each character of a string is one byte.
import { connect } from 'node:net';
import { NotApplied } from 'ordeal';

const requests = {
  write: (key, value) => ({
    request: "SET " + key + " " + value + "\n",
  }),
  read: (key) => ({
    request: "GET " + key + "\n",
  }),
};

// Only "written" acknowledges a write. After any other reply, its outcome is unknown.
const replies = {
  written: [/^OK\n$/],
  found: [/^VALUE <value>\n$/],
  missing: [/^NONE\n$/],
  refused: [],
};

// Whether the reply for a missing key is also the start of a reply with a value.
const valueMayFollow = false;

const number = /^\d+$/;

const keyOf = String;

const send = overTcp;

// How the protocol quotes other characters is not known.
function word(field) {
  if (!/^[\w.:-]+$/.test(field)) throw new NotApplied('this adapter cannot send ' + JSON.stringify(field));
  return String(field);
}

function match(shapes, reply, key, value = '([\\w.:-]+)') {
  const sources = shapes.map(({ source }) => source.replaceAll('<key>', key).replaceAll('<value>', value));
  return sources.map((source) => new RegExp(source).exec(reply)).find(Boolean);
}

// The error for a reply that is not a success. By its code, Ordeal counts and quotes those that no pattern matches.
function failure(Type, reply, key, value) {
  const quoted = JSON.stringify(reply.slice(0, 200));
  if (match(replies.refused, reply, key, value)) return new Type('refused with ' + quoted);
  return Object.assign(new Type('unknown reply ' + quoted), { code: 'UNKNOWN_REPLY', reply });
}

// The values sent that are not numbers. Any other word in the place of a value may be an error.
const words = new Set();

// Null if the key is missing, and undefined if the reply is not known.
function valueIn(reply, key) {
  if (match(replies.missing, reply, key)) return null;
  const value = match(replies.found, reply, key)?.[1];
  return number.test(value) || words.has(value) ? value : undefined;
}

async function read(node, { key: name }) {
  const key = keyOf(name);
  const isKnown = (reply) => {
    const value = valueIn(reply, key);
    return value === null ? !valueMayFollow : value !== undefined || match(replies.refused, reply, key);
  };
  const reply = await send(node, requests.read(word(key)), isKnown);
  const value = valueIn(reply, key);
  if (value === undefined) throw failure(NotApplied, reply, key);
  return value;
}

async function write(node, { key: name, value }) {
  const key = keyOf(name);
  if (!/^\d+$/.test(value)) words.add(word(value));
  const isKnown = (reply) => match([...replies.written, ...replies.refused], reply, key, value);
  const reply = await send(node, requests.write(word(key), word(value)), isKnown);
  if (!match(replies.written, reply, key, value)) throw failure(Error, reply, key, value);
}

// Sends one request on a new connection. Returns the reply once isKnown accepts it, or no more of it arrives.
function overTcp(node, { opening = [], request, halfCloses = false }, isKnown) {
  return new Promise((resolve, reject) => {
    const socket = connect(node.port, node.address);
    const steps = [...opening];
    let [reply, isSent, timer] = ['', false, undefined];
    const finish = () => {
      clearTimeout(timer);
      socket.destroy();
      if (isSent) resolve(reply);
      else reject(new NotApplied('connection refused'));
    };
    const finishIn = (ms) => {
      clearTimeout(timer);
      timer = setTimeout(finish, ms);
    };
    const sendNext = () => {
      reply = '';
      isSent = steps.length === 0;
      const bytes = isSent ? request : steps[0].send;
      if (bytes !== '') socket.write(Buffer.from(bytes, 'latin1'));
      if (isSent && halfCloses) socket.end();
    };
    finishIn(30000);
    socket.on('connect', sendNext).on('error', finish).on('close', finish);
    socket.on('data', (chunk) => {
      reply += chunk.toString('latin1');
      if (reply.length > 65536) return finish();
      if (!isSent) {
        if (!steps[0].until.test(reply)) return;
        steps.shift();
        return sendNext();
      }
      if (!isKnown(reply)) return finishIn(150);
      // A reply that ends in the middle of a word may go on.
      return /\w$/.test(reply) ? finishIn(50) : finish();
    });
  });
}

export default { connect: (node) => node, operations: { read, write } };
