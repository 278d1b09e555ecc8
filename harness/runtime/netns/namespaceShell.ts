/** A long-lived shell inside a namespace. It keeps the namespace alive and avoids re-entering it for each command. */
import { spawn, type ChildProcess } from 'node:child_process';
import { HarnessError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { systemPath } from './systemPath.ts';

/** The marker after a script's output, with its exit status. */
const endMarker = /(?:^|\n)ended with (\d+)\n$/;

export class NamespaceShell {
  private readonly child: ChildProcess;
  private output = '';
  private onOutput: () => void = () => undefined;
  private hasEnded = false;
  /** The most recently queued script. The next script waits for it. */
  private tail: Promise<unknown> = Promise.resolve();

  /** `enter` is a command prefix that creates or enters the namespace. */
  constructor(enter: readonly string[] = []) {
    const [program, ...args] = [...enter, 'sh'];
    this.child = spawn(program, args, {
      env: { PATH: systemPath() },
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    this.child.stdin?.on('error', () => undefined);
    this.child.stdout?.setEncoding('utf8').on('data', (text: string) => {
      this.output += text;
      this.onOutput();
    });
    for (const event of ['error', 'exit'])
      this.child.once(event, () => {
        this.hasEnded = true;
        this.onOutput();
      });
  }

  /** Identifies the namespace: /proc/<id>/ns/net. */
  get processId(): number {
    return this.child.pid ?? 0;
  }

  /** Runs scripts one at a time. Rejects with the output of a script that fails. */
  run(script: string): Promise<void> {
    const done = this.tail.then(() => this.execute(script));
    this.tail = done.catch(() => undefined);
    return done;
  }

  close(): void {
    this.child.kill('SIGKILL');
  }

  private async execute(script: string): Promise<void> {
    this.output = '';
    const ended = new Promise<string>((resolve) => {
      this.onOutput = () => {
        const [, status] = endMarker.exec(this.output) ?? [];
        if (status !== undefined) resolve(status);
        else if (this.hasEnded) resolve('its shell exited');
      };
    });
    this.child.stdin?.write(`(set -e\n${script}\n) </dev/null 2>&1\necho "\nended with $?"\n`);
    if (this.hasEnded) this.onOutput();
    const status = await ended;
    if (status === '0') return;
    const error = this.output.replace(endMarker, '').trim();
    throw new HarnessError(message('machine.network-failed', { status, error, script }));
  }
}
