/** Lines of JSON over two named pipes. Unlike a child's standard streams, Node can read these synchronously. */
import { closeSync, openSync, readSync, writeSync } from 'node:fs';

const buffer = Buffer.alloc(64 * 1024);

export class PipePair {
  private readonly output: number;
  private readonly input: number;

  /** Blocks until the other side has opened them too. */
  constructor(path: string) {
    this.output = openSync(`${path}.in`, 'w');
    this.input = openSync(`${path}.out`, 'r');
  }

  /** Sends a message and waits for the reply. Undefined if the other side has died. */
  exchange(message: unknown): unknown {
    const bytes = Buffer.from(`${JSON.stringify(message)}\n`);
    try {
      for (let at = 0; at < bytes.length;) at += writeSync(this.output, bytes, at);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EPIPE') return undefined;
      throw error;
    }
    return this.receive();
  }

  receive(): unknown {
    let line = '';
    for (let count = this.read(); count > 0; count = this.read()) {
      // Python escapes everything but ASCII.
      line += buffer.toString('latin1', 0, count);
      if (buffer[count - 1] === 0x0a) return JSON.parse(line);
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
        return readSync(this.input, buffer);
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'EINTR') throw error;
      }
    }
  }
}
