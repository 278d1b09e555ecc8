/**
 * `node:fs` in its synchronous, callback, promise and stream forms. An asynchronous call takes effect after a random delay, so
 * concurrent calls may finish in any order, as they do in Node's thread pool.
 */
import realFs from 'node:fs';
import { promisify } from 'node:util';
import { orElse } from '../../base/orElse.ts';
import { message } from '../../contract/messages/index.ts';
import { sampleUs, type Latency } from '../../simulator/latency.ts';
import type { Machine } from '../machine.ts';
import { isOptions, requireType } from './arguments.ts';
import { abortError } from './clocks.ts';
import { checkArguments, pathOf } from './fsArguments.ts';
import { SyncFs } from './fsSync.ts';
import { guardAs, refuseArguments, unsupportedValue } from './unsupported.ts';
import type { Realm } from './realm.ts';
import type { Stdio } from './stdio.ts';

type Call = (...args: unknown[]) => unknown;
type Done = (error: Error | null, result?: unknown) => void;

const latency: Latency = { minUs: 50, meanUs: 100, tailRatio: 0 };
const syncLatency: Latency = { minUs: 200, meanUs: 800, tailRatio: 0.01 };

const names = Object.getOwnPropertyNames(SyncFs.prototype).filter((name) => `${name}Sync` in realFs);
/** The functions that transfer data, with the names of their results in the promise API. */
const transfers: Readonly<Record<string, string>> = {
  read: 'bytesRead',
  write: 'bytesWritten',
  writev: 'bytesWritten',
};
/** The methods of a FileHandle, and the functions that they call with its descriptor. */
const handleMethods = {
  ...{
    read: 'read',
    write: 'write',
    writev: 'writev',
    readFile: 'readFile',
    writeFile: 'writeFile',
  },
  ...{ appendFile: 'appendFile', sync: 'fsync', datasync: 'fdatasync', truncate: 'ftruncate', stat: 'fstat' },
};

let realHandle: object | undefined;

/** Must precede the first guest. Node does not export the class of a FileHandle, so one has to be opened. */
export async function loadRealHandle(): Promise<void> {
  if (realHandle !== undefined) return;
  const handle = await realFs.promises.open(process.execPath);
  await handle.close();
  realHandle = handle;
}

type Later = (name: string, args: readonly unknown[], done: Done) => void;

/** The functions that take a `signal`, in their last argument. */
const abortable = /^((read|write|append)File|f?stat)$/;
const writesFile = /^(write|append)File$/;
const readBytesDefault = 16_384;

function signalOf(name: string, args: readonly unknown[]): AbortSignal | undefined {
  return abortable.test(name) ? (args.at(-1) as { signal?: AbortSignal } | undefined)?.signal : undefined;
}

/** Arguments as `readSync` takes them. An asynchronous `read` may have its buffer among its options, or none. */
function withBuffer(name: string, args: readonly unknown[], hasCallback: boolean): readonly unknown[] {
  if (name !== 'read') return args;
  const [fd, first, ...rest] = args;
  if (rest.length === 0 && !ArrayBuffer.isView(first))
    return [fd, Reflect.get(Object(first), 'buffer') ?? Buffer.alloc(readBytesDefault), first];
  const [offset, length, position] = rest as (number | null | undefined)[];
  if (hasCallback && rest.length === 1) requireType('options', offset === null ? {} : offset, 'object');
  if (hasCallback ? rest.length < 2 : typeof (offset ?? 0) !== 'number') return args;
  const restBytes = (first as Buffer | undefined)?.byteLength ?? 0;
  return [fd, first, offset ?? 0, length ?? (hasCallback ? 0 : restBytes - (offset ?? 0)), position];
}

