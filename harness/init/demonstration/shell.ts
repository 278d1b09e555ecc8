/** One of the user's commands, run as in a terminal of its own. It ends with the namespaces at the latest. */
import { spawn, type ChildProcess } from 'node:child_process';
import { closeSync, mkdtempSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import type { ClientSetting } from '../../contract/demonstration.ts';
import { findProgram } from '../../runtime/netns/systemPath.ts';
import { tailOf, textBefore } from '../../runtime/process/tailOf.ts';
import { replyOf, type Traffic } from '../../targets/submission/clientReply.ts';
import { message, phrase, type Phrase } from '../../contract/messages/index.ts';

const linesShown = 8;
const replyBytesMax = 4000;

export class Shell {
  readonly command: string;
  /** Since the Unix epoch. */
  readonly startedMs = Date.now();
  private readonly child: ChildProcess;
  private readonly log: string;

  /** With `pipe`, its input stays open, for a launcher that waits for Enter. */
  constructor(
    command: string,
    input: 'pipe' | 'ignore',
    { folder, scratch, env, prefix = [] }: ClientSetting,
  ) {
    this.command = command;
    this.log = join(mkdtempSync(join(scratch, 'shell-')), 'output.log');
    const output = openSync(this.log, 'a');
    // Without `exit`, the shell would become its last program, which would seem older than the steps before it.
    const [program, ...args] = [...prefix, findProgram('bash') ?? 'sh', '-c', `${command}\nexit`];
    this.child = spawn(program, args, {
      cwd: folder,
      // Without a level, bash takes a socket on its input for a remote login, and runs ~/.bashrc.
      env: { ...env, SHLVL: '1' },
      detached: true,
      stdio: [input, output, output],
    });
    closeSync(output);
  }

  /** The session of the processes that it starts. */
  get session(): number | undefined {
    return this.child.pid;
  }

  get isRunning(): boolean {
    return this.child.exitCode === null && this.child.signalCode === null;
  }

  get hasFailed(): boolean {
    return !this.isRunning && this.child.exitCode !== 0;
  }

  /** Kills what is left of a client, and returns the reply that an adapter would get. Empty if it hung or got no response. */
  end(connections: readonly Traffic[]): string {
    const code = this.child.exitCode;
    orElse(() => process.kill(-this.child.pid!, 'SIGKILL'), false);
    const output = Buffer.from(textBefore(this.log, Infinity, replyBytesMax)).toString('latin1');
    return code === null ? '' : replyOf(code, output, connections);
  }

  /** The end of what it has printed. */
  get output(): string {
    return tailOf(this.log);
  }

  /** The command, and the end of its output. */
  describe(): readonly Phrase[] {
    const end = this.hasFailed
      ? phrase` (${this.child.signalCode ?? message('demo.exit-code', { code: this.child.exitCode! })})`
      : '';
    const output = this.output.split('\n').filter(Boolean).slice(-linesShown);
    return [
      phrase`$ ${this.command}${end}`,
      ...output.map((line) => `  ${line.split('\r').findLast(Boolean) ?? ''}`),
    ];
  }
}
