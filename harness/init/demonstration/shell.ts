/** One of the user's start commands, run as in a terminal of its own. It ends with the namespaces at the latest. */
import { spawn, type ChildProcess } from 'node:child_process';
import { closeSync, mkdtempSync, openSync } from 'node:fs';
import { join } from 'node:path';
import type { ClientSetting } from '../../contract/demonstration.ts';
import { findProgram } from '../../runtime/netns/systemPath.ts';
import { tailOf } from '../../runtime/process/tailOf.ts';
import { message, phrase, type Phrase } from '../../contract/messages/index.ts';

const linesShown = 8;

export class Shell {
  readonly command: string;
  /** Since the Unix epoch. */
  readonly startedMs = Date.now();
  private readonly child: ChildProcess;
  private readonly log: string;

  /** Its input stays open, for a launcher that waits for Enter. */
  constructor(command: string, { folder, scratch, env, prefix = [] }: ClientSetting) {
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
      stdio: ['pipe', output, output],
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

  /** The end of what it has printed. */
  get output(): string {
    return tailOf(this.log);
  }

  describe(): readonly Phrase[] {
    return describeCommand(this.command, this.child.signalCode ?? this.child.exitCode, this.output);
  }
}

/** The command, its signal or exit code if it failed, and the end of its output. */
export function describeCommand(
  command: string,
  end: string | number | null,
  output: string,
): readonly Phrase[] {
  const why = typeof end === 'number' ? message('demo.exit-code', { code: end }) : end;
  const lines = output.split('\n').filter(Boolean).slice(-linesShown);
  return [
    phrase`$ ${command}${end ? phrase` (${why!})` : ''}`,
    ...lines.map((line) => `  ${line.split('\r').findLast(Boolean) ?? ''}`),
  ];
}
