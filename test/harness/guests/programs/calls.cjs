/**
 * Makes each call of a table with each awkward value in each place, and prints the outcomes, one a line. Its third argument names
 * the table. Whatever the value, a call reaches only this program's own files and ports.
 */
const crypto = require('node:crypto');
const dgram = require('node:dgram');
const dns = require('node:dns');
const { once } = require('node:events');
const fs = require('node:fs');
const http = require('node:http');
const net = require('node:net');
const timers = require('node:timers/promises');
const { pathToFileURL } = require('node:url');

const [data = '', portText, table = ''] = process.argv.slice(2);
const [host, port] = ['127.0.0.1', Number(portText)];
const [root, file, folder, absent] = ['', '/file', '/folder', '/absent'].map((name) => `${data}/root${name}`);

/** @type {Record<string, any>} */
const awkward = {
  ...{ undefined: undefined, null: null, true: true, false: false, NaN, Infinity },
  ...{
    0: 0,
    2: 2,
    '-1': -1,
    '-2': -2,
    1.5: 1.5,
    '2**31': 2 ** 31,
    '2**32': 2 ** 32,
    '2**53': 2 ** 53,
    '2n': 2n,
  },
  ...{
    "''": '',
    "'2'": '2',
    "'text'": 'text',
    '{}': {},
    '[]': [],
    symbol: Symbol('any'),
    function: Array.isArray,
  },
  bytes: Buffer.from('ab'),
};

/** Stands for an argument that is varied over these values. */
class Varied {
  /** @param {any} usual @param {Record<string, any>} values */
  constructor(usual, values) {
    this.usual = usual;
    this.values = values;
  }
}
const except = (/** @type {RegExp} */ names) =>
  Object.fromEntries(Object.entries(awkward).filter(([name]) => !names.test(name)));
const any = (usual) => new Varied(usual, awkward);
/** A real descriptor, a relative path, a port or a host name could belong to someone else. */
const descriptor = (usual) => new Varied(usual, except(/^([02]|'.+'|bytes)$/));
const portOf = (usual) => new Varied(usual, { ...except(/^(2|'2')$/), text: portText, 65536: 65_536 });
const hostOf = (usual) => new Varied(usual, except(/^(undefined|null|false|NaN|0|'.*'|function)$/));
const paths = {
  ...{
    file,
    folder,
    absent,
    full: root,
    deep: `${absent}/a/b`,
    'below a file': `${file}/a`,
    slash: `${file}/`,
  },
  ...{
    nul: `${file}\0`,
    buffer: Buffer.from(file),
    URL: pathToFileURL(file),
    'http URL': new URL('http://a/'),
  },
};
const pathOf = (usual) => new Varied(usual, { ...except(/^(-?\d|'.+'|bytes)$/), ...paths });

/** Copies of `value`, in each of which one varied place has one awkward value. The first has none. */
function* variants(value) {
  yield ['usual', usualOf(value)];
  yield* changes(value);
}

function* changes(value) {
  if (value instanceof Varied) {
    for (const [name, one] of Object.entries(value.values)) yield [`=${name}`, one];
    yield* changes(value.usual);
  } else if (isNested(value))
    for (const [key, inner] of Object.entries(value))
      for (const [name, one] of changes(inner))
        yield [`.${key}${name}`, Object.assign(usualOf(value), { [key]: one })];
}

const isNested = (value) => Array.isArray(value) || value?.constructor === Object;

function usualOf(value) {
  if (value instanceof Varied) return usualOf(value.usual);
  if (Array.isArray(value)) return value.map(usualOf);
  if (Buffer.isBuffer(value)) return Buffer.from(value);
  return isNested(value)
    ? Object.fromEntries(Object.entries(value).map(([key, one]) => [key, usualOf(one)]))
    : value;
}