/** Node's asynchronous functions check unusual arguments differently from the synchronous ones, and from each other. */
function checkAsyncArguments(machine: Machine, name: string, args: readonly unknown[]): void {
  const refuse = (): never => refuseArguments(machine, `fs.${name}`);
  const last = args.length > 1 ? args.at(-1) : undefined;
  const isUnusual = name.endsWith('stat')
    ? last !== undefined && (!isOptions(last) || 'throwIfNoEntry' in last)
    : name in transfers && isUnusualTransfer(args);
  if (isUnusual) refuse();
  try {
    checkArguments(machine, name, args);
  } catch (error) {
    const hasOptions =
      typeof last === 'object' && !(last instanceof URL) && args.length > (writesFile.test(name) ? 2 : 1);
    if (!hasOptions || name in transfers) throw error;
    checkArguments(machine, name, args.slice(0, -1));
    refuse();
  }
}

/** A mixture of the forms with options and with a range. */
function isUnusualTransfer([, data, options, ...more]: readonly unknown[]): boolean {
  if (Object(options) !== options) return more.length > 1 && !ArrayBuffer.isView(data);
  const { offset, length } = options as Readonly<Record<string, unknown>>;
  return !isOptions(options) || more.length > 0 || offset === null || length === null;
}

/** Only an asynchronous sync can be slow, since a step cannot wait. */
function afterStall(machine: Machine, delayUs: number, sync: () => void): void {
  if (delayUs === 0) sync();
  else machine.schedule(delayUs, () => afterStall(machine, machine.syncDelayUs?.(false) ?? 0, sync));
}

/** Runs the functions of `core` asynchronously, in the same system calls as Node. */
function threadPoolOf(machine: Machine, core: Readonly<Record<string, Call>>): Later {
  const prng = machine.prng.fork('files');
  const call: Later = (name, args, done) => {
    const delayUs = name.endsWith('sync') ? (machine.syncDelayUs?.(true) ?? 0) : 0;
    // With a bad descriptor, the call fails as usual.
    const endSync = delayUs === 0 ? undefined : orElse(() => core['startSync']!(...args) as Call, undefined);
    afterStall(machine, delayUs, () => perform(name, endSync ?? core[name]?.bind(core), args, done));
  };
  const perform = (
    name: string,
    action: Call | undefined,
    args: readonly unknown[],
    done: Parameters<Later>[2],
  ): void =>
    machine.schedule(sampleUs(name.endsWith('sync') ? syncLatency : latency, prng), () => {
      const signal = signalOf(name, args);
      if (signal?.aborted) return done(abortError(signal));
      let result: unknown;
      try {
        result = action?.(...args);
      } catch (error) {
        return done(error as Error);
      }
      done(null, result);
    });

  return (name, [first, ...rest], done) => {
    const isIterable = Symbol.asyncIterator in Object(rest[0]) || Symbol.iterator in Object(rest[0]);
    if (writesFile.test(name) && isIterable && typeof rest[0] !== 'string' && !ArrayBuffer.isView(rest[0]))
      machine.unsupported(message('stream-as-data', { name }).text);
    // A FileHandle stands for its descriptor.
    const target = (first as { fd?: number } | null | undefined)?.fd ?? first;
    checkAsyncArguments(machine, name, [target, ...rest]);
    if (!writesFile.test(name)) return call(name, [target, ...rest], done);
    const options = rest[1] as { flag?: string; mode?: unknown } | string | null | undefined;
    if (typeof target === 'number' || /^\/dev\/std/.test(String(target)) || signalOf(name, rest)?.aborted)
      return call(name, [target, ...rest], done);
    // Opening empties the file, and others can see it empty until the write.
    const { flag, mode } = typeof options === 'string' ? {} : (options ?? {});
    call('open', [target, flag || (name === 'writeFile' ? 'w' : 'a'), mode], (error, fd) => {
      if (error !== null) return done(error);
      call(name, [fd, ...rest], (failure) => call('close', [fd], () => done(failure)));
    });
  };
}

