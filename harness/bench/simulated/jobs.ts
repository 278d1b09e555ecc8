/** Measures subjects in virtual time, on a pool of child processes. */
import { fork, type ChildProcess } from 'node:child_process';
import { benchJobProgram, jobFlags } from '../../build/processes.ts';
import type { Measured, Subject } from '../../contract/bench.ts';
import { HarnessError } from '../../contract/exit.ts';
import type { BenchConfig } from '../config.ts';
import type { JobRequest, JobResponse } from './benchSimMain.ts';

export interface SimWork {
  readonly config: BenchConfig;
  readonly subjects: readonly Subject[];
  readonly jobs: number;
  readonly onMeasured: (subject: Subject, measured: Measured) => void;
  /** Kills the jobs, which rejects the promise. */
  readonly signal: AbortSignal;
}

export async function measureInJobs(work: SimWork): Promise<void> {
  const { config, subjects, onMeasured, signal } = work;
  const program = await benchJobProgram();
  signal.throwIfAborted();
  const jobs = Array.from({ length: Math.min(work.jobs, subjects.length) }, () =>
    fork(program, { execArgv: [...jobFlags], stdio: ['ignore', 'ignore', 'inherit', 'ipc'] }),
  );
  const kill = (): void => {
    for (const job of jobs) job.kill('SIGKILL');
  };
  signal.addEventListener('abort', kill);
  // A job only notices between two subjects that its parent is gone.
  process.on('exit', kill);
  // All jobs take from the same iterator.
  const queue = subjects.values();
  try {
    await Promise.all(
      jobs.map(async (job) => {
        for (const subject of queue) onMeasured(subject, await measureIn(job, { config, subject }));
      }),
    );
  } finally {
    signal.removeEventListener('abort', kill);
    process.removeListener('exit', kill);
    kill();
  }
}

function measureIn(job: ChildProcess, request: JobRequest): Promise<Measured> {
  return new Promise((resolve, reject) => {
    const fail = (why: string): void =>
      reject(new HarnessError(`${request.subject.name} could not be simulated: ${why}`));
    const onExit = (code: number | null, killedBy: string | null): void =>
      fail(`the job exited with ${killedBy ?? code}`);
    job.once('exit', onExit).once('error', reject);
    job.once('message', (response: JobResponse) => {
      job.off('exit', onExit).off('error', reject);
      if ('measured' in response) resolve(response.measured);
      else fail(response.defect);
    });
    // If the job is dead, its exit event explains more than the error of the send.
    job.send(request, () => undefined);
  });
}
