/** A bash on another host, reached through a command such as `ssh`. It runs commands one after the other. */
import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import type { Readable } from 'node:stream';
import { StringDecoder } from 'node:string_decoder';
import { HarnessError } from '../../contract/exit.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import { shellCommand } from '../../text/shellQuote.ts';

export interface Reply {
  readonly code: number;
  /** Both stdout and stderr, trimmed. */
  readonly output: string;
}

/** The shell has ended, or did not reply in time. */
export class ShellLost extends HarnessError {}

interface Waiter {
  readonly resolve: (reply: Reply) => void;
  readonly reject: (error: ShellLost) => void;
  readonly timer: NodeJS.Timeout;
}

const replyMsMax = 15_000;
/** Only the end of a longer output is kept. */
const outputLengthMax = 64 * 1024;
const errorLengthMax = 1000;

export class Shell {
  private readonly child: ChildProcessWithoutNullStreams;
  /** Starts the line that ends a reply. It is random, so that no banner or output contains it. */
  private readonly marker = `ordeal-${randomBytes(8).toString('hex')}`;
  private readonly replyEnd = new RegExp(`${this.marker} (\\d+)\n`);
  private readonly waiters: Waiter[] = [];
  private output = '';
  private errors = '';
  private loss: ShellLost | undefined;

  /** `command` opens any shell that reads its stdin. Throws ShellLost. */
  static async open(command: readonly string[]): Promise<Shell> {
    const shell = new Shell(command);
    // Other shells read ahead, so nothing more is sent until bash has replaced that one.
    await shell.send(`exec bash --norc -c 'echo ${shell.marker} 0; exec bash --norc'`);
    return shell;
  }

  private constructor([program = '', ...args]: readonly string[]) {
    this.child = spawn(program, args);
    const { stdin, stdout, stderr } = this.child;
    // The exit that follows says why.
    stdin.on('error', () => undefined);
    const decoder = new StringDecoder();
    stdout.on('data', (chunk: Buffer) => this.receive(decoder.write(chunk)));
    stderr.setEncoding('utf8').on('data', (text: string) => {
      this.errors = (this.errors + text).slice(-errorLengthMax);
    });
    this.child.on('error', (error) => this.close(error.message));
    this.child.on('close', () => this.close(this.errors.trim() || undefined));
  }

  /** Throws ShellLost. */
  run(...words: readonly string[]): Promise<Reply> {
    return this.evaluate(shellCommand(words));
  }

  /** The braces keep bash from running a script that a broken connection has cut short. Throws ShellLost. */
  evaluate(script: string): Promise<Reply> {
    return this.send(`{ ${script}\n} </dev/null 2>&1; echo ${this.marker} $?`);
  }

  /** Gives the shell over to a command that runs until `close`, and returns its output. */
  follow(command: readonly string[]): Readable {
    const { stdin, stdout } = this.child;
    stdin.write(`{ setsid ${shellCommand(command)} </dev/null 2>&1 & trap 'kill -- -$!' EXIT; }\n`);
    return stdout.removeAllListeners('data');
  }

  close(why: Phrase = message('shell-ended')): void {
    if (this.loss !== undefined) return;
    this.loss = new ShellLost(why);
    for (const { reject, timer } of this.waiters.splice(0)) {
      clearTimeout(timer);
      reject(this.loss);
    }
    // An ssh that is cut off would not exit at the end of its input.
    this.child.kill();
    for (const stream of this.child.stdio) stream?.destroy();
  }

  private send(line: string): Promise<Reply> {
    if (this.loss !== undefined) return Promise.reject(this.loss);
    this.child.stdin.write(`${line}\n`);
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => this.close(message('shell-silent', { ms: replyMsMax })), replyMsMax);
      this.waiters.push({ resolve, reject, timer });
    });
  }

  private receive(text: string): void {
    // What ssh printed before a reply does not explain a later end.
    this.errors = '';
    this.output += text;
    for (let end = this.replyEnd.exec(this.output); end !== null; end = this.replyEnd.exec(this.output)) {
      const waiter = this.waiters.shift();
      clearTimeout(waiter?.timer);
      waiter?.resolve({ code: Number(end[1]), output: this.output.slice(0, end.index).trim() });
      this.output = this.output.slice(end.index + end[0].length);
    }
    this.output = this.output.slice(-outputLengthMax);
  }
}
