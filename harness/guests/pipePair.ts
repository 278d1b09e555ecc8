/** Lines of JSON over two named pipes. Unlike a child's standard streams, Node can read these synchronously. */
import { execFileSync } from 'node:child_process';
import { closeSync, constants, openSync, readSync, writeSync } from 'node:fs';
import { HarnessError, messageOf } from '../contract/exit.ts';

const buffer = Buffer.alloc(64 * 1024);
const empty = Buffer.alloc(0);
const lineBytesMax = 64 * 2 ** 20;

/** The other side has sent something that is no line of JSON, or too long a line. */
export class Garbled extends Error {
  override name = 'Garbled';
}

export class PipePair {
  /** The total so far. */
  bytesReceived = 0;
  private readonly output: number;
  private readonly input: number;

  constructor(output: number, input: number) {
    this.output = output;
    this.input = input;
  }

  /** Blocks until the other side has opened them too. */
  static open(path: string): PipePair {
    return new PipePair(openSync(`${path}.in`, 'w'), openSync(`${path}.out`, 'r'));
  }

  /**
   * Opens them without waiting. The other side must open them during `accept`, or inherit its ends; otherwise it counts as dead. A
   * pipe loses its content once nobody holds it, so the same path can be offered again.
   */
  static offer(path: string, accept: (input: number, output: number) => void): PipePair {
    const down = endsOf(`${path}.in`);
    const up = endsOf(`${path}.out`);
    const pipes = new PipePair(down.writing, up.reading);
    try {
      accept(down.reading, up.writing);
      return pipes;
    } catch (error) {
      pipes.close();
      throw error;
    } finally {
      closeSync(down.reading);
      closeSync(up.writing);
    }
  }

  /** Sends a message and waits for the reply. Undefined if the other side has died. Throws Garbled. */
  exchange(message: unknown): unknown {
    return this.send(message) ? this.receive() : undefined;
  }

  /** False if the other side has died. */
  send(message: unknown): boolean {
    const line = `${JSON.stringify(message)}\n`;
    try {
      let at = writeSync(this.output, line);
      if (at === Buffer.byteLength(line)) return true;
      const bytes = Buffer.from(line);
      while (at < bytes.length) at += writeSync(this.output, bytes, at);
      return true;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EPIPE') return false;
      throw error;
    }
  }

  /** The sides take turns, so nothing follows a line. */
  receive(): unknown {
    let line = empty;
    let size = 0;
    for (let count = this.read(); count > 0; count = this.read()) {
      const isLast = buffer[count - 1] === 0x0a;
      this.bytesReceived += count;
      if (isLast && size === 0) return parsed(buffer.toString('utf8', 0, count));
      if (size + count > lineBytesMax) throw new Garbled('an endless line');
      if (size + count > line.length) line = Buffer.concat([line], 2 * (size + count));
      size += buffer.copy(line, size, 0, count);
      if (isLast) return parsed(line.toString('utf8', 0, size));
    }
    return undefined;
  }

  close(): void {
    closeSync(this.output);
    closeSync(this.input);
  }

  private read(): number {
    for (;;) {
      try {
        return readSync(this.input, buffer, 0, buffer.length, null);
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'EINTR') throw error;
      }
    }
  }
}

/** Creates the two pipes of `path`. Throws HarnessError. */
export function makePipes(path: string): void {
  try {
    execFileSync('mkfifo', [`${path}.in`, `${path}.out`], { stdio: 'ignore' });
  } catch (error) {
    throw new HarnessError(`the pipes for an isolated program could not be made: ${messageOf(error)}`);
  }
}

/** Opening one end waits for the other, unless it is opened without blocking, which its reads would inherit. */
function endsOf(path: string): { readonly reading: number; readonly writing: number } {
  const holder = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
  const ends = { writing: openSync(path, 'w'), reading: openSync(path, 'r') };
  closeSync(holder);
  return ends;
}

function parsed(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    throw new Garbled(line.slice(-200));
  }
}