function shown(value) {
  if (value instanceof Error)
    return [value.name, value.code, value.errno, value.cause?.code].join(' ').trim();
  if (value?.isFile) return value.isFile() ? `file of ${value.size} ${typeof value.size}` : 'folder';
  if (Buffer.isBuffer(value)) return `<${value.toString('hex')}>`;
  if (Object(value) === value)
    return `{${Object.entries(value)
      .map(([key, one]) => `${key}: ${shown(one)}`)
      .join(', ')}}`;
  return String(value).replaceAll(root, '').replaceAll(portText, 'PORT');
}

/** Makes a call whose last argument is a callback. An error that it throws is not one that it passes on. */
const withCallback =
  (call) =>
  (...args) => {
    const { promise, resolve } = Promise.withResolvers();
    call(...args, (error, result) =>
      resolve(error instanceof Error ? `calls back ${shown(error)}` : (result ?? error)),
    );
    return promise;
  };

/** On a busy machine Node fires the timers that are due in any order of their delays, but all before the next immediate. */
const soon = (promise) =>
  Promise.race([promise, timers.setTimeout(15).then(() => timers.setImmediate('not yet'))]);
const fires =
  (start, stop) =>
  (...args) => {
    const { promise, resolve } = Promise.withResolvers();
    const timer = start(() => resolve('fired'), ...args);
    return soon(promise).finally(() => stop(timer));
  };
const never = new AbortController().signal;
const timerOptions = any({ signal: any(never), ref: any(true) });
const typeOf =
  (call) =>
  (...args) =>
    Object.prototype.toString.call(call(...args));
const { Now } = Reflect.get(globalThis, 'Temporal');

const clocks = {
  setTimeout: [fires(setTimeout, clearTimeout), any(1)],
  setInterval: [fires(setInterval, clearInterval), any(1)],
  ...Object.fromEntries(
    [setTimeout, setImmediate, queueMicrotask, process.nextTick].map((start, at) => [
      `callback ${at}`,
      [(callback) => typeof start(callback), any(() => undefined)],
    ]),
  ),
  clearTimeout: [clearTimeout, any()],
  clearInterval: [clearInterval, any()],
  clearImmediate: [clearImmediate, new Varied(undefined, { null: null, 0: 0 })],
  hasRef: [
    () => [
      setTimeout(() => undefined)
        .unref()
        .hasRef(),
    ],
  ],
  'timers.setTimeout': [(...args) => soon(timers.setTimeout(...args)), any(1), 'value', timerOptions],
  'timers.setImmediate': [timers.setImmediate, 'value', timerOptions],
  'timers.setInterval': [
    (...args) => soon(timers.setInterval(...args).next()),
    any(1),
    'value',
    timerOptions,
  ],
  'scheduler.wait': [(...args) => soon(timers.scheduler.wait(...args)), any(1), timerOptions],
  'AbortSignal.timeout': [(ms) => soon(once(AbortSignal.timeout(ms), 'abort').then(() => 'fired')), any(1)],
  hrtime: [(since) => process.hrtime(since).map((part) => typeof part), any([0, 0])],
  Date: [(time) => new Date(time).getTime(), any(0)],
  ...Object.fromEntries(
    ['instant', 'zonedDateTimeISO', 'plainDateTimeISO', 'plainDateISO', 'plainTimeISO'].map((name) => [
      `Temporal.Now.${name}`,
      [typeOf(Now[name]), any('UTC')],
    ]),
  ),
  DateTimeFormat: [typeOf((date) => new Intl.DateTimeFormat('en').format(date)), any()],
};

/** Which elements a call has changed. With so many bytes in each, chance plays no part. */
const changed =
  (fill) =>
  async (...args) => {
    const numbers = new BigUint64Array(4);
    await fill(numbers, ...args);
    return [...numbers].map(Boolean);
  };
const lengthOf =
  (call) =>
  async (...args) =>
    (await call(...args))?.length;
const whole =
  (call) =>
  async (...args) =>
    Number.isInteger(await call(...args));
