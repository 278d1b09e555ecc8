/**
 * Node's built-in modules as a guest sees them. A module is either Node's own, because it uses no clock, randomness or I/O, or
 * it lists its simulated members. Calling any other member ends the campaign and names it, so nothing is half emulated.
 */
import { AsyncResource } from 'node:async_hooks';
import type { EventEmitter } from 'node:events';
import { createRequire } from 'node:module';
import path from 'node:path';
import util from 'node:util';
import type { Machine } from '../machine.ts';
import type { Clocks } from './clocks.ts';
import { createFs } from './fs.ts';
import type { NetworkHost } from './network/host.ts';
import { createHttp, createHttps } from './network/http.ts';
import { createNet } from './network/net.ts';
import { createCrypto } from './random.ts';
import type { Realm } from './realm.ts';
import type { Stdio } from './stdio.ts';
import { unsupportedValue } from './unsupported.ts';

export interface ModuleParts {
  readonly machine: Machine;
  readonly realm: Realm;
  readonly clocks: Clocks;
  readonly network: NetworkHost;
  readonly stdio: Stdio;
  readonly process: EventEmitter;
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
  ...['readline', 'readline/promises', 'stream', 'stream/consumers', 'stream/promises', 'stream/web'],
  ...['url', 'util/types', 'path/posix', 'path/win32'],
]);

const simulated: Readonly<Record<string, (parts: ModuleParts) => Members>> = {
  crypto: ({ machine }) => createCrypto(machine, machine.prng.fork('crypto')),
  fs: ({ machine, stdio }) => createFs(machine, stdio),
  'fs/promises': ({ require }) => (require('fs') as { promises: Members }).promises,
  http: ({ network }) => createHttp(network),
  https: ({ network }) => createHttps(network),
  module: ({ require }) => ({ createRequire: () => require }),
  net: ({ network }) => createNet(network),
  os: ({ machine }) => ({
    ...{ EOL: '\n', hostname: () => machine.hostname, tmpdir: () => '/tmp', homedir: () => '/tmp' },
    ...{ platform: () => process.platform, availableParallelism: () => 1, networkInterfaces: () => ({}) },
  }),
  path: ({ machine }) => ({
    ...path,
    resolve: (...segments: string[]) => path.resolve(machine.workingDirectory, ...segments),
  }),
  perf_hooks: ({ realm }) => ({ performance: realm.global.performance }),
  timers: ({ clocks }) => ({ ...clocks.timers, promises: clocks.promises }),
  'timers/promises': ({ clocks }) => clocks.promises,
  tty: () => ({ isatty: () => false }),
  util: ({ machine }) => ({
    ...util,
    parseArgs: (config?: util.ParseArgsConfig) => util.parseArgs({ args: [...machine.args], ...config }),
  }),
  v8: () => pick('v8', /^(de)?serialize$/),
  zlib: () => pick('zlib', /Sync$|^crc32$/),
};

/** The parts that web frameworks need from modules that programs may not import directly. */
const forPackages: typeof simulated = {
  async_hooks: () => ({ AsyncResource }),
  // Publishing does nothing without a subscriber.
  diagnostics_channel({ machine }) {
    const subscribe = unsupportedValue(machine, 'diagnostics_channel.subscribe');
    const channel = { hasSubscribers: false, publish: () => undefined, subscribe };
    const phases = ['start', 'end', 'asyncStart', 'asyncEnd', 'error'].map(
      (phase) => [phase, channel] as const,
    );
    return { channel: () => channel, tracingChannel: () => ({ ...channel, ...Object.fromEntries(phases) }) };
  },
};

export function isSimulated(name: string): boolean {
  return name === 'process' || name === 'console' || pure.has(name) || Object.hasOwn(simulated, name);
}

export function createModule(name: string, parts: ModuleParts): unknown {
  if (name === 'process') return parts.process;
  if (name === 'console') return parts.stdio.console;
  if (pure.has(name)) return real(name);
  const members = realMembers(name);
  if (members === null) return requireUnbundled(name, parts.machine);
  const own: Record<string, unknown> = (simulated[name] ?? forPackages[name])?.(parts) ?? {};
  for (const [member, descriptor] of members)
    if (!(member in own))
      own[member] = isData(member, descriptor)
        ? descriptor.value
        : unsupportedValue(parts.machine, `${name}.${member}`);
  return own;
}

/** The bundler could not follow this call. Packages probe for optional ones, and expect Node's error if they are not installed. */
function requireUnbundled(name: string, machine: Machine): never {
  if (!/^[./]/.test(name)) createRequire(machine.script).resolve(name);
  return machine.unsupported(`require('${name}') with a computed name or through createRequire`);
}

function isData(member: string, descriptor: PropertyDescriptor): boolean {
  const isPrimitive = 'value' in descriptor && Object(descriptor.value) !== descriptor.value;
  return isPrimitive || ['constants', 'codes', 'METHODS', 'STATUS_CODES'].includes(member);
}

function real(name: string): Members | undefined {
  return process.getBuiltinModule(`node:${name}`) as Members | undefined;
}

function pick(name: string, members: RegExp): Members {
  return Object.fromEntries(Object.entries(real(name) ?? {}).filter(([member]) => members.test(member)));
}

/** Descriptors, because some getters print deprecation warnings. Null if there is no such module. */
function realMembers(name: string): readonly (readonly [string, PropertyDescriptor])[] | null {
  const module = real(name);
  if (module === undefined) return null;
  return Object.entries(Object.getOwnPropertyDescriptors(module)).filter(([, { enumerable }]) => enumerable);
}
