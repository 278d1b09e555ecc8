/**
 * Runs a one-off command, such as a build, under a supervisor. Its output is captured, and its processes
 * die with the supervisor.
 */
import { randomUUID } from 'node:crypto';
import { dirname, join } from 'node:path';
import type { NodeId } from '../../base/ids.ts';
import { processProgram } from '../../build/processes.ts';
import { HarnessError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { shellCommand } from '../../text/shellQuote.ts';
import { NotStarted } from './readiness.ts';
import type { Exit, Launch } from './supervisor/control.ts';
import { markVariable } from './supervisor/marked.ts';
import { SupervisorClient } from './supervisorClient.ts';

export interface Job {
  /** Must differ from every node id, and from the name of every running job. */
  readonly name: string;
  readonly command: readonly string[];
  readonly workingDirectory: string;
  /** The complete environment; nothing is inherited. */
  readonly env: Readonly<Record<string, string>>;
  /** The file that receives stdout and stderr. */
  readonly output: string;
  /** Receives stderr instead. */
  readonly errors?: string;
  readonly timeoutMs: number;
  /** See `Launch.sandbox`. */
  readonly sandbox?: Launch['sandbox'];
  /** Aborts the job. */
  readonly signal?: AbortSignal | undefined;
}

export type JobEnd =
  | { readonly kind: 'exited'; readonly exit: Exit }
  | { readonly kind: 'timed-out' }
  | { readonly kind: 'aborted' };

export type RunJob = (job: Job) => Promise<JobEnd>;

/** Runs a job that belongs to no cluster. It gets a supervisor of its own, which kills it if this process dies. */
export async function runAlone(job: Job): Promise<JobEnd> {
  const mark = `${process.pid}-${randomUUID()}`;
  const waiting = new Map<NodeId, (exit: Exit) => void>();
  const died = new AbortController();
  const supervisor = await SupervisorClient.start({
    program: await processProgram('supervisor'),
    seed: '0',
    mark,
    logFile: join(dirname(job.output), 'supervisor.log'),
    onExit: (exit) => waiting.get(exit.node)?.(exit),
    // Aborting sends an order, which then rejects with the cause of the death.
    onDeath: () => died.abort(),
  });
  const signal = job.signal === undefined ? died.signal : AbortSignal.any([job.signal, died.signal]);
  try {
    return await runJob({ ...job, signal, env: { ...job.env, [markVariable]: mark } }, supervisor, waiting);
  } finally {
    await supervisor.close();
  }
}

/** Resolves when the job and all of its processes are gone. Rejects when it cannot be started. */
export async function runJob(
  job: Job,
  supervisor: SupervisorClient,
  waiting: Map<NodeId, (exit: Exit) => void>,
): Promise<JobEnd> {
  const node = job.name as NodeId;
  const { command, env, workingDirectory, output, timeoutMs, signal } = job;
  const { promise: ended, resolve: end } = Promise.withResolvers<JobEnd>();
  waiting.set(node, (exit) => end({ kind: 'exited', exit }));
  const onAbort = (): void => end({ kind: 'aborted' });
  const timer = setTimeout(() => end({ kind: 'timed-out' }), timeoutMs);
  signal?.addEventListener('abort', onAbort);
  try {
    const files = { stdout: output, stderr: job.errors ?? output, awaitsOutput: true };
    const { sandbox = null } = job;
    const defaults = { port: null, model: null, stdin: '' };
    const launch = { node, command, env, workingDirectory, sandbox, ...defaults, ...files };
    await supervisor.order({ kind: 'launch', launch }).catch((error: unknown) => {
      if (error instanceof HarnessError) throw error;
      throw new NotStarted(
        message('cannot-run', { command: shellCommand(command), error: (error as Error).message }),
        { ending: { kind: 'not-spawned' }, output: (error as Error).message },
      );
    });
    if (signal?.aborted === true) onAbort();
    const outcome = await ended;
    if (outcome.kind !== 'exited') await supervisor.order({ kind: 'kill', node });
    return outcome;
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener('abort', onAbort);
    waiting.delete(node);
  }
}
