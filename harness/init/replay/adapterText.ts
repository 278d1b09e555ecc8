/** Writes an adapter that repeats what the user's commands sent. It runs outside any sandbox, so all data is escaped. Pure. */
import { unknownReplyCode } from '../../contract/operationError.ts';
import type { Call, Length, Part, Replay, Turn } from '../../contract/replay.ts';
import { roomFor } from './padding.ts';
import { endOf, hasShape, isGeneralError, lengthByteOf, shapesOf } from './shapes.ts';
import { bytesOf, isHttp, withoutFraming } from './templates.ts';
import { imports, overHttp, overTcp, quoted } from './transports.ts';

/** A request among the start commands, such as one to join. */
export interface SetupRequest extends Turn {
  /** The index of its receiver among the nodes and proxies. */
  readonly process: number;
  readonly halfCloses: boolean;
}

const header = `// A client adapter, which init wrote from what your commands sent. You may edit it.
// See "Client adapters" in harness/docs/your-program.md. Each character of a string is one byte.
${imports}`;

const byte = `// The lowest byte of a length. How the protocol encodes one beyond the limit is not known.
function byte(length, limit) {
  if (length > limit) throw new NotApplied('the key or the value is too long for this adapter');
  return String.fromCharCode(length);
}`;

const padding = `// Fills fields of this length up to their width. One byte is left to end them, as C needs.
function padding(fill, width, length) {
  if (length >= width) throw new NotApplied('the key or the value is too long for its field');
  return fill.repeat(width - length);
}`;

const newId = String.raw`// The example with a count in its last characters. A repeated id could make a correct program drop a write.
let count = Math.floor(1e6 * Math.random());
function newId(example) {
  const digits = [...String(++count).padStart(7, '0')];
  return [...example].reverse().map((each) => (each === '-' ? each : (digits.pop() ?? each))).reverse().join('');
}`;

const matching = String.raw`// How the protocol quotes other characters is not known.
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
  const quoted = JSON.stringify(reply.replace(/\0{4,}/g, '\0…').slice(0, 200));
  if (match(replies.refused, reply, key, value)) return new Type('refused with ' + quoted);
  return Object.assign(new Type('unknown reply ' + quoted), { code: '${unknownReplyCode}', reply });
}

// The values sent that are not numbers. Any other word in the place of a value may be an error.
const words = new Set();

// Null if the key is missing, and undefined if the reply is not known.
function valueIn(reply, key) {
  if (match(replies.missing, reply, key)) return null;
  const value = isWhole(reply) ? match(replies.found, reply, key)?.[1] : undefined;
  return /^\d+$/.test(value) || words.has(value) ? value : undefined;
}

async function read(node, { key }) {
  const isKnown = (reply) => {
    const value = valueIn(reply, key);
    return value === null ? !valueMayFollow : value !== undefined || match(replies.refused, reply, key);
  };
  const reply = await send(node, requests.read(word(key)), isKnown);
  const value = valueIn(reply, key);
  if (value === undefined) throw failure(NotApplied, reply, key);
  return value;
}

async function write(node, { key, value }) {
  if (!/^\d+$/.test(value)) words.add(word(value));
  const isKnown = (reply) => match([...replies.written, ...replies.refused], reply, key, value);
  const reply = await send(node, requests.write(word(key), word(value)), isKnown);
  if (!match(replies.written, reply, key, value)) throw failure(Error, reply, key, value);
}`;

const spareKey = 'ordealspare';

const writeAtLeader = (
  key: string,
): string => `// A deposed leader may refuse a write that still takes effect, so a refusal proves nothing. A node therefore gets
// real writes only after it has accepted one to a spare key.
const accepting = new WeakSet();

async function writeAtLeader(node, entry) {
  if (!accepting.has(node)) {
    await write(node, { key: '${key}', value: 1 }).catch((error) => {
      throw Object.assign(new NotApplied(error.message), { code: error.code, reply: error.reply });
    });
    accepting.add(node);
  }
  await write(node, entry).catch((error) => {
    accepting.delete(node);
    throw error;
  });
}`;

const setup = `// Repeats each request until it gets the recorded kind of reply, since there may be no leader yet.
async function setup({ nodes, proxies }) {
  for (const { to, over, done, ...call } of setupRequests) {
    for (let attempt = 1; ; attempt++) {
      const reply = await over([...nodes, ...proxies][to], call, (text) => done.test(text));
      if (done.test(reply)) break;
      if (attempt === 10) throw new Error('unknown reply ' + JSON.stringify(reply.slice(0, 200)));
      await new Promise((resolve) => setTimeout(resolve, 1000));
    }
  }
}`;

/** Whether its replies tell a write that was done from one that was not. */
export function isUsable({ written, refused }: Replay): boolean {
  const shapes = shapesOf(written);
  const distinct = refused.filter(({ reply }) => written.every((sample) => sample.reply !== reply));
  return shapes.length > 0 && !distinct.some((sample) => hasShape(shapes, sample));
}

