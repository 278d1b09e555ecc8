/**
 * Node's built-in modules as a guest sees them. A module is either Node's own, as far as closedList.ts allows, or it lists
 * its simulated members. Calling any other member ends the campaign and names it, so nothing is half emulated.
 */
import { AsyncResource } from 'node:async_hooks';
import channels from 'node:diagnostics_channel';
import type { EventEmitter } from 'node:events';
import { createRequire } from 'node:module';
import path from 'node:path';
import { type Readable, Stream } from 'node:stream';
import { text } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import util from 'node:util';
import { deserialize, serialize } from 'node:v8';
import type { Machine } from '../machine.ts';
import type { Clocks } from './clocks.ts';
import { allowedIn, close } from './closedList.ts';
import type { CommonJs } from './commonJs.ts';
import { createFs } from './fs.ts';
import { createDgram } from './network/dgram.ts';
import { createDns } from './network/dns.ts';
import type { NetworkHost } from './network/host.ts';
import { createHttp, createHttps } from './network/http.ts';
import { createHttp2 } from './network/http2.ts';
import { createNet } from './network/net.ts';
import { createCrypto } from './random.ts';
import { createTls } from './network/tls.ts';
import { defineLazily, type Realm } from './realm.ts';
import { isHolder, share } from './sharedObjects.ts';
import type { Stdio } from './stdio.ts';
import { guardAs, unsupportedValue } from './unsupported.ts';

export interface ModuleParts {
  readonly machine: Machine;
  readonly realm: Realm;
  readonly clocks: Clocks;
  readonly network: NetworkHost;
  readonly stdio: Stdio;
  readonly process: EventEmitter;
  readonly commonJs: CommonJs;
  /** For built-in modules. */
  readonly require: (name: string) => unknown;
}

type Members = Readonly<Record<string, unknown>>;

const pure = new Set([
  ...[
    'assert',
    'assert/strict',
    'buffer',
    'constants',
    'events',
    'punycode',
    'querystring',
    'string_decoder',
  ],
  ...['readline', 'readline/promises', 'stream', 'stream/promises', 'stream/web'],
  ...['util/types', 'path/win32'],
]);

// A guest reaches these without importing them.
for (const value of [Stream, Buffer, AbortSignal, Event]) close(value, value.name);

/** Merely loading one of these changes this process. */
const intrusive = new Set(['domain', 'repl']);

const simulated: Readonly<Record<string, (parts: ModuleParts) => Members>> = {
  async_hooks: () => ({ AsyncResource }),
  dgram: ({ network }) => createDgram(network),
  diagnostics_channel: ({ machine }) => createChannels(machine),
  dns: ({ network }) => createDns(network),
  'dns/promises': ({ require }) => (require('dns') as { promises: Members }).promises,
  crypto: ({ machine }) => createCrypto(machine, machine.prng.fork('crypto')),
  fs: ({ machine, stdio, realm }) => createFs(machine, stdio, realm),
  'fs/promises': ({ require }) => (require('fs') as { promises: Members }).promises,
  http: ({ network }) => createHttp(network),
  http2: ({ network }) => createHttp2(network),
  https: ({ network }) => createHttps(network),
  module: ({ commonJs }) => ({ createRequire: (from: string | URL) => commonJs.requireOf(from) }),
  net: ({ network }) => createNet(network),
  os: ({ machine }) => ({
    ...pick('os'),
    ...{ EOL: '\n', hostname: () => machine.hostname, tmpdir: () => '/tmp', homedir: () => '/tmp' },
    ...{ platform: () => process.platform, availableParallelism: () => 1, networkInterfaces: () => ({}) },
  }),
  path: ({ machine }) => {
    const resolve = (...segments: string[]): string => resolveIn(machine, ...segments);
    const relative = (from: string, to: string): string => path.relative(resolve(from), resolve(to));
    const own: Record<string, unknown> = { ...pick('path'), resolve, relative };
    return Object.assign(own, path.posix === path && { posix: own });
  },
  'path/posix': ({ require }) => (require('path') as { posix: Members }).posix,
  perf_hooks: ({ realm }) => ({ performance: realm.global.performance }),
  'stream/consumers': ({ realm }) => createConsumers(realm),
  timers: ({ clocks }) => ({ ...clocks.timers, promises: clocks.promises }),
  'timers/promises': ({ clocks }) => clocks.promises,
  tls: ({ machine }) => createTls(machine),
  tty: () => ({ isatty: () => false }),
  url: ({ machine }) => ({
    ...pick('url'),
    pathToFileURL: (given: string, options?: object) =>
      pathToFileURL(path.isAbsolute(given) ? given : path.join(resolveIn(machine), given), options),
  }),
  util: ({ machine, realm }) => ({
    ...pick('util'),
    _extend: Object.assign,
    parseArgs: (config?: util.ParseArgsConfig) =>
      realm.adopt(util.parseArgs({ args: [...machine.args], ...config })),
  }),
  v8: ({ realm }) => ({
    serialize,
    deserialize: (bytes: Buffer): unknown => realm.adopt(deserialize(bytes)),
  }),
  zlib: () => pick('zlib'),
};