export function createFs(machine: Machine, stdio: Stdio, realm: Realm): Record<string, unknown> {
  const core = new SyncFs(machine) as unknown as Record<string, Call>;
  const list = core['readdir']?.bind(core);
  core['readdir'] = (...args) => realm.adopt(list?.(...args));
  const later = threadPoolOf(machine, core);
  const fs: Record<string, unknown> = {};

  const callAsync = (name: string, ...given: unknown[]): Promise<unknown> =>
    new Promise((resolve, reject) => {
      const args = withBuffer(name, given, false);
      later(name, args, (error, result) => {
        const field = transfers[name];
        if (error === null) resolve(field === undefined ? result : { [field]: result, buffer: args[1] });
        else reject(error);
      });
    });

  for (const name of names) {
    const withCallback: Call = (...given) => {
      const callback = typeof given.at(-1) === 'function' ? (given.pop() as Call) : undefined;
      if (name !== 'close') requireType('cb', callback, 'function');
      const args = withBuffer(name, given, true);
      later(name, args, (error, result) =>
        name === 'exists'
          ? callback?.(result)
          : callback?.(error, result, ...(name in transfers ? [args[1]] : [])),
      );
    };
    fs[name] = Object.assign(withCallback, { [promisify.custom]: callAsync.bind(null, name) });
    fs[`${name}Sync`] = (...args: unknown[]) => {
      checkArguments(machine, name, args);
      return core[name]!(...args);
    };
  }

  const streams = {
    createReadStream: (path: string, options?: { fd?: number } | BufferEncoding) =>
      path === '/dev/stdin' || (typeof options === 'object' && options.fd === 0)
        ? stdio.stdin
        : realFs.createReadStream(path, streamOptions(options)),
    createWriteStream: (path: string, options?: object | BufferEncoding) =>
      realFs.createWriteStream(path, streamOptions(options)),
  };
  const streamOptions = (options: object | BufferEncoding | undefined): object => ({
    ...(typeof options === 'string' ? { encoding: options } : options),
    fs,
  });

  for (const name of ['realpath', 'realpathSync']) Object.assign(fs[name]!, { native: fs[name] });
  const handlePrototype = guardAs(machine, 'FileHandle', {}, realHandle!);
  const handleOf = (fd: unknown): object => ({
    __proto__: handlePrototype,
    ...handleMembers(fd, callAsync),
    createWriteStream: (options?: object) => streams.createWriteStream('', { ...options, fd }),
    createReadStream: (options?: object) => streams.createReadStream('', { ...options, fd: fd as number }),
  });
  const onPath = (name: string, ...args: unknown[]): Promise<unknown> => {
    // These take a FileHandle, but no descriptor. `access` rejects whatever is no path.
    const isHandle = Object.prototype.isPrototypeOf.call(handlePrototype, args[0] as object);
    const path = orElse(() => pathOf(args[0]), null);
    if (path === '') refuseArguments(machine, `fs.promises.${name}`);
    return isHandle || path !== null ? callAsync(name, ...args) : callAsync('access', args[0]);
  };
  const promises = {
    ...Object.fromEntries(
      Object.keys(realFs.promises).map((name) => [
        name,
        names.includes(name) ? onPath.bind(null, name) : unsupportedValue(machine, `fs.promises.${name}`),
      ]),
    ),
    constants: realFs.constants,
    open: (...args: unknown[]) => callAsync('open', ...args).then(handleOf),
  };
  return Object.assign(fs, streams, { promises, Dirent: realFs.Dirent });
}

function handleMembers(
  fd: unknown,
  callAsync: (name: string, ...args: unknown[]) => Promise<unknown>,
): object {
  const methods = Object.entries(handleMethods).map(
    ([method, name]) => [method, callAsync.bind(null, name, fd)] as const,
  );
  let closing: Promise<unknown> | undefined;
  // It fails only if a stream of this handle has closed the descriptor already.
  const close = (): Promise<unknown> => (closing ??= callAsync('close', fd).catch(() => undefined));
  return { fd, ...Object.fromEntries(methods), close, [Symbol.asyncDispose]: close };
}
