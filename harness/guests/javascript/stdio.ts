/** A guest's standard streams and `console`. They are Node's own classes, on virtual pipes. */
import { Console } from 'node:console';
import { Readable, Writable } from 'node:stream';
import { format } from 'node:util';
import type { Machine, OutputStream } from '../machine.ts';
import type { Tracer } from './source/tracer.ts';
import { guardAs } from './unsupported.ts';

export interface Stdio {
  readonly stdin: Readable;
  readonly stdout: Writable;
  readonly stderr: Writable;
  readonly console: Console;
}

export function createStdio(machine: Machine, tracer: Tracer): Stdio {
  const print = (stream: OutputStream, text: string): void => {
    if (stream === 'stdout' && machine.hasEndlessInput) tracer.announce(tracer.response());
    machine.write(stream, text);
  };
  const pipe = (stream: OutputStream, fd: number): Writable => {
    const write = (chunk: Buffer | string, _: unknown, done: () => void): void => {
      if (machine.isRead(stream)) print(stream, chunk.toString());
      done();
    };
    return Object.assign(new Writable({ write, decodeStrings: false }), { fd });
  };
  const printer =
    (stream: OutputStream) =>
    (...args: unknown[]): void => {
      if (machine.isRead(stream)) print(stream, `${format(...args)}\n`);
    };
  const [stdout, stderr] = [pipe('stdout', 1), pipe('stderr', 2)];
  const [log, error] = [printer('stdout'), printer('stderr')];
  const ignore = (): void => undefined;
  const console = Object.assign(new Console({ stdout, stderr, colorMode: false }), {
    ...{ log, info: log, debug: log, error, warn: error, Console },
    // These would print real durations.
    ...{ time: ignore, timeLog: ignore, timeEnd: ignore },
    // These are for a debugger.
    timeStamp: ignore,
    profile: ignore,
    profileEnd: ignore,
    createTask: () => ({ run: (task: () => unknown) => task() }),
  });
  const stdin = Object.assign(new Readable({ read: ignore }), { fd: 0, ref: ignore, unref: ignore });
  return { stdin, stdout, stderr, console: guardAs(machine, 'console', console, globalThis.console) };
}
