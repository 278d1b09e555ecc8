/**
 * Runs jobs that need the host's network, such as a build that downloads packages. The namespaces have no route out,
 * so the process inside sends each job to its parent over the IPC channel.
 */
import type { ChildProcess } from 'node:child_process';
import { HarnessError } from '../../contract/exit.ts';
import { phraseOfError, type Phrase } from '../../contract/messages/index.ts';
import type { ProcessFailure } from '../../contract/processFailure.ts';
import { runAlone, type Job, type JobEnd } from '../process/job.ts';
import { NotStarted } from '../process/readiness.ts';

type Request = { readonly kind: 'job'; readonly job: Omit<Job, 'signal'> } | { readonly kind: 'abort-job' };
type Outcome =
  | { readonly end: JobEnd }
  | { readonly error: Phrase; readonly failure?: ProcessFailure | undefined };
type Response = { readonly kind: 'job-ended' } & Outcome;

/** Called inside the namespaces. Supports one job at a time. */
export async function runOnHost({ signal, ...job }: Job): Promise<JobEnd> {
  const send = (request: Request): void => void process.send?.(request);
  const abort = (): void => send({ kind: 'abort-job' });
  const responded = new Promise<Outcome>((resolve) => {
    process.on('message', function onMessage(message: Response) {
      // The channel also carries the worker's own messages.
      if (message.kind !== 'job-ended') return;
      process.off('message', onMessage);
      resolve(message);
    });
  });
  send({ kind: 'job', job });
  signal?.addEventListener('abort', abort);
  if (signal?.aborted === true) abort();
  const outcome = await responded;
  signal?.removeEventListener('abort', abort);
  if ('end' in outcome) return outcome.end;
  const { error, failure } = outcome;
  throw failure === undefined ? new HarnessError(error) : new NotStarted(error, failure);
}

/** Called on the host. Runs the child's jobs until the child disconnects. */
export function serveHostJobs(child: ChildProcess): void {
  let current = new AbortController();
  child.on('message', (request: Request) => {
    if (request.kind === 'abort-job') current.abort();
    if (request.kind !== 'job') return;
    current = new AbortController();
    void supervise({ ...request.job, signal: current.signal }).then(
      (outcome) => child.connected && child.send({ kind: 'job-ended', ...outcome } satisfies Response),
    );
  });
  child.once('disconnect', () => current.abort());
}

async function supervise(job: Job): Promise<Outcome> {
  try {
    return { end: await runAlone(job) };
  } catch (error) {
    return { error: phraseOfError(error), failure: error instanceof NotStarted ? error.failure : undefined };
  }
}