function resolveIn({ workingDirectory, subfolder = '.' }: Machine, ...segments: string[]): string {
  return path.resolve(workingDirectory, subfolder, ...segments);
}

/** Node's own would read through a native `Blob`, and return objects of the simulator's realm. */
function createConsumers({ global }: Realm): Members {
  async function buffer(stream: AsyncIterable<Uint8Array | string>): Promise<Buffer> {
    const chunks: Uint8Array[] = [];
    for await (const chunk of stream) chunks.push(Buffer.from(chunk));
    return Buffer.concat(chunks);
  }
  return {
    ...{ text, buffer },
    json: async (stream: Readable): Promise<unknown> => global.JSON.parse(await text(stream)),
    arrayBuffer: async (stream: Readable) => new global.Uint8Array(await buffer(stream)).buffer,
    bytes: async (stream: Readable) => new global.Uint8Array(await buffer(stream)),
  };
}

/** Publishing does nothing without a subscriber. */
function createChannels(machine: Machine): Members {
  const subscribe = unsupportedValue(machine, 'diagnostics_channel.subscribe');
  const channel = { hasSubscribers: false, publish: () => undefined, subscribe };
  const phases = ['start', 'end', 'asyncStart', 'asyncEnd', 'error'].map(
    (phase) => [phase, channel] as const,
  );
  const trace = (run: () => unknown, _: unknown, self: unknown, ...args: unknown[]): unknown =>
    Reflect.apply(run, self, args);
  const tracing = { ...channel, ...Object.fromEntries(phases), traceSync: trace, tracePromise: trace };
  guardAs(machine, 'Channel', channel, channels.channel('ordeal'));
  guardAs(machine, 'TracingChannel', tracing, channels.tracingChannel('ordeal'));
  const named = (name: unknown): object => ({ __proto__: channel, name });
  return { channel: named, tracingChannel: () => tracing, hasSubscribers: () => false };
}

export function createModule(name: string, parts: ModuleParts): unknown {
  const { machine } = parts;
  if (name === 'process') return parts.process;
  if (name === 'console') return parts.stdio.console;
  if (pure.has(name)) return share(close(real(name), path.basename(name)));
  if (intrusive.has(name)) return unsupportedValue(machine, name);
  // Throws Node's own error if it has no such module.
  const module = createRequire(process.execPath)(`node:${name}`) as Members;
  const own: Record<string, unknown> = Object.hasOwn(simulated, name) ? (simulated[name]?.(parts) ?? {}) : {};
  for (const member of Object.keys(own))
    if (isHolder(member) && own[member] === module[member]) share(close(own[member], member), 0);
  for (const [member, { enumerable }] of Object.entries(Object.getOwnPropertyDescriptors(module))) {
    const create = (): unknown =>
      isData(member, module[member]) ? share(module[member]) : unsupportedValue(machine, `${name}.${member}`);
    // Lazily, because some of Node's getters print deprecation warnings.
    if (!(member in own)) defineLazily(own, member, create, enumerable);
  }
  return guardAs(machine, name, own, module);
}

function isData(member: string, value: unknown): boolean {
  return Object(value) !== value || ['constants', 'codes', 'METHODS', 'STATUS_CODES'].includes(member);
}

function real(name: string): Members {
  return process.getBuiltinModule(`node:${name}`) as Members;
}

/** The members of a module that are on the list. */
function pick(name: string): Members {
  const module = real(name);
  const members = allowedIn(name).filter((member) => member in module);
  return Object.fromEntries(members.map((member) => [member, module[member]]));
}
