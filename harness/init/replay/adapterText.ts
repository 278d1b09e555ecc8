/** Writes an adapter that repeats what the user's commands sent. It runs outside any sandbox, so all data is escaped. Pure. */
import { unknownReplyCode } from '../../contract/operationError.ts';
import type { Call, OwnClient, Part, Replay, Turn } from '../../contract/replay.ts';
import { endOf, isGeneralError, shapesOf } from './shapes.ts';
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

const numberedKeys = `// The program takes only numbers as keys. Nine digits make a collision unlikely.
function keyOf(name) {
  return String(1e8 + (createHash('sha256').update(String(name)).digest().readUInt32BE() % 9e8));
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
  const quoted = JSON.stringify(reply.slice(0, 200));
  if (match(replies.refused, reply, key, value)) return new Type('refused with ' + quoted);
  return Object.assign(new Type('unknown reply ' + quoted), { code: '${unknownReplyCode}', reply });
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
}`;

const writeAtLeader = `// A deposed leader may refuse a write that still takes effect, so a refusal proves nothing. A node therefore gets
// real writes only after it has accepted one to a spare key.
const accepting = new WeakSet();

async function writeAtLeader(node, entry) {
  if (!accepting.has(node)) {
    await write(node, { key: 'ordealspare', value: 1 }).catch((error) => {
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

/** Without `replay`, the adapter only sets the cluster up, and requests follow the manifest's `api`. */
export function adapterText(replay: Replay | undefined, setupRequests: readonly SetupRequest[]): string {
  const transport = replay?.client
    ? 'overClient'
    : replay && transportOf(bytesOf(replay.write.request, { key: 'k', value: '1' }));
  const transports = [transport, ...setupRequests.map(({ sent }) => transportOf(sent))];
  const hasSetup = setupRequests.length > 0;
  const hasFollowers = replay !== undefined && replay.refused.length > 0;
  const fields = [
    // The default would open a connection without a request, on which some servers crash.
    (transports.includes('overTcp') || replay?.client) && 'connect: (node) => node',
    hasSetup && 'setup',
    replay && `operations: { read, ${hasFollowers ? 'write: writeAtLeader' : 'write'} }`,
  ];
  const sections = [
    replay?.hasNumberedKeys ? `${header}\nimport { createHash } from 'node:crypto';` : header,
    hasSetup && `const setupRequests = [\n${setupRequests.map(setupLine).join('')}];`,
    ...(replay === undefined ? [] : [...protocolOf(replay), `const send = ${transport};`, matching]),
    hasFollowers && writeAtLeader,
    replay?.client && overClient(replay.client),
    hasSetup && setup,
    transports.includes('overTcp') && overTcp,
    transports.includes('overHttp') && overHttp,
    `export default { ${fields.filter(Boolean).join(', ')} };\n`,
  ];
  return sections.filter(Boolean).join('\n\n');
}

function overClient({ addresses }: OwnClient): string {
  return `// Runs your client, whose addresses all lead to this node. Returns its exit code and its output.
function overClient(node, { request, mark, once }) {
  return node.run({ command: request, addresses: [${addresses.map(quoted).join(', ')}], mark, once });
}`;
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

function protocolOf(replay: Replay): readonly string[] {
  const { write, read, written, found, missing, refused, client, hasNumberedKeys } = replay;
  const samples = { written, found, missing: missing.filter((sample) => !isGeneralError(sample)), refused };
  const replies = Object.entries(samples).map(
    ([name, each]) =>
      `  ${name}: [${shapesOf(each)
        .map((shape) => `/${shape}/`)
        .join(', ')}],\n`,
  );
  const mark = client?.showsKey === true ? ['mark: key'] : [];
  const once = client === undefined ? [] : [...mark, 'once: true'];
  const mayFollow = missing.some((one) => found.some(({ reply }) => reply.startsWith(one.reply)));
  return [
    `const requests = {\n  write: (key, value) => ${callText(write, once)},\n  read: (key) => ${callText(read, mark)},\n};`,
    `// Only "written" acknowledges a write. After any other reply, its outcome is unknown.\nconst replies = {\n${replies.join('')}};`,
    `// Whether the reply for a missing key is also the start of a reply with a value.\nconst valueMayFollow = ${mayFollow};`,
    client
      ? '// A client may print 0 after an error.\nconst number = /^[1-9]\\d*$/;'
      : 'const number = /^\\d+$/;',
    hasNumberedKeys ? numberedKeys : 'const keyOf = String;',
  ];
}

function callText({ opening, request, halfCloses }: Call, further: readonly string[]): string {
  const steps = opening.map(({ sent, received }) => `{ send: ${quoted(sent)}, until: /${endOf(received)}/ }`);
  const fields = [
    ...(steps.length > 0 ? [`opening: [${steps.join(', ')}]`] : []),
    `request: ${request.map(partText).join(' + ')}`,
    ...(halfCloses ? ['halfCloses: true'] : []),
    ...further,
  ];
  return `({\n${fields.map((field) => `    ${field},\n`).join('')}  })`;
}

/** The parts come from a process beside the program, so not even their names and numbers are copied. */
function partText(part: Part): string {
  const variable = (name: string): string => (name === 'key' ? 'key' : 'value');
  if (part.kind === 'bytes') return quoted(part.bytes);
  return part.kind === 'length' ? `String(${variable(part.of)}.length)` : variable(part.kind);
}