/** Part of an element could be zero by chance. */
const count = (usual) => new Varied(usual, except(/^(1\.5|function)$/));
/** Node's C++ takes 2 ** 31 for a negative number here, and may abort. */
const modeOf = (usual) => new Varied(usual, except(/^2\*\*31$/));

const random = {
  randomBytes: [lengthOf(crypto.randomBytes), any(4), any()],
  'randomBytes later': [lengthOf(withCallback(crypto.randomBytes)), any(4)],
  randomInt: [whole(crypto.randomInt), any(4)],
  'randomInt from': [whole(crypto.randomInt), any(1), any(4), any()],
  'randomInt later': [
    whole((max) => withCallback(crypto.randomInt)(1, max)),
    new Varied(4, except(/undefined|function/)),
  ],
  randomUUID: [lengthOf(crypto.randomUUID), any({ disableEntropyCache: any(true) })],
  'web randomUUID': [lengthOf((options) => globalThis.crypto.randomUUID(options)), any()],
  randomFillSync: [changed(crypto.randomFillSync), count(1), count(2)],
  randomFill: [changed(withCallback(crypto.randomFill)), count(1), count(2)],
  'randomFillSync of': [(target) => crypto.randomFillSync(target).byteLength, any(new ArrayBuffer(4))],
  'randomFill with': [crypto.randomFill, Buffer.alloc(2), any(() => undefined)],
  getRandomValues: [
    lengthOf(crypto.getRandomValues),
    new Varied(new Uint8Array(4), { ...awkward, floats: new Float64Array(1), long: new Uint8Array(65_537) }),
  ],
};

/** Stands for a descriptor of `file`, which is open for reading and writing. */
const open = Symbol('open');
const text = Buffer.from('wxyz');
const writing = any({ encoding: any('utf8'), flag: any('w'), mode: modeOf(0o644), flush: any(false) });
const flags = ['r', 'r+', 'rs', 'w', 'wx', 'w+', 'a', 'ax', 'a+', 'rw'].map((flag) => [flag, flag]);
const fileCalls = [
  ['open', pathOf(file), new Varied('r', { ...awkward, ...Object.fromEntries(flags) }), modeOf(0o644)],
  ['open', pathOf(absent), 'w', modeOf(0o644)],
  ['close', descriptor(-1)],
  ['read', descriptor(open), any(text), any(1), any(2), any(1)],
  ['read', open, text, any({ offset: any(1), length: any(2), position: any(1) })],
  ['write', descriptor(open), any(text), any(1), any(2), any(1)],
  ['write', open, 'wxyz', any(1), any('utf8')],
  ['writev', descriptor(open), any([any(text)]), any(1)],
  ['fsync', descriptor(open)],
  ['fdatasync', descriptor(open)],
  ['ftruncate', descriptor(open), any(1)],
  ['fstat', descriptor(open), any({ bigint: any(false) })],
  ['readFile', pathOf(file), any({ encoding: any('utf8'), flag: any('r') })],
  ['writeFile', pathOf(absent), any('new'), writing],
  ['appendFile', pathOf(file), any('new'), any()],
  ['copyFile', pathOf(file), pathOf(absent), any(0)],
  ['truncate', pathOf(file), any(1)],
  ['access', pathOf(file), any(0)],
  ['chmod', pathOf(file), modeOf(0o600)],
  ['exists', pathOf(file)],
  ['realpath', pathOf(file), any('utf8')],
  ['stat', pathOf(file), any({ bigint: any(false) })],
  ['stat', pathOf(absent), { throwIfNoEntry: any(false) }],
  ['lstat', pathOf(absent), { throwIfNoEntry: any(false) }],
  ['readdir', pathOf(root), any({ encoding: any('utf8'), recursive: any(false) })],
  ['mkdir', pathOf(absent), modeOf({ recursive: any(false), mode: modeOf(0o755) })],
  ['mkdir', pathOf(absent), { recursive: true }],
  ['rename', pathOf(file), pathOf(absent)],
  ['unlink', pathOf(file)],
  ['rmdir', pathOf(folder), any({})],
  ['rm', pathOf(file), any({ force: any(false), recursive: any(false), maxRetries: modeOf(0) })],
  ['rm', pathOf(root), { force: true, recursive: true }],
];