/** Without `replay`, the adapter only sets the cluster up, and requests follow the manifest's `api`. */
export function adapterText(replay: Replay | undefined, setupRequests: readonly SetupRequest[]): string {
  const transport = replay && transportOf(bytesOf(replay.write.request, { key: 'k', value: '1' }));
  const transports = [transport, ...setupRequests.map(({ sent }) => transportOf(sent))];
  const hasSetup = setupRequests.length > 0;
  const hasFollowers = replay !== undefined && replay.refused.length > 0;
  const fields = [
    // The default would open a connection without a request, on which some servers crash.
    transports.includes('overTcp') && 'connect: (node) => node',
    hasSetup && 'setup',
    replay && `operations: { read, ${hasFollowers ? 'write: writeAtLeader' : 'write'} }`,
  ];
  const sections = [
    header,
    hasSetup && `const setupRequests = [\n${setupRequests.map(setupLine).join('')}];`,
    ...(replay === undefined ? [] : [...protocolOf(replay), `const send = ${transport};`, matching]),
    hasFollowers && writeAtLeader(spareKey.slice(0, roomFor('key', replay))),
    hasSetup && setup,
    transports.includes('overTcp') && overTcp,
    transports.includes('overHttp') && overHttp,
    `export default { ${fields.filter(Boolean).join(', ')} };\n`,
  ];
  return sections.filter(Boolean).join('\n\n');
}

function transportOf(request: string): 'overHttp' | 'overTcp' {
  return isHttp(request) ? 'overHttp' : 'overTcp';
}

function setupLine({ process, sent, received, halfCloses }: SetupRequest): string {
  const [shape = '^$'] = shapesOf([{ key: '\u{102}', value: '\u{102}', reply: received }]);
  const done = isHttp(sent) ? '^2' : shape;
  const request = `request: ${quoted(withoutFraming(sent))}${halfCloses ? ', halfCloses: true' : ''}`;
  return `  { to: ${process}, over: ${transportOf(sent)}, ${request}, done: /${done}/ },\n`;
}

function protocolOf({ write, read, written, found, missing, refused }: Replay): readonly string[] {
  const samples = { written, found, missing: missing.filter((sample) => !isGeneralError(sample)), refused };
  const replies = Object.entries(samples).map(
    ([name, each]) =>
      `  ${name}: [${shapesOf(each)
        .map((shape) => `/${shape}/`)
        .join(', ')}],\n`,
  );
  const length = lengthByteOf(found);
  const isWhole = length
    ? `(reply) => reply.length === reply.charCodeAt(${length.at}) + ${length.rest}`
    : '() => true';
  const mayFollow = missing.some((one) => found.some(({ reply }) => reply.startsWith(one.reply)));
  const parts = [...write.request, ...read.request];
  return [
    `const requests = {\n  write: (key, value) => ${callText(write)},\n  read: (key) => ${callText(read)},\n};`,
    `// Only "written" acknowledges a write. After any other reply, its outcome is unknown.\nconst replies = {\n${replies.join('')}};`,
    `// Whether a reply with a value is as long as it says, if it says so.\nconst isWhole = ${isWhole};`,
    `// Whether the reply for a missing key is also the start of a reply with a value.\nconst valueMayFollow = ${mayFollow};`,
    ...(parts.some((part) => part.kind === 'length' && part.digits === undefined) ? [byte] : []),
    ...(parts.some(({ kind }) => kind === 'padding') ? [padding] : []),
    ...(parts.some(({ kind }) => kind === 'id') ? [newId] : []),
  ];
}

function callText({ opening, request, halfCloses }: Call): string {
  const steps = opening.map(({ sent, received }) => `{ send: ${quoted(sent)}, until: /${endOf(received)}/ }`);
  const fields = [
    ...(steps.length > 0 ? [`opening: [${steps.join(', ')}]`] : []),
    `request: ${request.map(partText).join(' + ')}`,
    ...(halfCloses ? ['halfCloses: true'] : []),
  ];
  return `({\n${fields.map((field) => `    ${field},\n`).join('')}  })`;
}

/** Long runs of NULs are counted. */
function bytesText(bytes: string): string {
  const pieces = String(bytes)
    .split(/(\0{8,})/)
    .filter((piece) => piece !== '');
  const textOf = (piece: string): string =>
    /^\0{8,}$/.test(piece) ? `${quoted('\0')}.repeat(${piece.length})` : quoted(piece);
  return pieces.map(textOf).join(' + ') || quoted('');
}

/** The parts come from a process beside the program, so not even their names and numbers are copied. */
function partText(part: Part): string {
  const variable = (name: string): string => (name === 'key' ? 'key' : 'value');
  const lengthsOf = ({ of }: Pick<Length, 'of'>): string[] => of.map((name) => `${variable(name)}.length`);
  if (part.kind === 'bytes') return bytesText(part.bytes);
  if (part.kind === 'padding')
    return `padding(${quoted(part.fill)}, ${Number(part.width)}, ${lengthsOf(part).join(' + ')})`;
  if (part.kind === 'id') return `newId(${quoted(part.example)})`;
  if (part.kind === 'time') return `(Date.now() + '000000').slice(0, ${Number(part.digits)})`;
  if (part.kind !== 'length') return variable(part.kind);
  const sum = [...(part.base === 0 ? [] : [Number(part.base)]), ...lengthsOf(part)].join(' + ');
  // A varint needs a second byte from 128 on. A length that was seen near or beyond that is a plain byte.
  if (part.digits === undefined) return `byte(${sum}, ${part.base < 114 ? 127 : 255})`;
  return part.digits === 1 ? `String(${sum})` : `String(${sum}).padStart(${Number(part.digits)}, '0')`;
}
