/** A guest's standard streams and `console`. They are Node's own classes, on virtual pipes. */
import { Console } from 'node:console';
import { Socket } from 'node:net';
import { Duplex, type DuplexOptions, type Readable, type Writable } from 'node:stream';
import { format } from 'node:util';
import type { Machine, OutputStream } from '../machine.ts';
import type { Tracer } from './source/tracer.ts';
import { guard, guardAs } from './unsupported.ts';

export interface Stdio {
  readonly stdin: Readable;
  readonly stdout: Writable;
  readonly stderr: Writable;
  readonly console: Console;
}

/** In Node, a standard stream on a pipe is a `net.Socket` without an address. */
class Pipe extends Duplex {
  readonly fd: number;
  readonly connecting = false;
  readonly pending = false;
  readonly server = null;
  bytesRead = 0;
  bytesWritten = 0;
  readonly #machine: Machine;

  static {
    for (const end of ['local', 'remote'])
      for (const part of ['Address', 'Port', 'Family']) Reflect.set(this.prototype, end + part, undefined);
    const streamNames = ['stdin', 'stdout', 'stderr'];
    guard(this.prototype, Socket.prototype, (name, pipe) =>
      pipe.#machine.unsupported(`process.${streamNames[pipe.fd]}.${name}`),
    );
  }

  constructor(machine: Machine, fd: number, options: DuplexOptions) {
    const direction = { readable: fd === 0, writable: fd !== 0 };
    super({ ...options, ...direction });
    this.fd = fd;
    this.#machine = machine;
  }

  get bufferSize(): number {
    return this.writableLength;
  }

  get readyState(): string {
    return this.fd === 0 ? 'readOnly' : 'writeOnly';
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }

  override push(bytes: Uint8Array | string | null): boolean {
    this.bytesRead += Buffer.byteLength(bytes ?? '');
    return super.push(bytes);
  }

  /** Leaves it open. Node's `pipe` never ends a standard stream, but recognises only those of the simulator. */
  override end(...args: unknown[]): this {
    if (typeof args.at(-1) === 'function') this.once('finish', args.pop() as () => void);
    if (args[0]) this.write(...(args as [string, BufferEncoding]));
    process.nextTick(() => this.emit('finish'));
    return this;
  }
}

export function createStdio(machine: Machine, tracer: Tracer): Stdio {
  const print = (stream: OutputStream, text: string): void => {
    if (stream === 'stdout' && machine.hasEndlessInput) tracer.announce(tracer.response());
    machine.write(stream, text);
  };
  const pipe = (stream: OutputStream, fd: number): Writable => {
    const write = (chunk: Buffer | string, _: unknown, done: () => void): void => {
      if (machine.isRead(stream)) print(stream, chunk.toString());
      created.bytesWritten += Buffer.byteLength(chunk);
      done();
    };
    const created = new Pipe(machine, fd, { write, decodeStrings: false, emitClose: false });
    return created;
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
  const stdin = new Pipe(machine, 0, { read: ignore });
  return { stdin, stdout, stderr, console: guardAs(machine, 'console', console, globalThis.console) };
}