function contents() {
  if (!fs.existsSync(root)) return 'nothing';
  return fs
    .readdirSync(root)
    .map((name) => {
      const stats = fs.statSync(`${root}/${name}`);
      if (!stats.isFile()) return `${name}/`;
      const isReadable = stats.size < 100 && stats.mode & 0o400;
      return `${name} ${(stats.mode & 0o777).toString(8)} ${isReadable ? fs.readFileSync(`${root}/${name}`, 'hex') : stats.size}`;
    })
    .join(', ');
}

/** Each call finds the same files, and its outcome includes what it has made of them. */
const onFiles =
  (name, call) =>
  async (...args) => {
    fs.rmSync(root, { recursive: true, force: true });
    fs.mkdirSync(folder, { recursive: true });
    fs.writeFileSync(file, 'abcd');
    const fd = fs.openSync(file, 'r+');
    const given = args.map((one) => (one === open ? fd : Buffer.isBuffer(one) ? Buffer.from(one) : one));
    let result = await outcomeOf(call, given);
    if (name === 'open' && /^(\d+|handle)$/.test(result)) {
      if (result !== 'handle') fs.closeSync(Number(result));
      result = 'opened';
    }
    fs.closeSync(fd);
    return `${result}; ${name === 'read' ? shown(given[1]) : contents()}`;
  };
const closing =
  (call) =>
  (...args) =>
    call(...args).then((one) => (one?.fd ? one.close().then(() => 'handle') : one));
const handleMethods = {
  read: 'read',
  write: 'write',
  writev: 'writev',
  ftruncate: 'truncate',
  fstat: 'stat',
};
/** The method in place of the function. The descriptor is not used. */
const onHandle = (name) =>
  handleMethods[name] &&
  (async (_, ...args) => {
    await using handle = await fs.promises.open(file, 'r+');
    const result = await handle[handleMethods[name]](...args);
    return result?.bytesRead ?? result?.bytesWritten ?? result;
  });
const filesIn = (formOf) =>
  Object.fromEntries(
    fileCalls
      .filter(([name]) => formOf(name))
      .map(([name, ...args], at) => [`${shown(name)} ${at}`, [onFiles(name, formOf(name)), ...args]]),
  );

/** The first of these events. `close` then releases the socket. */
const first = (emitter, names, close) =>
  new Promise((resolve) => {
    for (const name of [...names, 'error'])
      emitter.on(name, (error) => resolve(name === 'error' ? `emits ${shown(error)}` : name));
  }).finally(() => close(emitter));
const destroy = (socket) => void socket.destroy();
const close = (socket) => void socket.close();
const onSocket =
  (use) =>
  (...args) => {
    const socket = net.connect(port, host).on('error', () => undefined);
    return once(socket, 'connect')
      .then(() => use(socket, ...args))
      .finally(() => socket.destroy());
  };
const onUdp =
  (use) =>
  async (...args) => {
    const socket = dgram.createSocket('udp4').bind(0, host);
    await once(socket, 'listening');
    return Promise.try(use, socket, ...args).finally(() => socket.close());
  };
const method =
  (name) =>
  (socket, ...args) =>
    typeof socket[name](...args);
const send = onUdp((socket, ...args) => withCallback(socket.send.bind(socket))(...args));
const request = (options) =>
  first(http.request({ defaultPort: port, agent: false, ...options }).end(), ['response'], destroy);
const fetched = async (path, init) => {
  const response = await fetch(path === '/' ? `http://${host}:${port}/` : path, init);
  return `${response.status} ${await response.text()}`;
};

