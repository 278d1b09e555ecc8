/**
 * Jobs that need the network of the machine, as a build does that fetches packages. In a world there is none; so the command that
 * was typed, which waits outside for the end of its world, runs them.
 */
import type { ChildProcess } from 'node:child_process';
import { HarnessError } from '../../contract/exit.ts';
import type { Job, JobEnd } from '../process/job.ts';
import { ProcessCluster } from '../process/processCluster.ts';
import { NotStarted } from '../process/readiness.ts';

/** From the world: a job, in the folder of the run; or that it shall end early. */
type Wish = { readonly folder: string; readonly job: Omit<Job, 'signal'> } | 'abort';
type Answer = { readonly end: JobEnd } | { readonly failure: string; readonly isOfProgram: boolean };

/** Inside: has a job done outside, one at a time. */
export async function runOutside(folder: string, { signal, ...job }: Job): Promise<JobEnd> {
  const tell = (wish: Wish): void => void process.send?.(wish);
  const onAbort = (): void => tell('abort');
  const answered = new Promise<Answer>((resolve) => process.once('message', resolve));
  tell({ folder, job });
  signal?.addEventListener('abort', onAbort);
  if (signal?.aborted === true) onAbort();
  const answer = await answered;
  signal?.removeEventListener('abort', onAbort);
  if ('end' in answer) return answer.end;
  throw new (answer.isOfProgram ? NotStarted : HarnessError)(answer.failure);
}

/** Outside: does what the world asks for, as long as it is there. */
export function serveWorld(world: ChildProcess): void {
  let current = new AbortController();
  world.on('message', (wish: Wish) => {
    if (wish === 'abort') return current.abort();
    current = new AbortController();
    void answerTo(wish.folder, { ...wish.job, signal: current.signal }).then(
      (answer) => world.connected && world.send(answer),
    );
  });
  world.once('disconnect', () => current.abort());
}

async function answerTo(folder: string, job: Job): Promise<Answer> {
  try {
    // Of no node: it has the care of a supervisor.
    const program = (): never => {
      throw new HarnessError('there are no nodes outside of the world');
    };
    const cluster = await ProcessCluster.open({ nodes: 0, program, folder, seed: 0 });
    try {
      return { end: await cluster.runJob(job) };
    } finally {
      await cluster.close();
    }
  } catch (error) {
    return { failure: (error as Error).message, isOfProgram: error instanceof NotStarted };
  }
}
