/** Starts the user's interpreter as a fork server (ordeal_guest/server.py), and has it fork a process for each life. */
import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { projectFile } from '../../build/projectFile.ts';
import { HarnessError } from '../../contract/exit.ts';
import { message, phrase } from '../../contract/messages/index.ts';
import { loadFailure } from '../loadFailure.ts';
import { noteLoss } from '../losses.ts';
import { Unsupported } from '../machine.ts';
import { PipePair } from '../pipePair.ts';
import type { PythonLaunch } from './command.ts';
import type { Environment, ServerSettings } from './protocol.ts';

/** A forked process. */
export interface Life {
  /** Kills the process, unless it has died, and waits for that. Call it once. */
  end(): Remains;
}

export interface Remains {
  /** The number of the signal that ended it, or 0. */
  readonly signal: number;
  readonly peakBytes: number;
  /** What it wrote to its real stdout and stderr. Valid until the next fork. */
  log(): string;
}

/** The server's first line. It is empty once the server is ready. */
interface Greeting {
  readonly unsupported?: string;
  readonly problem?: string;
}

/** The variables of a manifest that the interpreter reads when it starts. */
const startVariable = /^(PYTHON\w+|PATH|LD_LIBRARY_PATH|TZ|LANG|LC_\w+)$/;
/** Numerical libraries would start threads, which are refused. */
const oneThread = { OMP_NUM_THREADS: '1', OPENBLAS_NUM_THREADS: '1', MKL_NUM_THREADS: '1' };
/** Only one thread runs at a time, so glibc's heap for each would only cost page faults. */
const oneHeap = { MALLOC_ARENA_MAX: '1' };
const repeatable = { PYTHONHASHSEED: '0', TZ: 'UTC', LC_ALL: 'C.UTF-8' };

export class ForkServer {
  readonly settings: ServerSettings;
  private readonly child: ChildProcessWithoutNullStreams;
  private readonly pipes: PipePair;
  /** Each life has a number, for its log and for the guardian. */
  private readonly slots = new Set<number>();

  private constructor(child: ChildProcessWithoutNullStreams, settings: ServerSettings) {
    this.child = child;
    this.settings = settings;
    this.pipes = PipePair.open(join(settings.scratch, 'server'));
  }

  /** The server and its files last until this process ends, or until `close`. */
  static async start(launch: PythonLaunch, given: Omit<ServerSettings, 'scratch'>): Promise<ForkServer> {
    const scratch = realpathSync(mkdtempSync(join(tmpdir(), 'ordeal-python-')));
    const settings = { ...given, scratch, env: { ...oneThread, ...given.env } };
    const flags = ['-B', ...launch.flags];
    const main = projectFile('harness/guests/python/main.py');
    // In its own session, so that it outlives a signal to our group for long enough to clean up.
    const child = spawn(launch.interpreter, [...flags, main, 'start', ...flags], {
      ...{ cwd: join(settings.folder, settings.subfolder), detached: true },
      env: { ...process.env, ...repeatable, ...oneHeap, ...startVariablesIn(settings.env) },
    });
    child.stdin.on('error', () => undefined).write(`${JSON.stringify(settings)}\n`);
    try {
      const { unsupported, problem } = await greetingOf(child, launch.interpreter);
      if (unsupported !== undefined) throw new Unsupported(unsupported);
      if (problem !== undefined)
        throw loadFailure('build', phrase`${message('does-not-compile')}\n  ${problem}`, problem);
    } catch (error) {
      child.stdin.destroy();
      rmSync(settings.scratch, { recursive: true, force: true });
      throw error;
    }
    child.unref();
    for (const stream of [child.stdin, child.stdout, child.stderr]) (stream as Socket).unref();
    return new ForkServer(child, settings);
  }

  /** A path for `PipePair.offer`. Node cannot make named pipes without starting a program. */
  pipesFor(node: string): string {
    const path = join(this.settings.scratch, node);
    if (!existsSync(`${path}.out`)) this.order('makePipes', path);
    return path;
  }

  /** The life has opened the pipes when this returns. */
  fork(pipesPath: string): Life {
    let slot = 0;
    while (this.slots.has(slot)) slot++;
    this.slots.add(slot);
    const path = join(this.settings.scratch, String(slot));
    const pid = this.order('start', slot, pipesPath) as number;
    const end = (): Remains => {
      // The process keeps its id until it is reaped, so this cannot hit another one.
      orElse(() => process.kill(pid, 'SIGKILL'), false);
      const [signal, peakBytes] = this.order('reap', slot) as [number, number];
      this.slots.delete(slot);
      return { signal, peakBytes, log: () => orElse(() => readFileSync(`${path}.log`, 'utf8'), '') };
    };
    return { end };
  }

  /** Resolves when its processes and files are gone. */
  async close(): Promise<void> {
    const { child } = this;
    this.pipes.close();
    if (child.exitCode !== null || child.signalCode !== null) return;
    child.ref();
    child.stdin.destroy();
    await new Promise((resolve) => child.once('exit', resolve));
  }

  private order(kind: 'makePipes' | 'start' | 'reap', ...details: readonly unknown[]): unknown {
    const answer = this.pipes.exchange([kind, ...details]);
    if (answer !== undefined) return answer;
    noteLoss();
    throw new HarnessError('the Python fork server has died');
  }
}

function startVariablesIn(env: Environment): Environment {
  const isFixed = ([name, value]: [string, string]): boolean =>
    name !== 'PYTHONHASHSEED' || value !== 'random';
  return Object.fromEntries(
    Object.entries(env).filter((entry) => startVariable.test(entry[0]) && isFixed(entry)),
  );
}

function greetingOf(child: ChildProcessWithoutNullStreams, interpreter: string): Promise<Greeting> {
  return new Promise((resolve, reject) => {
    let [stdout, stderr, open] = ['', '', 2];
    const fail = (why: string): void =>
      reject(loadFailure('start', message('interpreter-failed', { interpreter, error: why }), why));
    child.on('error', ({ message }) => fail(message));
    child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr = (stderr + text).slice(-4000)));
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      stdout += text;
      // Start-up files and C libraries may print too.
      const [greeting] = /\{("(unsupported|problem)": .*)?\}$(?=\n)/m.exec(stdout) ?? [];
      if (greeting !== undefined) resolve(JSON.parse(greeting) as Greeting);
    });
    for (const stream of [child.stdout, child.stderr])
      stream.on('end', () => --open === 0 && fail(stderr.trim()));
  });
}