const network = {
  connect: [
    (options) => first(net.connect(options), ['connect'], destroy),
    {
      port: portOf(port),
      host: hostOf(host),
      timeout: any(0),
      noDelay: any(true),
      keepAliveInitialDelay: any(0),
      signal: any(),
      localPort: any(0),
    },
  ],
  listen: [
    (options) => first(net.createServer().listen(options), ['listening'], close),
    { port: new Varied(0, except(/^(2|'2')$/)), host: hostOf(host), signal: any() },
  ],
  createServer: [typeOf(net.createServer), any({ highWaterMark: any(1), keepAliveInitialDelay: any(0) })],
  'socket.setTimeout': [onSocket(method('setTimeout')), any(1000), any()],
  'socket.setNoDelay': [onSocket(method('setNoDelay')), any(true)],
  'socket.setKeepAlive': [onSocket(method('setKeepAlive')), any(true), any(1000)],
  'socket.write': [onSocket(method('write')), any('GET'), any('utf8')],
  createSocket: [
    (options) => void dgram.createSocket(options).close(),
    any({ type: any('udp4'), lookup: any(), signal: any(), recvBufferSize: any() }),
  ],
  send: [send, any(text), portOf(port), hostOf(host)],
  'send a part': [send, text, any(1), any(2), port, host],
  'udp.connect': [
    onUdp((socket, ...args) => withCallback(socket.connect.bind(socket))(...args)),
    portOf(port),
    hostOf(host),
  ],
  setTTL: [onUdp(method('setTTL')), any(1)],
  setRecvBufferSize: [onUdp(method('setRecvBufferSize')), any(4096)],
  setSendBufferSize: [onUdp(method('setSendBufferSize')), any(4096)],
  lookup: [
    withCallback(dns.lookup),
    hostOf(host),
    new Varied({ family: any(4), all: any(false) }, except(/function/)),
  ],
  'promises.lookup': [dns.promises.lookup, hostOf(host), any({ family: any(4), all: any(false) })],
  request: [
    request,
    {
      host: hostOf(host),
      port: portOf(port),
      method: any('GET'),
      timeout: any(),
      signal: any(),
      headers: any({ name: any('a') }),
    },
  ],
  'http.createServer': [typeOf(http.createServer), any({ requestTimeout: any(), keepAliveTimeout: any() })],
  fetch: [
    fetched,
    any('/'),
    any({
      method: new Varied('PUT', { ...awkward, put: 'put', patch: 'patch' }),
      body: any('a'),
      signal: any(),
      redirect: any(),
      headers: any({ name: any('a') }),
    }),
  ],
};

async function outcomeOf(call, args) {
  const { promise: stuck, resolve } = Promise.withResolvers();
  const limit = setTimeout(resolve, 5000, 'never ends');
  try {
    return shown(await Promise.race([call(...args), stuck]).catch((error) => `rejects ${shown(error)}`));
  } catch (error) {
    return `throws ${shown(error)}`;
  } finally {
    clearTimeout(limit);
  }
}

async function main() {
  const tables = {
    ...{ clocks, random, network },
    'fs sync': filesIn((name) => fs[`${name}Sync`]),
    'fs callbacks': filesIn((name) => withCallback(fs[name])),
    FileHandle: filesIn(onHandle),
    'fs promises': filesIn((name) => fs.promises[name] && closing(fs.promises[name])),
  };
  const server = http.createServer((incoming, response) => {
    const { name, 'content-length': length } = incoming.headers;
    incoming.resume().on('end', () => response.end([incoming.method, name, length].map(String).join(' ')));
  });
  const receiver = dgram.createSocket('udp4').bind(port, host);
  await Promise.all([once(server.listen(port, host), 'listening'), once(receiver, 'listening')]);
  for (const [name, [call, ...args]] of Object.entries(tables[table]))
    for (const [place, given] of variants(args))
      // An earlier function would be taken for the callback.
      if (table !== 'fs callbacks' || !/^\.\d=function/.test(place))
        console.log(`${name} ${place} -> ${await outcomeOf(call, given)}`);
  console.log('done');
  process.stdout.write('', () => setImmediate(process.exit));
}

void main();
