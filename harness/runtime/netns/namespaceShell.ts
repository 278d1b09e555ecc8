/**
 * A shell that waits in a namespace: it keeps the namespace, and carries out there what it is told, without a new process
 * that would have to enter it first.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { HarnessError } from '../../contract/exit.ts';
import { systemPath } from './systemPath.ts';

/** Ends what a script has printed, and says how it went. */
const ending = /(?:^|\n)ended with (\d+)\n$/;

export class NamespaceShell {
  private readonly child: ChildProcess;
  private printed = '';
  private onPrinted: () => void = () => undefined;
  private hasEnded = false;
  /** The last script; the next one waits for it. */
  private tail: Promise<unknown> = Promise.resolve();

  /** `enter` makes or enters the namespace, and starts what follows it. */
  constructor(enter: readonly string[] = []) {
    const [program = '', ...args] = [...enter, 'sh'];
    this.child = spawn(program, args, {
      env: { PATH: systemPath() },
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    this.child.stdin?.on('error', () => undefined);
    this.child.stdout?.setEncoding('utf8').on('data', (text: string) => {
      this.printed += text;
      this.onPrinted();
    });
    for (const event of ['error', 'exit'])
      this.child.once(event, () => {
        this.hasEnded = true;
        this.onPrinted();
      });
  }

  /** For programs that look for the namespace: /proc/<id>/ns/net. */
  get processId(): number {
    return this.child.pid ?? 0;
  }

  /** Runs commands, in their order. Rejects with what they said if one fails. */
  run(script: string): Promise<void> {
    const done = this.tail.then(() => this.execute(script));
    this.tail = done.catch(() => undefined);
    return done;
  }

  close(): void {
    this.child.kill('SIGKILL');
  }

  private async execute(script: string): Promise<void> {
    this.printed = '';
    const ended = new Promise<string>((resolve) => {
      this.onPrinted = () => {
        const [, status] = ending.exec(this.printed) ?? [];
        if (status !== undefined) resolve(status);
        else if (this.hasEnded) resolve('the end of its shell');
      };
    });
    this.child.stdin?.write(`(set -e\n${script}\n) </dev/null 2>&1\necho "\nended with $?"\n`);
    if (this.hasEnded) this.onPrinted();
    const status = await ended;
    if (status === '0') return;
    const said = this.printed.replace(ending, '').trim();
    throw new HarnessError(`the network of the nodes could not be changed (${status}): ${said}\n${script}`);
  }
}
